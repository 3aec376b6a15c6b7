package io.gossip.simulator;

import java.time.Duration;
import java.util.Map;

import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.simulator.internal.world.Node;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Only a share of the updates is sent to other zones, but every update arrives there. */
class CrossZoneTrafficTests {

	private static final int UPDATES = Sweep.Cases.size(8, 20);

	@Test
	void aSmallerCrossZoneShareSendsFewerBytesToOtherZones() {
		double all = shareOfNewsThatCrosses(100);
		assertThat(all).as("two of three zones are other zones").isBetween(0.55, 0.75);
		assertThat(shareOfNewsThatCrosses(40)).isBetween(0.2, 0.35);
		assertThat(shareOfNewsThatCrosses(15)).isBetween(0.05, 0.17);
	}

	@Test
	void aSmallCrossZoneShareDoesNotDelayUpdates() {
		assertThat(slowestMillis(world(60, 10))).isLessThan(1500);
	}

	@Test
	void updatesOfASmallZoneAreNotDelayedByATinyShare() {
		SimulatedCluster world = world(9, 1);
		assertThat(slowestMillis(world)).isLessThan(1500);
	}

	@Test
	void updatesLeaveAZoneWhoseOtherMembersHaveFailedOrLeft() {
		SimulatedCluster world = world(60, 5);
		Node origin = world.node(0);
		// Every second member of the zone vanishes, and no other node has noticed it yet.
		for (int i = 3; i < 60; i += 6) {
			world.node(i).vanish();
		}
		assertThat(reachesOtherZones(world, origin)).isTrue();
		// All other members of the zone leave, so the origin itself must inform the other
		// zones.
		for (int i = 6; i < 60; i += 6) {
			world.node(i).leave();
		}
		world.run(Duration.ofSeconds(30));
		assertThat(reachesOtherZones(world, origin)).isTrue();
	}

	@Test
	void updatesReachEachOfManyZones() {
		GossipConfig config = GossipConfig.builder().set(AdvancedSettings.CROSS_ZONE_SHARE, 0.05).build();
		SimulatedCluster world = Worlds.up(SimulatedCluster.builder().nodes(80).zones(16).config(config));
		assertThat(slowestMillis(world)).isLessThan(1500);
	}

	private static boolean reachesOtherZones(SimulatedCluster world, Node origin) {
		origin.replaceMetadata(Map.of("key", "value " + world.now()));
		long version = origin.engine().self().contentVersion();
		return world.runUntil(
				(all) -> Worlds.allOthers(all, origin,
						(node) -> node.zoneIndex() == origin.zoneIndex() || version == versionOf(node, origin)),
				Duration.ofSeconds(1));
	}

	private static SimulatedCluster world(int nodes, int percent) {
		GossipConfig config = GossipConfig.builder().set(AdvancedSettings.CROSS_ZONE_SHARE, percent / 100.0).build();
		return Worlds.up(SimulatedCluster.builder()
			.nodes(nodes)
			.zones(3)
			.config(config)
			.betweenZones(LinkSettings.ofLatency(Duration.ofMillis(20))));
	}

	private static double shareOfNewsThatCrosses(int percent) {
		SimulatedCluster world = world(60, percent);
		world.statistics().reset();
		for (int i = 0; i < UPDATES; i++) {
			world.node(i).replaceMetadata(Map.of("key", "value " + i));
			world.run(Duration.ofSeconds(3));
		}
		double sent = 0;
		for (Node node : world.nodes()) {
			sent += world.statistics().bytesSent(node.index(), TrafficClass.RUMOR);
		}
		return world.statistics().bytesBetweenZones(TrafficClass.RUMOR) / sent;
	}

	private static long slowestMillis(SimulatedCluster world) {
		long slowest = 0;
		for (int i = 0; i < UPDATES; i++) {
			Node origin = world.node(i % world.nodes().size());
			Duration start = world.now();
			origin.replaceMetadata(Map.of("key", "value " + i));
			long version = origin.engine().self().contentVersion();
			assertThat(
					world.runUntil((all) -> Worlds.allOthers(all, origin, (node) -> version == versionOf(node, origin)),
							Duration.ofSeconds(30)))
				.isTrue();
			slowest = Math.max(slowest, world.now().minus(start).toMillis());
			world.run(Duration.ofSeconds(3));
		}
		return slowest;
	}

	private static long versionOf(Node node, Node subject) {
		return node.view().find(subject.id()).orElseThrow().member().contentVersion();
	}

}
