package io.gossip.simulator;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.gossip.MemberEvent;
import io.gossip.NodeId;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.simulator.cli.Reports;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.Cut;
import io.gossip.simulator.internal.world.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static io.gossip.simulator.Limit.atMost;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Limits that failure detection and dissemination must keep, at default settings and for
 * three seeds. Each run prints one row of a table and appends it to
 * {@code target/scale.md}.
 */
@Tag("scale")
class DetectionScaleTests {

	private static final String THREE_ZONES = " --zones 3 --zone-latency 40ms";

	static IntStream seeds() {
		return ScaleRuns.seeds(3);
	}

	static Stream<Arguments> runs() {
		List<Run> runs = List.of(
				run("crash --nodes 1000 --loss 0.001", atMost("detectAllMillis.p50", 5000),
						atMost("detectAllMillis.p99", 9000), atMost("deathsOfHealthy", 0)),
				run("crash --nodes 6000 --loss 0.01" + THREE_ZONES, atMost("detectAllMillis.p50", 6000),
						atMost("detectAllMillis.p99", 12000), atMost("deathsOfHealthy", 0)),
				run("pause --nodes 1000 --duration 10m", atMost("deathsOfHealthy", 0)),
				run("loss --nodes 1000 --loss 0.2 --duration 10m", atMost("deathsOfHealthy", 0)),
				run("update --nodes 1000", atMost("spread99Millis.max", 150), atMost("spreadMillis.max", 1000),
						atMost("copiesPerRumorPerNode", 8)),
				run("update --nodes 6000" + THREE_ZONES, atMost("spread99Millis.max", 1000),
						atMost("spreadMillis.max", 2500), atMost("copiesPerRumorPerNode", 8)),
				run("partition --nodes 6000 --duration 5m" + THREE_ZONES, atMost("unreachableMillis.max", 15000),
						atMost("nodesThatSawNoCut", 0), atMost("deathsOfHealthy", 0),
						atMost("bytesInOneSecondMax", 50000)));
		return seeds().boxed().flatMap((seed) -> runs.stream().map((run) -> Arguments.of(run, seed)));
	}

	private static Run run(String command, Limit... limits) {
		return new Run(command, List.of(limits));
	}

	@ParameterizedTest
	@MethodSource("runs")
	void theFiguresAreWithinTheirLimits(Run run, int seed) throws IOException {
		String json = Reports.simulate(run.command() + " --seed " + seed);
		ToDoubleFunction<Limit> measured = (limit) -> Reports.figure(json, limit.figure());
		String cells = run.limits()
			.stream()
			.map((limit) -> limit + ": **" + measured.applyAsDouble(limit) + "**")
			.collect(Collectors.joining("<br>"));
		ScaleRuns.print("| `" + run + "` | " + seed + " | " + cells + " |");
		run.limits().forEach((limit) -> limit.check(measured.applyAsDouble(limit), run + ", seed " + seed));
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void theTrafficOfAnIdleNodeDoesNotDependOnTheClusterSize(int seed) throws IOException {
		List<Double> sent = new ArrayList<>();
		for (int nodes : new int[] { 100, 1000, 10_000 }) {
			String command = "steady --nodes " + nodes + " --duration 60s";
			sent.add(Reports.figure(Reports.simulate(command + " --seed " + seed), "bytesPerNodePerSecond.mean"));
			ScaleRuns.print(String.format(Locale.ROOT, "| `%s` | %d | bytesPerNodePerSecond.mean <= 185: **%.1f** |",
					command, seed, sent.get(sent.size() - 1)));
		}
		assertThat(sent).allMatch((bytes) -> bytes <= 185);
		assertThat(Collections.max(sent)).isLessThanOrEqualTo(1.1 * Collections.min(sent));
	}

	/**
	 * The grid of experiments in the Lifeguard paper (section V), with one repetition for
	 * each cell. It does not show the effect of Lifeguard, because the protections that
	 * cannot be switched off already prevent every false failure: the guard against
	 * pauses of the node itself, and the direct ping of a suspected member before it is
	 * declared failed.
	 */
	@ParameterizedTest
	@MethodSource("seeds")
	void blockedMembersMakeNoHealthyMemberFail(int seed) throws IOException {
		double deaths = grid(seed);
		ScaleRuns.print("| `anomalies`, the grid | %d | deaths of healthy: **%.0f** |".formatted(seed, deaths));
		assertThat(deaths).isZero();
	}

	private static double grid(int seed) {
		double deaths = 0;
		for (int members : new int[] { 1, 4, 8, 16, 32 }) {
			for (int blocked : new int[] { 128, 512, 2048, 8192, 32768 }) {
				for (int interval : new int[] { 1, 4, 16, 64, 256, 1024, 4096, 16384 }) {
					String json = Reports.simulate("anomalies --duration 2m --anomalies " + members + " --blocked "
							+ blocked + "ms --interval " + interval + "ms --seed " + seed);
					deaths += Reports.figure(json, "deathsOfHealthy");
				}
			}
		}
		return deaths;
	}

	/**
	 * The same grid, but some members lose their network instead of being paused. Their
	 * clocks and suspicion timers keep running, so they may declare others failed. The
	 * healthy members must not believe them.
	 */
	@Test
	void membersThatLoseTheirNetworkAgainAndAgainMakeNoHealthyMemberFail() throws IOException {
		int deaths = 0;
		for (int members : new int[] { 1, 4, 8, 16, 32 }) {
			for (int cut : new int[] { 512, 2048, 8192, 32768 }) {
				for (int interval : new int[] { 1, 64, 1024, 16384 }) {
					deaths += failuresAmongHealthyMembers(members, cut, interval);
				}
			}
		}
		ScaleRuns.print("| the grid, but members are cut off, not blocked | 1 | deaths of healthy at healthy: **"
				+ deaths + "** |");
		assertThat(deaths).isZero();
	}

	private static int failuresAmongHealthyMembers(int members, int cutMillis, int intervalMillis) {
		SimulatedCluster world = SimulatedCluster.builder().nodes(128).recordsEvents(false).build();
		world.startConverged();
		Set<NodeId> healthy = new HashSet<>();
		world.nodes().subList(members, 128).forEach((node) -> healthy.add(node.id()));
		AtomicInteger deaths = new AtomicInteger();
		world.listen((observer, atNanos, event) -> {
			if (event instanceof MemberEvent.Failed failed && healthy.contains(observer.id())
					&& healthy.contains(failed.member().id())) {
				deaths.incrementAndGet();
			}
		});
		Duration end = world.now().plusMinutes(2);
		while (world.now().compareTo(end) < 0) {
			Cut cut = world.partition((node) -> (node.index() < members) ? 2 + node.index() : 1);
			world.run(Duration.ofMillis(cutMillis));
			cut.heal();
			world.run(Duration.ofMillis(intervalMillis));
		}
		return deaths.get();
	}

	/** Load causes suspicions, and suspicions cause load. This must not escalate. */
	@ParameterizedTest
	@MethodSource("seeds")
	void aClusterOfSlowNodesDeclaresNobodyFailedAndSoonReturnsToIdleTraffic(int seed) throws IOException {
		SimulatedCluster world = SimulatedCluster.builder().nodes(1000).seed(seed).recordsEvents(false).build();
		AtomicInteger failures = new AtomicInteger();
		world.listen((observer, atNanos, event) -> {
			if (event instanceof MemberEvent.Failed) {
				failures.incrementAndGet();
			}
		});
		world.startConverged();
		world.run(Duration.ofSeconds(30));
		double idle = bytesPerSecond(world, 20);
		world.nodes().forEach((node) -> node.slow(Duration.ofMillis(3)));
		world.run(Duration.ofMinutes(5));
		world.nodes().forEach((node) -> node.slow(Duration.ZERO));
		world.run(Duration.ofSeconds(10));
		double afterwards = bytesPerSecond(world, 20);
		String row = "| 1,000 nodes slowed to 3 ms an input for 5 min | %d | Failed: **%d**"
				+ "<br>traffic 10 s later, of idle: **%.2f** |";
		ScaleRuns.print(row.formatted(seed, failures.get(), afterwards / idle));
		assertThat(afterwards).isLessThan(1.1 * idle);
		assertThat(failures).hasValue(0);
	}

	private static double bytesPerSecond(SimulatedCluster world, int seconds) {
		world.statistics().reset();
		world.run(Duration.ofSeconds(seconds));
		double bytes = 0;
		for (Node node : world.nodes()) {
			for (TrafficClass trafficClass : TrafficClass.values()) {
				bytes += world.statistics().bytesSent(node.index(), trafficClass);
			}
		}
		return bytes / seconds;
	}

	/** A simulator command and the upper bounds of its figures. */
	record Run(String command, List<Limit> limits) {

		@Override
		public String toString() {
			return this.command;
		}

	}

}
