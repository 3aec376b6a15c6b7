package io.gossip.internal.monitor;

import java.time.Duration;
import java.util.List;

import io.gossip.config.AdvancedSettings;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Node;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class MembersLimitTests {

	private final SimulatedCluster world = SimulatedCluster.builder()
		.nodes(4)
		.seedNodes(1)
		.configure((node, config) -> config.set(AdvancedSettings.MAX_MEMBERS, (node.index() == 1) ? 4 : 100))
		.build();

	private List<String> warningsAfter(int seconds) {
		this.world.run(Duration.ofSeconds(seconds));
		return this.world.node(1).gossipNode().diagnostics().status().warnings();
	}

	@Test
	void aNodeWarnsForAsLongAsItsFullTableKeepsALiveMemberOut() {
		this.world.nodes().forEach(Node::cluster);
		this.world.startAll();
		assertThat(warningsAfter(30)).as("with a table that is just full").isEmpty();
		Node ignored = this.world.addNode();
		ignored.start();
		for (int i = 0; i < 60; i++) {
			assertThat(warningsAfter(10)).singleElement().asString().contains("gossip.advanced.limits.max-members (4)");
		}
		ignored.leave();
		assertThat(warningsAfter(130)).isEmpty();
	}

}
