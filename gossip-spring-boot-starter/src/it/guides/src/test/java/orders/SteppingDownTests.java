package orders;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.gossip.Subscription;
import io.gossip.config.InstanceStatus;
import io.gossip.node.GossipNode;
import io.gossip.simulator.Simulation;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the sharding guide's example of a leader that steps down. The build puts the block
 * in place of the {@code // docs:} comment that has its words.
 */
class SteppingDownTests {

	private final Simulation world = Simulation.builder().nodes(3).seed(7).build();

	private final List<Candidate> candidates = new ArrayList<>();

	private Candidate first;

	@BeforeEach
	void electALeader() {
		this.world.nodes().forEach((node) -> this.candidates.add(new Candidate(node.gossipNode())));
		this.world.startConverged();
		assertThat(awaitLeaders()).hasSize(1);
		this.first = awaitLeaders().getFirst();
	}

	@Test
	void anotherInstanceLeadsUntilTheLeaderReturnsToService() {
		this.first.stepDown();
		assertThat(awaitLeaders()).hasSize(1).doesNotContain(this.first);
		this.first.returnToService();
		assertThat(awaitLeaders()).containsExactly(this.first);
	}

	@Test
	void closingTheWatchDoesNotPassTheKeyOn() {
		this.first.watch.close();
		assertThat(awaitLeaders()).isSubsetOf(List.of(this.first));
		assertThat(this.first.node.cluster().ownership().owns("importer")).isTrue();
	}

	private List<Candidate> awaitLeaders() {
		this.world.run(Duration.ofSeconds(20));
		return this.candidates.stream().filter((candidate) -> candidate.isLeading).toList();
	}

	private static final class Candidate {

		private final GossipNode node;

		private final Subscription watch;

		private boolean isLeading;

		Candidate(GossipNode node) {
			this.node = node;
			this.watch = node.cluster().ownership().watch("importer", (change) -> this.isLeading = change.isLocal());
		}

		// docs: void stepDown()

	}

}
