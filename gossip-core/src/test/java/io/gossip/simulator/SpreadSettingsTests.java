package io.gossip.simulator;

import java.time.Duration;
import java.util.Map;
import java.util.function.UnaryOperator;

import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Node;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The observable effect of each setting of dissemination and anti-entropy. */
class SpreadSettingsTests {

	private static final int NODES = 30;

	private static final Duration NEVER = Duration.ofHours(20);

	@Test
	void aShorterGossipIntervalSpreadsUpdatesFaster() {
		UnaryOperator<GossipConfig.Builder> ticks = (old) -> old.set(AdvancedSettings.EAGER_FANOUT, 0);
		assertThat(spreadMillis((old) -> ticks.apply(old).set(AdvancedSettings.GOSSIP_INTERVAL, Duration.ofMillis(50))))
			.isLessThan(spreadMillis(ticks) / 2);
	}

	@Test
	void aLargerGossipFanoutSpreadsUpdatesFaster() {
		UnaryOperator<GossipConfig.Builder> ticks = (old) -> old.set(AdvancedSettings.EAGER_FANOUT, 0)
			.set(AdvancedSettings.MAX_SENDS, 16);
		assertThat(spreadMillis((old) -> ticks.apply(old).set(AdvancedSettings.GOSSIP_FANOUT, 6)))
			.isLessThan(spreadMillis((old) -> ticks.apply(old).set(AdvancedSettings.GOSSIP_FANOUT, 1)) * 3 / 4);
	}

	@Test
	void anEagerFanoutSpreadsUpdatesAtOnce() {
		assertThat(spreadMillis(UnaryOperator.identity())).isLessThan(60);
		assertThat(spreadMillis((old) -> old.set(AdvancedSettings.EAGER_FANOUT, 0))).isGreaterThan(200);
	}

	@Test
	void anEagerDelaySendsUpdatesLaterInFewerPackets() {
		UnaryOperator<GossipConfig.Builder> patient = (old) -> old.set(AdvancedSettings.EAGER_DELAY,
				Duration.ofMillis(100));
		assertThat(spreadMillis(patient)).isGreaterThan(100);
		assertThat(packetsOfManyUpdates(patient))
			.isLessThan(packetsOfManyUpdates((old) -> old.set(AdvancedSettings.EAGER_DELAY, Duration.ZERO)) / 2);
	}

	@Test
	void fewerSendsMeanFewerCopies() {
		assertThat(copies((old) -> old.set(AdvancedSettings.MAX_SENDS, 2))).isLessThan(2.5);
		assertThat(copies(UnaryOperator.identity())).isBetween(4.0, 8.0);
	}

	@Test
	void aShorterSyncIntervalRepairsMissedUpdatesSooner() {
		// Only the periodic sync tells a node here that it has missed an update.
		long often = repairMillis((old) -> old.set(AdvancedSettings.DIVERGENCE_DELAY, NEVER)
			.set(AdvancedSettings.ANTI_ENTROPY_INTERVAL, Duration.ofSeconds(2)));
		long seldom = repairMillis((old) -> old.set(AdvancedSettings.DIVERGENCE_DELAY, NEVER)
			.set(AdvancedSettings.ANTI_ENTROPY_INTERVAL, Duration.ofSeconds(90)));
		assertThat(often).isLessThan(seldom / 2);
	}

	@Test
	void aShorterDivergenceDelayRepairsMissedUpdatesSooner() {
		long soon = repairMillis((old) -> old.set(AdvancedSettings.ANTI_ENTROPY_INTERVAL, Duration.ZERO)
			.set(AdvancedSettings.DIVERGENCE_DELAY, Duration.ofMillis(500)));
		long late = repairMillis((old) -> old.set(AdvancedSettings.ANTI_ENTROPY_INTERVAL, Duration.ZERO)
			.set(AdvancedSettings.DIVERGENCE_DELAY, Duration.ofSeconds(30)));
		assertThat(soon).isLessThan(late - 10_000);
	}

	private static SimulatedCluster world(UnaryOperator<GossipConfig.Builder> change) {
		return Worlds.up(NODES, change.apply(GossipConfig.builder()).build());
	}

	/**
	 * Returns the mean time from an update of a node until two thirds of the nodes know
	 * it. Each node makes one update.
	 */
	private static long spreadMillis(UnaryOperator<GossipConfig.Builder> change) {
		SimulatedCluster world = world(change);
		long millis = 0;
		for (Node origin : world.nodes()) {
			Duration start = world.now();
			origin.replaceMetadata(Map.of("key", "value"));
			assertThat(world.runUntil((all) -> knowing(all, origin) >= NODES * 2 / 3, Duration.ofMinutes(1))).isTrue();
			millis += world.now().minus(start).toMillis();
			world.run(Duration.ofSeconds(3));
		}
		return millis / NODES;
	}

	private static long knowing(SimulatedCluster world, Node origin) {
		return world.nodes()
			.stream()
			.filter((node) -> node.view().find(origin.id()).orElseThrow().member().metadata().containsKey("key"))
			.count();
	}

	private static long packetsOfManyUpdates(UnaryOperator<GossipConfig.Builder> change) {
		SimulatedCluster world = world(change);
		world.statistics().reset();
		for (int i = 0; i < 20; i++) {
			world.node(i).replaceMetadata(Map.of("key", "value"));
			world.run(Duration.ofMillis(5));
		}
		world.run(Duration.ofSeconds(5));
		return world.statistics().messagesSent(25, TrafficClass.RUMOR);
	}

	private static double copies(UnaryOperator<GossipConfig.Builder> change) {
		SimulatedCluster world = world(change);
		world.statistics().reset();
		for (int i = 0; i < 10; i++) {
			world.node(i).replaceMetadata(Map.of("key", "value"));
			world.run(Duration.ofSeconds(5));
		}
		return world.statistics().copiesPerRumor();
	}

	/**
	 * Returns the time from an update until all nodes know it. Each node sends the update
	 * only once, so some nodes miss it and need a sync.
	 */
	private static long repairMillis(UnaryOperator<GossipConfig.Builder> change) {
		SimulatedCluster world = Worlds.up(NODES,
				change.apply(GossipConfig.builder())
					.set(AdvancedSettings.EAGER_FANOUT, 0)
					.set(AdvancedSettings.MAX_SENDS, 1)
					.build());
		// For a minute after a join, nodes sync sooner when hashes differ.
		world.run(Duration.ofSeconds(70));
		Duration start = world.now();
		world.node(5).replaceMetadata(Map.of("key", "value"));
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofMinutes(10))).isTrue();
		return world.now().minus(start).toMillis();
	}

}
