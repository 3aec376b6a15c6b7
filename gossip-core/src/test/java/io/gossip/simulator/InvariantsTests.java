package io.gossip.simulator;

import java.time.Duration;

import io.gossip.MemberState;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Node;
import io.gossip.testing.PinnedSeeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class InvariantsTests {

	@Test
	void aForgottenMemberMayReturnAtALowerIncarnation() {
		Duration retention = Duration.ofMinutes(2);
		SimulatedCluster world = Worlds.up(5,
				GossipConfig.builder().set(AdvancedSettings.RETENTION, retention).build());
		Node node = world.node(4);
		node.restart();
		world.run(Duration.ofSeconds(10));
		long before = world.node(0).incarnationOf(node);
		node.crash();
		world.run(retention.multipliedBy(2));
		assertThat(world.node(0).stateOf(node)).as("the tombstone is dropped").isNull();
		node.start();
		world.run(Duration.ofSeconds(10));
		assertThat(world.node(0).incarnationOf(node)).isLessThan(before);
	}

	/** The process still finishes a slow step, and then has to keep up for a while. */
	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3 })
	void aNodeNeedNotRefuteUntilItHasRecoveredFromItsBacklog(long seed) {
		SimulatedCluster world = converged(5, seed);
		world.node(4).slow(Duration.ofSeconds(8));
		world.run(Duration.ofSeconds(34));
		world.node(4).slow(Duration.ZERO);
		world.run(Duration.ofMinutes(1));
		assertThat(world.isConverged()).isTrue();
	}

	@Test
	@PinnedSeeds("The observer must pause just before it learns of the restart")
	void packetsThatWaitedForAPausedObserverDoNotShortenASilence() {
		SimulatedCluster world = converged(5, 3440);
		world.node(1).restart();
		world.run(Duration.ofMillis(7));
		world.node(4).pause(Duration.ofMillis(11_001));
		world.run(Duration.ofMillis(1));
		world.node(1).pause();
		world.run(Duration.ofSeconds(12));
		assertThat(world.node(4).stateOf(world.node(1))).isEqualTo(MemberState.FAILED);
	}

	@Test
	@PinnedSeeds("The joiner must ask the slow seed first")
	void aLateAnswerToAJoinDoesNotShortenASilence() {
		SimulatedCluster world = converged(3, 4698);
		world.node(1).slow(Duration.ofMillis(1600));
		world.run(Duration.ofMillis(4));
		world.node(0).restart();
		world.run(Duration.ofMillis(4250));
		assertThat(world.node(0).stateOf(world.node(1))).isEqualTo(MemberState.FAILED);
	}

	private static SimulatedCluster converged(int nodes, long seed) {
		SimulatedCluster world = SimulatedCluster.builder().nodes(nodes).zones(2).seed(seed).build();
		world.startConverged();
		world.run(Duration.ofSeconds(10));
		return world;
	}

}
