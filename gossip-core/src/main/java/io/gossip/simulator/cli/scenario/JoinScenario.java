package io.gossip.simulator.cli.scenario;

import java.util.List;
import java.util.stream.IntStream;

import io.gossip.simulator.cli.report.Change;
import io.gossip.simulator.cli.report.Incident;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.statistics.BurstMeter;

/**
 * Starts all nodes within 200 ms, and measures how soon each has found all others through
 * the seeds.
 */
final class JoinScenario extends Scenario {

	JoinScenario() {
		super("join", "all nodes start at once: how soon each knows all others", "--start cold");
	}

	@Override
	public boolean repeatsOneChange() {
		return true;
	}

	@Override
	public void play(ScenarioRun run) {
		SimulatedCluster simulation = run.simulation();
		int nodes = run.options().nodes();
		Incident start = new Incident(nodes);
		simulation.listen((observer, atNanos, event) -> {
			int index = observer.index();
			if (start.knownNanos(index) < 0 && simulation.statistics().membersIn(index) == nodes - 1) {
				start.knows(index, atNanos);
			}
		});
		run.comeUp();
		measureBursts(run);
		run.settle();
		run.figures().millis("joinMillis", start.spread());
		run.figures().answer(Change.JOIN, List.of(start));
		run.simulation().run(run.options().duration());
		run.measureLoad();
		run.rest();
	}

	/**
	 * Records the maximum number of bytes that a node sent within a second while the
	 * cluster formed: one maximum for the seeds, and one for the other nodes.
	 */
	private static void measureBursts(ScenarioRun run) {
		BurstMeter bursts = run.simulation().statistics().bursts();
		int seeds = Math.min(run.options().seeds(), run.options().nodes());
		run.figures().number("seedBytesInOneSecondMax", IntStream.range(0, seeds).map(bursts::max).max().orElse(0));
		run.figures()
			.number("otherBytesInOneSecondMax",
					IntStream.range(seeds, run.options().nodes()).map(bursts::max).max().orElse(0));
	}

}
