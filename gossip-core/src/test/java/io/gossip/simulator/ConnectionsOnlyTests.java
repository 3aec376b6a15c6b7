package io.gossip.simulator;

import java.time.Duration;

import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.Cut;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.simulator.internal.world.Node;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Clusters that send all packets over connections, as they do with certificates. The
 * simulator leaves out TLS itself.
 */
class ConnectionsOnlyTests {

	private static SimulatedCluster world(boolean hasCertificates, double loss, long seed) {
		SimulatedCluster world = Worlds.up(SimulatedCluster.builder()
			.nodes(24)
			.seed(seed)
			.withinZone(LinkSettings.ofLatency(Duration.ofMillis(1)).withLoss(loss))
			.config(GossipConfig.builder()
				.set(Settings.NODE_NAME, "any")
				.sslContext(hasCertificates ? () -> null : null)
				.build()));
		world.blockUdp((from, to) -> true);
		world.run(Duration.ofSeconds(60));
		return world;
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aKilledProcessIsKnownWithinASecond(boolean hasCertificates) {
		SimulatedCluster world = world(hasCertificates, 0, 1);
		for (Node subject : world.nodes().subList(5, 10)) {
			subject.crash();
			assertThat(world.runUntil(
					(all) -> Worlds.allOthers(all, subject, (node) -> node.stateOf(subject) == MemberState.FAILED),
					Duration.ofSeconds(1)))
				.isTrue();
			world.run(Duration.ofSeconds(10));
		}
		assertThat(world.world().network().datagramsLost() == 0).isEqualTo(hasCertificates);
	}

	@Test
	void neitherPacketLossNorToleratedPausesMakeAMemberFail() {
		SimulatedCluster world = world(true, 0.05, 1);
		for (Node node : world.nodes()) {
			node.pause(Duration.ofMillis(1900));
			world.run(Duration.ofSeconds(10));
		}
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isZero();
	}

	@Test
	void aPartitionHeals() {
		SimulatedCluster world = world(true, 0, 1);
		Cut cut = world.partitionPairs((from, to) -> from.index() % 2 != to.index() % 2);
		world.run(Duration.ofMinutes(3));
		assertThat(world.nodes()).allMatch((node) -> node.view().size() == 12);
		cut.heal();
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofSeconds(15))).isTrue();
	}

}
