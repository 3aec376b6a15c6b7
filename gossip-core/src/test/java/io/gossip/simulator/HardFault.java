package io.gossip.simulator;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import static io.gossip.simulator.Limit.atMost;

/** One of the {@link HardFaults} with its parameter, and the limits for its figures. */
enum HardFault {

	STORM_50_MS((nodes, seed) -> HardFaults.storm(nodes, seed, Duration.ofMillis(50)), atMost("timesIdleBefore", 3),
			atMost("timesIdleAfter30s", 3), atMost("healthyFailed", 0)),

	STORM_100_MS((nodes, seed) -> HardFaults.storm(nodes, seed, Duration.ofMillis(100)), atMost("timesIdleAfter30s", 3),
			atMost("healthyFailed", 0)),

	STORM_150_MS((nodes, seed) -> HardFaults.storm(nodes, seed, Duration.ofMillis(150)), atMost("timesIdleAfter30s", 3),
			atMost("healthyFailed", 0)),

	STORM_200_MS((nodes, seed) -> HardFaults.storm(nodes, seed, Duration.ofMillis(200)), atMost("timesIdleAfter60s", 3),
			atMost("healthyFailed", 0)),

	STORM_400_MS((nodes, seed) -> HardFaults.storm(nodes, seed, Duration.ofMillis(400)), atMost("timesIdleAfter60s", 3),
			atMost("healthyFailed", 0)),

	STORM_1000_MS((nodes, seed) -> HardFaults.storm(nodes, seed, Duration.ofMillis(1000)),
			atMost("timesIdleAfter60s", 3), atMost("healthyFailed", 0)),

	VANISHING_HOSTS((nodes, seed) -> HardFaults.tail(nodes, seed, 40), atMost("p50", 3.75), atMost("p99", 4.95),
			atMost("max", 5.75), atMost("healthyFailed", 0)),

	PAUSES(HardFaults::pauses, atMost("failed", 0)),

	MASS_FAILURE_90_PERCENT((nodes, seed) -> HardFaults.massFailure(nodes, seed, 90), atMost("seconds", 25),
			atMost("healthyFailed", 0)),

	MASS_FAILURE_50_PERCENT((nodes, seed) -> HardFaults.massFailure(nodes, seed, 50), atMost("seconds", 15),
			atMost("healthyFailed", 0)),

	ISLAND_OF_1((nodes, seed) -> HardFaults.isolation(nodes, seed, 1), atMost("toldAfter", 10), atMost("viewAfter", 0),
			atMost("healed", 5)),

	ISLAND_OF_5((nodes, seed) -> HardFaults.isolation(nodes, seed, 5), atMost("viewAfter", 30), atMost("healed", 5)),

	ISLAND_OF_20((nodes, seed) -> HardFaults.isolation(nodes, seed, 20), atMost("viewAfter", 30), atMost("healed", 5)),

	BROKEN_PAIRS((nodes, seed) -> HardFaults.brokenPairs(nodes, seed, 30), atMost("failed", 0)),

	BLACK_HOLE(HardFaults::blackHole, atMost("crossed", 15)),

	LOSSY_MEMBERS(HardFaults::lossy, atMost("timesIdle", 4)),

	FLIP_FLOP(HardFaults::flipFlop, atMost("changesMax", 4), atMost("differPercent", 10), atMost("oneViewAfter", 15)),

	UNHEARD_MEMBERS((nodes, seed) -> HardFaults.oneWay(nodes, seed, false), atMost("outAfter", 30),
			atMost("wronged", 0)),

	DEAF_MEMBERS((nodes, seed) -> HardFaults.oneWay(nodes, seed, true), atMost("outAfter", 30), atMost("wronged", 0)),

	MASS_RETURN(HardFaults::massReturn, atMost("joined", 5), atMost("kBMax", 100)),

	ROLLING_RESTART(HardFaults::rollingRestart, atMost("joined", 5), atMost("kBMax", 100)),

	STALL(HardFaults::stall, atMost("healthyFailed", 0), atMost("kBMax", 100));

	private final Script script;

	private final List<Limit> limits;

	HardFault(Script script, Limit... limits) {
		this.script = script;
		this.limits = List.of(limits);
	}

	/**
	 * Prints all figures of a fault, for example {@code STORM_50_MS 200 1 5} for 200
	 * nodes and the seeds 1 to 5.
	 */
	public static void main(String[] args) {
		int nodes = Integer.parseInt(args[1]);
		int first = Integer.parseInt(args[2]);
		int last = (args.length > 3) ? Integer.parseInt(args[3]) : first;
		for (int seed = first; seed <= last; seed++) {
			System.out.println(args[0] + " " + nodes + " seed " + seed + ": " + valueOf(args[0]).play(nodes, seed));
		}
	}

	/** Plays the fault, and returns its figures by name. */
	Map<String, Double> play(int nodes, int seed) {
		return this.script.play(nodes, seed);
	}

	List<Limit> limits() {
		return this.limits;
	}

	private interface Script {

		Map<String, Double> play(int nodes, int seed);

	}

}
