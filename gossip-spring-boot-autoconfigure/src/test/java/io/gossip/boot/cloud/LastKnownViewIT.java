package io.gossip.boot.cloud;

import java.util.stream.IntStream;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.boot.autoconfigure.TestNode;
import org.junit.jupiter.api.Test;

import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests which view discovery uses while this node is cut off. */
class LastKnownViewIT {

	private ClusterView current = viewOf(1);

	private boolean isIsolated;

	/** What happens just before the current view is read. */
	private Runnable duringLookup = () -> {
	};

	private final LastKnownView view = new LastKnownView(() -> {
		this.duringLookup.run();
		return this.current;
	}, () -> this.isIsolated);

	@Test
	void aNodeThatIsCutOffKeepsItsLastView() {
		ClusterView before = viewOf(4);
		this.current = before;
		assertThat(this.view.get()).isSameAs(before);
		this.current = viewOf(1);
		this.isIsolated = true;
		assertThat(this.view.get()).isSameAs(before);
		this.isIsolated = false;
		assertThat(this.view.get()).isSameAs(this.current);
	}

	@Test
	void aNodeThatIsCutOffDuringALookupKeepsItsLastView() {
		ClusterView before = viewOf(4);
		this.current = before;
		this.view.get();
		this.duringLookup = () -> {
			this.current = viewOf(1);
			this.isIsolated = true;
		};
		assertThat(this.view.get()).isSameAs(before);
	}

	@Test
	void aNodeWhoseFewPeersHaveFailedForgetsThem() {
		this.current = viewOf(2);
		this.view.get();
		this.current = viewOf(1);
		this.isIsolated = true;
		assertThat(this.view.get()).isSameAs(this.current);
	}

	@Test
	void theLastViewIsKnownWithoutALookup() {
		try (ConfigurableApplicationContext one = TestNode.run(Object.class, "--gossip.node.name=one")) {
			LastKnownView known = LastKnownView.of(TestNode.cluster(one));
			try (ConfigurableApplicationContext two = TestNode.run(Object.class, "--gossip.node.name=two",
					TestNode.seed(one))) {
				TestNode.awaitAlive(two, 2);
				TestNode.await("the last view", () -> known.last() != null && known.last().size() == 2);
			}
		}
	}

	private static ClusterView viewOf(int members) {
		return ClusterView.of(IntStream.range(0, members)
			.mapToObj((i) -> new MemberStatus(Member.of("node-" + i, "10.0.0.1:" + (7000 + i)), MemberState.ALIVE, 1))
			.toArray(MemberStatus[]::new));
	}

}
