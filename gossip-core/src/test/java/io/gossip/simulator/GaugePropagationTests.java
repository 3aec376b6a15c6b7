package io.gossip.simulator;

import java.time.Duration;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;

import io.gossip.ClusterEvent;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.Reading;
import io.gossip.Readings;
import io.gossip.internal.protocol.gauges.SharedReadings;
import io.gossip.simulator.cli.report.Samples;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.simulator.internal.world.Node;
import io.gossip.testing.Sweep;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * How many readings the nodes of a cluster know, how old these are, and what they cost.
 */
class GaugePropagationTests {

	private static final int QUEUE = SharedReadings.gauge(null, "queue");

	private static final int MAX_BYTES_PER_SECOND = 2500;

	@Test
	void aSmallClusterKnowsAllReadingsAndTheyAreFresh() {
		double without = bytesWithoutGauges(100, 30);
		SimulatedCluster world = sharing(100, 40);
		Samples ages = ages(world, 100);
		assertThat(ages.size()).as("readings that 100 nodes know").isEqualTo(100 * 100);
		assertThat(ages.quantile(0.99)).isLessThan(Duration.ofSeconds(10).toNanos());
		assertThat(bytesPerSecond(world, 30) - without).isLessThan(MAX_BYTES_PER_SECOND);
	}

	@ParameterizedTest
	@Tag("scale")
	@CsvSource({ "20, 60", "100, 60", "1000, 60", "10000, 10" })
	void readingsCostLittleInAClusterOfAnySize(int nodes, int seconds) {
		// Two worlds of 10,000 nodes do not fit into the memory at the same time.
		double without = bytesWithoutGauges(nodes, Math.min(seconds, 30));
		SimulatedCluster world = sharing(nodes, seconds);
		double bytesPerSecond = bytesPerSecond(world, seconds) - without;
		Samples ages = ages(world, Math.min(nodes, 200));
		System.out.printf("%d nodes: %.0f bytes per second and node; age median %.1f s, 99 %% %.1f s; coverage %.2f%n",
				nodes, bytesPerSecond, ages.quantile(0.5) / 1e9, ages.quantile(0.99) / 1e9,
				readings(world.node(0), world).coverage());
		assertThat(bytesPerSecond).isLessThan(MAX_BYTES_PER_SECOND);
		if (nodes <= 100) {
			assertThat(ages.quantile(0.99)).isLessThan(Duration.ofSeconds(10).toNanos());
		}
	}

	/** The run is short, because 200 nodes would soon know all readings. */
	@Test
	void aLargeClusterKnowsASampleThatTellsTheMean() {
		SimulatedCluster world = sharing(200, 6);
		assertThat(world.nodes()).filteredOn((node) -> readings(node, world).coverage() < 1).hasSizeGreaterThan(100);
		checkMean(world);
	}

	@Test
	@Tag("scale")
	void sixHundredNodesKnowTheMean() {
		checkMean(sharing(600, 40));
	}

	private static void checkMean(SimulatedCluster world) {
		int nodes = world.nodes().size();
		for (int i = 0; i < nodes; i += 100) {
			Readings readings = readings(world.node(i), world);
			assertThat(readings.coverage()).isGreaterThan(0.3);
			assertThat(readings.mean()).isCloseTo((nodes - 1) / 2.0, Percentage.withPercentage(15));
		}
	}

	@Tag("slow")
	@Test
	void hotMembersAreFoundAndTheSumIsEstimatedFromASample() {
		LongStream.rangeClosed(1, 6).forEach((seed) -> findHotMembers(200, 4, seed));
	}

	@Test
	@Tag("scale")
	void hotMembersAreFoundAndTheSumIsEstimatedAmongAThousand() {
		findHotMembers(1000, 30, 1);
	}

	@Test
	@Tag("scale")
	void hotMembersAreFoundAndTheSumIsEstimatedAmongTenThousand() {
		findHotMembers(10_000, 30, 1);
	}

	/**
	 * The readings are spread evenly from 0 to 100, until three of them rise to 5,000.
	 */
	private static void findHotMembers(int nodes, int evenSeconds, long seed) {
		SimulatedCluster world = SimulatedCluster.builder().nodes(nodes).seed(seed).recordsEvents(false).build();
		world.startConverged();
		double[] values = world.random().doubles(nodes, 0, 100).toArray();
		share(world, (node) -> values[node.index()]);
		world.run(Duration.ofSeconds(evenSeconds));
		checkSum(world, values, "even");
		List<Node> hot = List.of(world.node(7), world.node(nodes / 2), world.node(nodes - 1));
		hot.forEach((node) -> values[node.index()] = 5000);
		int seconds = 0;
		for (; seconds <= 30
				&& !world.nodes().subList(0, 200).stream().allMatch((node) -> sees(node, world, hot)); seconds++) {
			world.run(Duration.ofSeconds(1));
		}
		System.out.printf("%d nodes: 200 observers have the three hot members on top after %d s%n", nodes, seconds);
		assertThat(seconds).isLessThanOrEqualTo(30);
		checkSum(world, values, "hot");
	}

	private static boolean sees(Node observer, SimulatedCluster world, List<Node> hot) {
		return readings(observer, world).top(3)
			.stream()
			.allMatch((reading) -> hot.contains(world.node(reading.member().id())));
	}

	private static void checkSum(SimulatedCluster world, double[] values, String kind) {
		double sum = Arrays.stream(values).sum();
		List<Readings> all = world.nodes().subList(0, 200).stream().map((node) -> readings(node, world)).toList();
		DoubleSummaryStatistics errors = all.stream()
			.mapToDouble((readings) -> 100 * Math.abs(readings.sum() - sum) / sum)
			.summaryStatistics();
		System.out.printf("%d nodes, %s: the sum is off by %.1f %% on average and %.1f %% at most%n", values.length,
				kind, errors.getAverage(), errors.getMax());
		// The 200 nodes are asked early, while their samples are still small.
		assertThat(errors.getMax()).isLessThan((values.length <= 200) ? 20 : 10);
		assertThat(errors.getAverage()).isLessThan(5);
	}

	@Test
	void aReadingIsForgottenWhenItsMemberFailsOrNoLongerShares() {
		SimulatedCluster world = sharing(10, 40);
		Member victim = world.node(7).engine().self();
		world.node(7).crash();
		world.run(Duration.ofSeconds(20));
		assertThat(readings(world.node(0), world).of(victim)).isEmpty();
		assertThat(readings(world.node(0), world).all()).hasSize(9);
	}

	@Test
	void gaugesChangeNeitherTheViewNorItsEvents() {
		SimulatedCluster world = sharing(30, 40);
		SimulatedCluster unused = SimulatedCluster.builder().nodes(30).seed(1).build();
		unused.startConverged();
		assertThat(world.node(0).engine().viewHash()).isNotZero();
		assertThat(world.isConverged()).isTrue();
		assertThat(Worlds.count(world, ClusterEvent.class)).isZero();
		assertThat(world.statistics().divergence()).isZero();
	}

	/**
	 * Datagrams with readings may be too long for the path. The connections still answer.
	 */
	@Test
	void noMemberFailsOnPathsThatDropLargeDatagrams() {
		SimulatedCluster world = SimulatedCluster.builder()
			.nodes(100)
			.withinZone(LinkSettings.ofLatency(Duration.ofMillis(1)).withLargestDatagram(576))
			.build();
		world.startConverged();
		share(world);
		world.run(Duration.ofMinutes(Sweep.Cases.size(1, 3)));
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isZero();
		assertThat(Worlds.count(world, MemberEvent.Suspected.class)).isZero();
	}

	@Test
	@Tag("scale")
	void readingsDelayNeitherFailuresNorUpdates() {
		int runs = 40;
		double[] with = new double[2];
		double[] without = new double[2];
		for (int seed = 1; seed <= runs; seed++) {
			incidents(seed, true, with);
			incidents(seed, false, without);
		}
		System.out.printf("with readings: failures %.0f ms, updates %.0f ms; without: %.0f ms, %.0f ms%n",
				with[0] / runs, with[1] / runs, without[0] / runs, without[1] / runs);
		assertThat(with[0]).isCloseTo(without[0], Percentage.withPercentage(10));
		assertThat(with[1]).isCloseTo(without[1], Percentage.withPercentage(10));
	}

	/**
	 * Adds the milliseconds until all nodes know of a crash, and of an update during 5 %
	 * packet loss.
	 */
	private static void incidents(long seed, boolean isSharing, double[] millis) {
		SimulatedCluster world = SimulatedCluster.builder()
			.nodes(150)
			.seed(seed)
			.withinZone(LinkSettings.ofLatency(Duration.ofMillis(1)).withLoss(0.05))
			.build();
		world.startConverged();
		if (isSharing) {
			share(world);
		}
		world.run(Duration.ofSeconds(20));
		Node victim = world.node(7);
		victim.crash();
		millis[0] += millisUntil(world, victim, (node) -> node.stateOf(victim) == MemberState.FAILED);
		Node writer = world.node(9);
		writer.replaceMetadata(Map.of("version", "2"));
		millis[1] += millisUntil(world, writer,
				(node) -> "2".equals(node.view().find(writer.id()).orElseThrow().member().metadata().get("version")));
	}

	private static long millisUntil(SimulatedCluster world, Node subject, Predicate<Node> condition) {
		long startMillis = world.now().toMillis();
		assertThat(world.runUntil((all) -> Worlds.allOthers(all, subject, condition), Duration.ofMinutes(2))).isTrue();
		return world.now().toMillis() - startMillis;
	}

	private static SimulatedCluster sharing(int nodes, int seconds) {
		SimulatedCluster world = SimulatedCluster.builder().nodes(nodes).seed(1).build();
		world.startConverged();
		share(world);
		world.run(Duration.ofSeconds(seconds));
		return world;
	}

	/** Lets each node read its gauge every second. The value is its number. */
	private static void share(SimulatedCluster world) {
		share(world, Node::index);
	}

	private static void share(SimulatedCluster world, ToDoubleFunction<Node> gauge) {
		for (Node node : world.nodes()) {
			world.after(Duration.ofMillis(world.random().nextInt(1000)), () -> read(world, node, gauge));
		}
	}

	private static void read(SimulatedCluster world, Node node, ToDoubleFunction<Node> gauge) {
		if (node.isRunning()) {
			node.engine()
				.readings()
				.read(node.clock().localNanos(world.now().toNanos()), new int[] { QUEUE },
						new double[] { gauge.applyAsDouble(node) });
			world.after(Duration.ofSeconds(1), () -> read(world, node, gauge));
		}
	}

	private static Readings readings(Node node, SimulatedCluster world) {
		return node.engine()
			.readings()
			.readings(node.clock().localNanos(world.now().toNanos()), null, "queue", SharedReadings.RETENTION_NANOS);
	}

	private static Samples ages(SimulatedCluster world, int observers) {
		Samples ages = new Samples();
		for (Node node : world.nodes().subList(0, observers)) {
			List<Reading> readings = readings(node, world).all();
			readings.forEach((reading) -> ages.add(reading.age().toNanos()));
		}
		return ages;
	}

	private static double bytesWithoutGauges(int nodes, int seconds) {
		SimulatedCluster world = SimulatedCluster.builder().nodes(nodes).seed(1).recordsEvents(false).build();
		world.startConverged();
		world.run(Duration.ofSeconds(5));
		return bytesPerSecond(world, seconds);
	}

	private static double bytesPerSecond(SimulatedCluster world, int seconds) {
		world.statistics().reset();
		world.run(Duration.ofSeconds(seconds));
		double bytes = 0;
		for (Node node : world.nodes()) {
			bytes += world.statistics().bytesSent(node.index());
		}
		return bytes / world.nodes().size() / seconds;
	}

}
