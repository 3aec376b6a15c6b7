package io.gossip.simulator;

import java.time.Duration;
import java.util.Map;

import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Node;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class SavedStateRestartTests {

	@Test
	void aRestartWithSavedStateContinuesAboveTheOldVersions() {
		SimulatedCluster world = Worlds.up(5);
		Node node = world.node(2);
		node.replaceMetadata(Map.of("k", "1"));
		node.replaceMetadata(Map.of("k", "2"));
		long incarnation = node.incarnationOf(node);
		Member before = node.engine().self();
		node.restartRemembering();
		assertThat(node.incarnationOf(node)).isEqualTo(incarnation + 1);
		assertThat(node.engine().self().contentVersion()).isEqualTo(before.contentVersion() + 1);
		assertThat(node.engine().self().startId()).isNotEqualTo(before.startId());
		assertThat(node.engine().self().metadata()).as("metadata comes from the settings, not from the saved state")
			.isEmpty();
	}

	@Test
	void theOthersAcceptTheSavedIncarnationWithoutARefutation() {
		SimulatedCluster world = Worlds.up(5);
		Node node = world.node(2);
		long incarnation = node.incarnationOf(node);
		node.restartRemembering();
		world.run(Duration.ofSeconds(10));
		world.validate();
		assertThat(world.node(0).incarnationOf(node)).isEqualTo(incarnation + 1);
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isZero();
		assertThat(world.node(0).events(MemberEvent.Updated.class)).anyMatch(MemberEvent.Updated::isRestart);
	}

}
