package io.gossip.internal.feature.jobs;

import io.gossip.ClusterJobs;
import io.gossip.node.GossipNode;
import io.gossip.testing.Eventually;
import io.gossip.testing.Sweep;
import io.gossip.testing.TestNodes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** On real threads, a run can be permitted between any two steps of a confirmation. */
class BusyJobIT {

	@AutoClose
	private final TestNodes nodes = new TestNodes();

	@Test
	void theNextRunDoesNotRevokeTheConfirmationOfAResumption() throws Exception {
		GossipNode node = this.nodes.started(TestNodes.patient("shop", "n"));
		assertThat(node.awaitJoined(Eventually.LIMIT)).isTrue();
		ClusterJobs jobs = node.cluster().jobs();
		jobs.schedule("job", (time) -> time.plusMillis(1), (time) -> {
		});
		for (int i = 0; i < Sweep.Cases.size(200, 1000); i++) {
			ClusterJobs.PauseResult result = jobs.resume("job");
			assertThat(result.isConfirmed()).as("attempt %d: %s", i, result.problem()).isTrue();
		}
	}

}
