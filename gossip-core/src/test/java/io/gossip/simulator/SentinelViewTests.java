package io.gossip.simulator;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.diagnostics.SentinelStatus;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.SimulatedClusterBuilder;
import io.gossip.simulator.internal.network.Cut;
import io.gossip.simulator.internal.world.Node;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What nodes know of the view of a sentinel. Node 0 is the sentinel, and all others watch
 * it.
 */
class SentinelViewTests {

	/** Further nodes only pass the messages on, which keeps a large simulation small. */
	private static final int MAX_RUNTIMES = 200;

	private static final Duration FIVE_SECONDS = Duration.ofSeconds(5);

	private static SimulatedCluster watching(int nodes, long seed) {
		return watching(SimulatedCluster.builder().nodes(nodes).seed(seed));
	}

	private static SimulatedCluster watching(SimulatedClusterBuilder builder) {
		SimulatedCluster world = builder
			.config(GossipConfig.builder().set(Settings.SENTINELS, List.of("node-0")).build())
			.build();
		world.startConverged();
		world.nodes().stream().limit(MAX_RUNTIMES).forEach(Node::gossipNode);
		return world;
	}

	/** Returns how many nodes say that the sentinel has another view than they have. */
	private static long divergent(SimulatedCluster world) {
		return world.nodes()
			.stream()
			.limit(MAX_RUNTIMES)
			.flatMap((node) -> node.gossipNode().diagnostics().sentinels().stream())
			.filter(SentinelStatus::divergent)
			.count();
	}

	private static long bytesOfSentinel(SimulatedCluster world) {
		long bytes = 0;
		for (TrafficClass trafficClass : TrafficClass.values()) {
			bytes += world.statistics().bytesSent(0, trafficClass);
		}
		return bytes;
	}

	private static void allAreRightWithinFiveSeconds(int nodes, long seed) {
		SimulatedCluster world = watching(nodes, seed);
		world.run(FIVE_SECONDS);
		assertThat(divergent(world)).as("after the start").isZero();

		// Up to 64 watchers get the hash directly and confirm it. More get it by gossip.
		long bytesBefore = bytesOfSentinel(world);
		world.node(1).replaceMetadata(Map.of("version", "2"));
		world.run(FIVE_SECONDS);
		assertThat(divergent(world)).as("after a harmless update").isZero();
		assertThat(bytesOfSentinel(world) - bytesBefore).as("bytes that the sentinel sent in five seconds")
			.isLessThan(5 * 2048 + ((nodes <= 65) ? 400L * nodes : 0));

		Cut cut = world.isolate(world.node(0));
		world.node(1).replaceMetadata(Map.of("version", "3"));
		world.run(FIVE_SECONDS);
		assertThat(divergent(world)).as("after an update that the sentinel missed")
			.isEqualTo(Math.min(nodes, MAX_RUNTIMES) - 1);

		cut.heal();
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofMinutes(1))).isTrue();
		world.run(FIVE_SECONDS);
		assertThat(divergent(world)).as("after the sentinel has the update").isZero();
	}

	@ParameterizedTest
	@Sweep(sample = "3, 1", rest = { "3, 2", "60, 1", "60, 2", "200, 3" })
	void theViewOfASentinelIsKnownWithinFiveSeconds(int nodes, long seed) {
		allAreRightWithinFiveSeconds(nodes, seed);
	}

	@Test
	@Tag("scale")
	void theViewOfASentinelIsKnownWithinFiveSecondsByThreeThousandNodes() {
		allAreRightWithinFiveSeconds(3000, 1);
	}

	/**
	 * The nodes of a zone that is cut off miss the broadcast of the sentinel. Later, a
	 * sync brings them the update, but the view of the sentinel does not change any more.
	 */
	@ParameterizedTest
	@Sweep(sample = "20, 6", rest = "100, 7")
	void aZoneThatWasCutOffKnowsTheViewOfTheSentinelSoonAfterTheHeal(int nodes, long seed) {
		SimulatedCluster world = watching(SimulatedCluster.builder().nodes(nodes).zones(2).seed(seed));
		world.run(FIVE_SECONDS);
		Cut cut = world.partitionZones(List.of(1));
		world.run(Duration.ofSeconds(20));
		world.node(2).replaceMetadata(Map.of("version", "2"));
		world.run(FIVE_SECONDS);
		cut.heal();
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofMinutes(1))).isTrue();
		world.run(FIVE_SECONDS);
		assertThat(divergent(world)).isZero();
	}

	@Test
	void aNodeThatMissedAMessageOfTheSentinelCatchesUp() {
		SimulatedCluster world = watching(60, 8);
		world.run(FIVE_SECONDS);
		Cut cut = world.isolate(world.node(7));
		world.node(2).replaceMetadata(Map.of("version", "2"));
		world.run(Duration.ofSeconds(3));
		cut.heal();
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofMinutes(1))).isTrue();
		world.run(FIVE_SECONDS);
		assertThat(divergent(world)).isZero();
	}

	@Test
	void aZoneThatWasCutOffForLongerThanTheHistoryOfATopicAsksTheSentinel() {
		SimulatedCluster world = watching(SimulatedCluster.builder().nodes(8).zones(2).seed(9));
		world.run(FIVE_SECONDS);
		Cut cut = world.partitionZones(List.of(1));
		world.run(Duration.ofSeconds(20));
		world.node(2).replaceMetadata(Map.of("version", "2"));
		world.run(Duration.ofSeconds(320));
		cut.heal();
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofMinutes(1))).isTrue();
		world.run(FIVE_SECONDS);
		assertThat(divergent(world)).isZero();
	}

	@Test
	void aSentinelThatIsStartedAgainPublishesItsViewAgain() {
		SimulatedCluster world = watching(20, 4);
		world.run(FIVE_SECONDS);
		world.node(0).crash();
		world.run(Duration.ofSeconds(10));
		assertThat(divergent(world)).as("while the sentinel is down").isEqualTo(19);
		world.node(0).restart();
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofMinutes(1))).isTrue();
		world.run(FIVE_SECONDS);
		assertThat(divergent(world)).isZero();
		world.node(1).replaceMetadata(Map.of("version", "2"));
		world.run(FIVE_SECONDS);
		assertThat(divergent(world)).isZero();
	}

	@Test
	void aClusterWhoseViewDoesNotChangePaysNothingForItsSentinels() {
		SimulatedCluster watched = watching(20, 5);
		SimulatedCluster unwatched = SimulatedCluster.builder().nodes(20).seed(5).build();
		unwatched.startConverged();
		unwatched.nodes().forEach(Node::gossipNode);
		for (SimulatedCluster world : List.of(watched, unwatched)) {
			world.run(Duration.ofSeconds(10));
			world.statistics().reset();
			world.run(Duration.ofMinutes(Sweep.Cases.size(5, 20)));
		}
		assertThat(watched.statistics().bytesSent(0, TrafficClass.RUMOR)).isZero();
		assertThat(bytesOfSentinel(watched)).isLessThanOrEqualTo(bytesOfSentinel(unwatched) * 102 / 100);
	}

}
