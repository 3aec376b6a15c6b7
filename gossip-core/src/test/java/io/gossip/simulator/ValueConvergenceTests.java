package io.gossip.simulator;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.gossip.Address;
import io.gossip.ClusterEvent;
import io.gossip.ClusterValueChanged;
import io.gossip.NodePhase;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.protocol.Effects;
import io.gossip.internal.protocol.engine.EngineSetup;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.Cut;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.simulator.internal.statistics.Statistics;
import io.gossip.simulator.internal.world.Node;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

/** How soon the nodes of a cluster agree on its values. */
class ValueConvergenceTests {

	private static final Duration SOON = Duration.ofMillis(300);

	private static final Duration FIVE_SECONDS = Duration.ofSeconds(5);

	/** By name of a node: the changes that it has published. */
	private final Map<String, List<ClusterValueChanged>> changes = new TreeMap<>();

	@ParameterizedTest
	@Sweep(sample = "3, 1", rest = { "100, 1", "100, 2", "300, 3" })
	void aChangeReachesMostNodesSoonAndAllWithinFiveSeconds(int nodes, long seed) {
		spread(nodes, seed, 5);
	}

	@Test
	@Tag("scale")
	void aChangeReachesAThousandNodes() {
		for (long seed = 1; seed <= 2; seed++) {
			spread(1000, seed, 10);
		}
	}

	/**
	 * Changes values one after the other, while a twentieth of all packets is lost.
	 * Checks that 99 % of the nodes have a change within 300 ms, and all within five
	 * seconds.
	 */
	private void spread(int nodes, long seed, int count) {
		SimulatedCluster world = world(nodes, seed, 0.05);
		int soon = 0;
		for (int i = 0; i < count; i++) {
			String value = "value-" + i;
			put(world.node(world.random().nextInt(nodes)), "flag", value);
			world.run(SOON);
			soon += (int) world.nodes().stream().filter((node) -> has(node, "flag", value)).count();
			world.run(FIVE_SECONDS.minus(SOON));
			assertThat(world.nodes()).as("seed %d", seed).allMatch((node) -> has(node, "flag", value));
		}
		double share = (double) soon / (nodes * count);
		System.out.printf("%d nodes, seed %d: %.2f %% have a change within %d ms%n", nodes, seed, 100 * share,
				SOON.toMillis());
		assertThat(share).as("share of nodes that have a change soon, seed %d", seed).isGreaterThanOrEqualTo(0.99);
	}

	@ParameterizedTest
	@ValueSource(longs = 1)
	void bothSidesOfAPartitionAgreeFiveSecondsAfterTheirViews(long seed) {
		agreeAfterAPartition(Sweep.Cases.size(20, 60), seed, false);
	}

	@Tag("scale")
	@ParameterizedTest
	@ValueSource(longs = { 2, 3 })
	void bothSidesOfAPartitionAgreeWithMoreSeeds(long seed) {
		bothSidesOfAPartitionAgreeFiveSecondsAfterTheirViews(seed);
	}

	@ParameterizedTest
	@ValueSource(longs = 1)
	void bothSidesAgreeAsSoonWhileAnotherValueChangesAllTheTime(long seed) {
		agreeAfterAPartition(Sweep.Cases.size(20, 60), seed, true);
	}

	@Tag("scale")
	@ParameterizedTest
	@ValueSource(longs = { 2, 3, 4, 5, 6, 7, 8 })
	void bothSidesAgreeWhileAnotherValueChangesWithMoreSeeds(long seed) {
		bothSidesAgreeAsSoonWhileAnotherValueChangesAllTheTime(seed);
	}

	@Test
	@Tag("scale")
	void bothSidesOfAPartitionAgreeInAThousandNodes() {
		agreeAfterAPartition(1000, 1, false);
	}

	/** Each node keeps hearing its own hash from the nodes that were on its side. */
	@ParameterizedTest
	@ValueSource(ints = { 200, 700 })
	void aSmallClusterCatchesUpAfterAPartitionWhileOtherValuesKeepChanging(int intervalMillis) {
		for (long seed = 1; seed <= 10; seed++) {
			SimulatedCluster world = world(6, seed, 0);
			Cut cut = world.partition((node) -> 1 + node.index() % 2);
			put(world.node(0), "flag", "on");
			world.run(Duration.ofSeconds(4));
			cut.heal();
			for (int millis = 0; millis < 4000; millis += intervalMillis) {
				put(world.node(millis % 7 % 6), "other-" + millis, "value");
				world.run(Duration.ofMillis(intervalMillis));
			}
			assertThat(world.nodes()).as("seed %d", seed).allMatch((node) -> has(node, "flag", "on"));
		}
	}

	private void agreeAfterAPartition(int nodes, long seed, boolean isRestless) {
		SimulatedCluster world = world(nodes, seed, 0);
		put(world.node(0), "flag", "before");
		world.run(FIVE_SECONDS);
		Cut cut = world.partition((node) -> 1 + node.index() % 2);
		world.run(Duration.ofSeconds(30));
		put(world.node(0), "flag", "even");
		put(world.node(1), "flag", "odd");
		put(world.node(0), "only-even", "1");
		put(world.node(1), "only-odd", "1");
		world.run(Duration.ofSeconds(30));
		assertThat(has(world.node(2), "flag", "even")).isTrue();
		assertThat(has(world.node(3), "flag", "odd")).isTrue();
		if (isRestless) {
			change(world, 0);
			world.run(Duration.ofSeconds(30));
		}
		cut.heal();
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofMinutes(5))).isTrue();
		world.run(FIVE_SECONDS);
		String winner = world.node(0).engine().values().get("flag");
		String loser = "odd".equals(winner) ? "even" : "odd";
		assertThat(world.nodes())
			.allMatch((node) -> has(node, "flag", winner) && has(node, "only-even", "1") && has(node, "only-odd", "1"));
		assertThat(this.changes.values().stream().flatMap(List::stream))
			.filteredOn((change) -> loser.equals(change.oldValue()))
			.hasSize(nodes / 2)
			.allMatch((change) -> change.newValue().equals(winner));
	}

	/** Changes a value now, and again after every 400 ms. */
	private static void change(SimulatedCluster world, int times) {
		put(world.node(0), "counter", Integer.toString(times));
		world.after(Duration.ofMillis(400), () -> change(world, times + 1));
	}

	@ParameterizedTest
	@Sweep(sample = "1", rest = { "2", "3", "4", "5" })
	void aJoinerHasAllValuesWhenItHasJoined(long seed) {
		joinWithValues(20, 150, seed);
	}

	/** The member table is so large that the joiner gets it in shares. */
	@Test
	void aJoinerOfALargeClusterHasAllValuesWhenItHasJoined() {
		joinWithValues(600, 10, 1);
	}

	private void joinWithValues(int nodes, int count, long seed) {
		SimulatedCluster world = world(nodes, seed, 0);
		for (int i = 0; i < count; i++) {
			put(world.node(i % nodes), "key-" + i, "v".repeat(350));
		}
		world.run(Duration.ofSeconds(10));
		assertThat(world.nodes()).allMatch((node) -> node.engine().values().hash() == hash(world));
		Node joiner = world.addNode();
		joiner.start();
		assertThat(world.runUntil((all) -> joiner.phase() == NodePhase.JOINED, Duration.ofMinutes(1))).isTrue();
		assertThat(joiner.engine().values().hash()).isEqualTo(hash(world));
		assertThat(this.changes.get(joiner.name())).hasSize(count)
			.allMatch((change) -> change.oldValue() == null && !change.writer().equals(joiner.name()));
	}

	@Test
	void aNodeThatMissesAllRumorsGetsTheValuesByComparison() {
		SimulatedCluster world = world(20, 1, 0);
		world.linkTo(world.node(7), LinkSettings.ofLatency(Duration.ofMillis(1)).withLargestDatagram(60));
		put(world.node(0), "flag", "on");
		world.run(FIVE_SECONDS);
		assertThat(has(world.node(7), "flag", "on")).isTrue();
	}

	@Test
	void aRemovedValueDoesNotComeBackWithANodeThatMissedIt() {
		SimulatedCluster world = world(20, 1, 0);
		put(world.node(0), "flag", "on");
		world.run(FIVE_SECONDS);
		Cut cut = world.isolate(world.node(7));
		put(world.node(3), "flag", null);
		world.run(Duration.ofMinutes(2));
		assertThat(has(world.node(7), "flag", "on")).isTrue();
		cut.heal();
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofMinutes(5))).isTrue();
		world.run(FIVE_SECONDS);
		assertThat(world.nodes()).allMatch((node) -> node.engine().values().get("flag") == null);
	}

	/** Nodes without values send no hash, so they hear one only from the stale node. */
	@ParameterizedTest
	@Sweep(sample = "1", rest = { "2", "3", "4", "5" })
	void aNodeThatMissedTheRemovalOfTheLastValueLearnsOfItWithinFiveSeconds(long seed) {
		SimulatedCluster world = world(30, seed, 0);
		put(world.node(0), "flag", "on");
		world.run(FIVE_SECONDS);
		Cut cut = world.isolate(world.node(7));
		put(world.node(3), "flag", null);
		world.run(Duration.ofSeconds(40));
		cut.heal();
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofMinutes(5))).isTrue();
		world.run(FIVE_SECONDS);
		assertThat(world.nodes()).allMatch((node) -> node.engine().values().get("flag") == null);
	}

	@ParameterizedTest
	@Sweep(sample = "1", rest = { "2", "3" })
	void aNodeThatTheOthersHaveForgottenLearnsOfARemovalAsSoon(long seed) {
		SimulatedCluster world = world(30, seed, 0,
				GossipConfig.builder().set(AdvancedSettings.RETENTION, Duration.ofMinutes(5)).build());
		put(world.node(0), "flag", "on");
		world.run(FIVE_SECONDS);
		Cut cut = world.isolate(world.node(7));
		world.node(3).tell((engine, nowNanos) -> engine.putValue(nowNanos, Instant.ofEpochSecond(5), "flag", null));
		world.run(Duration.ofMinutes(6));
		cut.heal();
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofMinutes(5))).isTrue();
		world.run(FIVE_SECONDS);
		assertThat(world.nodes()).allMatch((node) -> node.engine().values().get("flag") == null);
	}

	@Test
	void aClusterWithoutValuesSendsNoByteForThem() {
		// No keepalive falls into the measurement, because their number varies.
		GossipConfig config = GossipConfig.builder().set(AdvancedSettings.IDLE_TIMEOUT, Duration.ofMinutes(10)).build();
		SimulatedCluster world = world(10, 1, 0, config);
		put(world.node(0), "flag", "on");
		put(world.node(0), "flag", null);
		world.run(Duration.ofSeconds(30));
		world.statistics().reset();
		world.run(Duration.ofMinutes(1));
		SimulatedCluster unused = world(10, 1, 0, config);
		unused.run(Duration.ofSeconds(30));
		unused.statistics().reset();
		unused.run(Duration.ofMinutes(1));
		assertThat(bytesPerProbeMessage(world)).as("a hash would add 7 bytes")
			.isCloseTo(bytesPerProbeMessage(unused), within(1.0));
		assertThat(probeMessages(world)).as("a few pings may come a little later")
			.isCloseTo(probeMessages(unused), within(10L));
	}

	private static long probeMessages(SimulatedCluster world) {
		return world.nodes()
			.stream()
			.mapToLong((node) -> world.statistics().messagesSent(node.index(), TrafficClass.PROBE))
			.sum();
	}

	private static double bytesPerProbeMessage(SimulatedCluster world) {
		Statistics statistics = world.statistics();
		return statistics.bytesSent(1, TrafficClass.PROBE) / (double) statistics.messagesSent(1, TrafficClass.PROBE);
	}

	@Test
	void theLimitsOfOneNodeAreReported() {
		SimulatedCluster world = world(2, 1, 0);
		List<DropReason> reasons = new ArrayList<>();
		for (int i = 0; i < 300; i++) {
			String key = "key-" + i;
			world.node(0)
				.tell((engine, nowNanos) -> reasons
					.add(engine.putValue(nowNanos, Instant.EPOCH, key, "v".repeat(300))));
			world.run(Duration.ofMillis(50));
		}
		assertThat(reasons.indexOf(DropReason.VALUES_LIMIT)).isBetween(180, 200);
		assertThat(reasons.subList(200, 300)).containsOnly(DropReason.VALUES_LIMIT);
		reasons.clear();
		for (int i = 0; i < 300; i++) {
			String value = "v" + i;
			world.node(0)
				.tell((engine, nowNanos) -> reasons.add(engine.putValue(nowNanos, Instant.EPOCH, "key-0", value)));
		}
		assertThat(reasons.indexOf(DropReason.MESSAGE_RATE_LIMIT)).isEqualTo(200);
	}

	private static int hash(SimulatedCluster world) {
		return world.node(0).engine().values().hash();
	}

	private static boolean has(Node node, String key, String value) {
		return value.equals(node.engine().values().get(key));
	}

	private static void put(Node node, String key, String value) {
		node.tell((engine, nowNanos) -> assertThat(engine.putValue(nowNanos, Instant.EPOCH, key, value)).isNull());
	}

	private SimulatedCluster world(int nodes, long seed, double loss) {
		return world(nodes, seed, loss, GossipConfig.defaults());
	}

	private SimulatedCluster world(int nodes, long seed, double loss, GossipConfig config) {
		SimulatedCluster world = SimulatedCluster.builder()
			.nodes(nodes)
			.seed(seed)
			.config(config)
			.recordsEvents(false)
			.withinZone(LinkSettings.ofLatency(Duration.ofMillis(1)).withLoss(loss))
			.engines((setup) -> new GossipEngine(recording(setup)))
			.build();
		world.startConverged();
		world.run(Duration.ofSeconds(10));
		return world;
	}

	private EngineSetup recording(EngineSetup setup) {
		List<ClusterValueChanged> seen = this.changes.computeIfAbsent(setup.name(), (name) -> new ArrayList<>());
		return new EngineSetup(setup.config(), setup.id(), setup.startId(), setup.name(), setup.address(),
				setup.random(), setup.interner(), new Recording(setup.effects(), seen), setup.counters(),
				setup.scratch());
	}

	/** Records the changes of values, and passes everything else on. */
	private record Recording(Effects effects, List<ClusterValueChanged> seen) implements Effects {

		@Override
		public void sendDatagram(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
			this.effects.sendDatagram(to, trafficClass, buffer, offset, length);
		}

		@Override
		public void sendFrame(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
			this.effects.sendFrame(to, trafficClass, buffer, offset, length);
		}

		@Override
		public void lookUpSeeds() {
			this.effects.lookUpSeeds();
		}

		@Override
		public void emit(ClusterEvent event) {
			this.effects.emit(event);
		}

		@Override
		public void changed(ClusterValueChanged change) {
			this.seen.add(change);
		}

	}

}
