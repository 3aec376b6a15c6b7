package io.gossip.simulator;

import java.time.Duration;
import java.util.Map;

import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.Cut;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * How nodes repair missed updates after a join or a partition. Rumors reach only half of
 * the nodes here, and both the sync interval and the divergence delay are too long to
 * help.
 */
class FastSyncTests {

	private static final Duration NEVER = Duration.ofHours(20);

	@Test
	void inTheFirstMinuteAfterAJoinAMissedUpdateIsRepairedAtOnce() {
		SimulatedCluster world = joined();
		world.run(Duration.ofSeconds(30));
		assertThatAMissedUpdateIsRepairedAtOnce(world);
	}

	@Test
	void inTheFirstMinuteAfterAPartitionAMissedUpdateIsRepairedAtOnce() {
		assertThatAMissedUpdateIsRepairedAtOnce(afterCut(Duration.ofSeconds(45)));
	}

	@Test
	void laterAMissedUpdateIsRepairedOnlyAfterTheDivergenceDelay() {
		SimulatedCluster world = afterCut(Duration.ofSeconds(90));
		world.node(5).replaceMetadata(Map.of("key", "value"));
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofSeconds(60))).isFalse();
	}

	private static void assertThatAMissedUpdateIsRepairedAtOnce(SimulatedCluster world) {
		world.node(5).replaceMetadata(Map.of("key", "value"));
		world.run(Duration.ofSeconds(1));
		assertThat(world.isConverged()).as("converged by rumors alone").isFalse();
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofSeconds(10))).isTrue();
	}

	private static SimulatedCluster joined() {
		return Worlds.up(SimulatedCluster.builder()
			.nodes(30)
			.zones(2)
			.config(GossipConfig.builder()
				.set(AdvancedSettings.DIVERGENCE_DELAY, NEVER)
				.set(AdvancedSettings.ANTI_ENTROPY_INTERVAL, NEVER)
				.set(AdvancedSettings.EAGER_FANOUT, 0)
				.set(AdvancedSettings.MAX_SENDS, 1)
				.build()));
	}

	private static SimulatedCluster afterCut(Duration pause) {
		SimulatedCluster world = joined();
		Cut cut = world.cutZone(0);
		world.run(Duration.ofSeconds(60));
		assertThat(world.nodes()).allMatch((node) -> !node.view().unreachableZones().isEmpty());
		cut.heal();
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofSeconds(10))).isTrue();
		world.run(pause);
		return world;
	}

}
