package io.gossip.simulator;

import java.time.Duration;

import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Node;
import org.junit.jupiter.api.Test;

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

}
