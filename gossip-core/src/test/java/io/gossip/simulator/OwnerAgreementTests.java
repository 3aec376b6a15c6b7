package io.gossip.simulator;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

import io.gossip.NodeId;
import io.gossip.internal.feature.ownership.KeyOwner;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Node;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class OwnerAgreementTests {

	@Test
	void allNodesWithTheSameViewNameTheSameOwnerWhileMembersComeAndGo() {
		SimulatedCluster world = SimulatedCluster.builder().nodes(20).seed(3).build();
		world.startConverged();
		Map<Long, NodeId> owners = new HashMap<>();
		int comparisons = 0;
		for (int second = 0; second < 120; second++) {
			Node node = world.node(second % 20);
			if (second % 7 == 0) {
				node.vanish();
				world.after(Duration.ofSeconds(20), node::start);
			}
			world.run(Duration.ofSeconds(1));
			for (Node each : world.nodes()) {
				if (each.isRunning()) {
					NodeId owner = KeyOwner.among(each.view().members(), "report").orElseThrow().id();
					NodeId known = owners.putIfAbsent(each.view().hash(), owner);
					assertThat(owner).isEqualTo((known != null) ? known : owner);
					comparisons += (known != null) ? 1 : 0;
				}
			}
		}
		assertThat(owners.size()).isGreaterThan(20);
		assertThat(comparisons).isGreaterThan(1000);
	}

}
