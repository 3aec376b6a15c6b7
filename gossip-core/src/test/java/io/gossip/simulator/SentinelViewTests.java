package io.gossip.simulator;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.gossip.NodeId;
import io.gossip.config.Settings;
import io.gossip.internal.observer.TrafficClass;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.SimulatedClusterBuilder;
import io.gossip.simulator.internal.network.Cut;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What nodes know of the view of a sentinel. Node 0 is the sentinel, and all others watch
 * it.
 */
class SentinelViewTests {

	private static final Duration FIVE_SECONDS = Duration.ofSeconds(5);

	private static SimulatedCluster watching(int nodes, long seed) {
		return watching(SimulatedCluster.builder().nodes(nodes).seed(seed));
	}

	private static SimulatedCluster watching(SimulatedClusterBuilder builder) {
		SimulatedCluster world = builder
			.engines((setup) -> new GossipEngine(
					setup.watching(List.of(NodeId.ofName(setup.config().get(Settings.CLUSTER), "node-0")))))
			.build();
		world.startConverged();
		return world;
	}

	/** Returns how many nodes say that the sentinel has another view than they have. */
	private static long divergent(SimulatedCluster world) {
		return world.nodes().stream().filter((node) -> {
			long nowNanos = node.clock().localNanos(world.now().toNanos());
			return node.index() != 0 && node.engine().sentinels().get(0).isDivergent(nowNanos);
		}).count();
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

		long bytesBefore = bytesOfSentinel(world);
		world.node(1).replaceMetadata(Map.of("version", "2"));
		world.run(FIVE_SECONDS);
		assertThat(divergent(world)).as("after a harmless update").isZero();
		assertThat(bytesOfSentinel(world) - bytesBefore).as("bytes that the sentinel sent in five seconds")
			.isLessThan(5 * 2048);

		Cut cut = world.isolate(world.node(0));
		world.node(1).replaceMetadata(Map.of("version", "3"));
		world.run(FIVE_SECONDS);
		assertThat(divergent(world)).as("after an update that the sentinel missed").isEqualTo(nodes - 1);

		cut.heal();
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofMinutes(1))).isTrue();
		world.run(FIVE_SECONDS);
		assertThat(divergent(world)).as("after the sentinel has the update").isZero();
	}

	@ParameterizedTest
	@CsvSource({ "3, 1", "3, 2", "60, 1", "60, 2", "200, 3" })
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
	@CsvSource({ "20, 6", "100, 7" })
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
	void aNodeThatMissedABroadcastOfTheSentinelAsksIt() {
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
	void aSentinelThatIsStartedAgainIsAskedAgain() {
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
		for (SimulatedCluster world : List.of(watched, unwatched)) {
			world.run(Duration.ofSeconds(10));
			world.statistics().reset();
			world.run(Duration.ofMinutes(20));
		}
		assertThat(watched.statistics().bytesSent(0, TrafficClass.RUMOR)).isZero();
		assertThat(bytesOfSentinel(watched)).isLessThanOrEqualTo(bytesOfSentinel(unwatched) * 102 / 100);
	}

}
