package io.gossip.boot.discovery;

import java.time.Duration;
import java.util.stream.IntStream;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.simulator.Simulation;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests which view discovery uses while this node is cut off. */
class LastKnownViewTests {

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
		Simulation world = Simulation.builder().nodes(5).build();
		LastKnownView known = LastKnownView.of(world.node(0).gossipNode());
		world.startAll();
		world.run(Duration.ofSeconds(5));
		world.isolate(world.node(0));
		world.run(Duration.ofMinutes(2));
		assertThat(world.node(0).cluster().view().size()).isOne();
		assertThat(known.get().size()).isEqualTo(5);
	}

	private static ClusterView viewOf(int members) {
		return ClusterView.of(IntStream.range(0, members)
			.mapToObj((i) -> new MemberStatus(Member.of("node-" + i, "10.0.0.1:" + (7000 + i)), MemberState.ALIVE, 1))
			.toArray(MemberStatus[]::new));
	}

}
