package io.gossip.simulator;

import java.time.Duration;

import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.simulator.internal.world.Node;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One accuser alone cannot make the others declare a member failed. A member that fails
 * again and again is given more time.
 */
class SingleAccuserTests {

	@Test
	void aSingleAccuserCannotMakeOthersDeclareAMemberFailed() {
		SimulatedCluster world = Worlds.up(6);
		Node accuser = world.node(1);
		// The accuser receives almost nothing, but the others receive its packets. All
		// members that it accuses are healthy.
		world.linkTo(accuser, LinkSettings.ofLatency(Duration.ofMillis(1)).withLoss(0.999));
		world.run(Duration.ofMinutes(5));
		for (Node subject : world.nodes()) {
			long byOthers = world.nodes()
				.stream()
				.filter((node) -> node != accuser && subject != accuser)
				.flatMap((node) -> node.events(MemberEvent.Failed.class).stream())
				.filter((failed) -> failed.member().id().equals(subject.id()))
				.count();
			assertThat(byOthers).as("failures of %s declared by others", subject).isZero();
		}
	}

	@Test
	void aSmallClusterDeclaresAFailedMemberInTime() {
		for (int nodes = 4; nodes < 9; nodes++) {
			SimulatedCluster world = Worlds.up(nodes);
			Node victim = world.node(nodes - 1);
			victim.vanish();
			assertThat(world.runUntil(
					(all) -> Worlds.allOthers(all, victim, (node) -> node.stateOf(victim) == MemberState.FAILED),
					Duration.ofSeconds(15)))
				.as("failure known to all of %d nodes", nodes)
				.isTrue();
		}
	}

	@Test
	void theLastRunningNodeDeclaresAllOthersFailed() {
		SimulatedCluster world = Worlds.up(6);
		world.nodes().stream().skip(1).forEach(Node::vanish);
		world.run(Duration.ofMinutes(2));
		assertThat(world.node(0).view().count(MemberState.FAILED)).isEqualTo(5);
	}

	@Test
	void aMemberThatPausesAgainAndAgainIsGivenMoreTime() {
		SimulatedCluster world = Worlds.up(20);
		Node flapping = world.node(7);
		long failedFirst = 0;
		long failedLater = 0;
		for (int i = 0; i < 12; i++) {
			long before = Worlds.count(world, MemberEvent.Failed.class, flapping);
			flapping.pause(Duration.ofSeconds(9));
			world.run(Duration.ofSeconds(25));
			long failed = Worlds.count(world, MemberEvent.Failed.class, flapping) - before;
			failedFirst += (i == 0) ? failed : 0;
			failedLater += (i >= 4) ? failed : 0;
		}
		assertThat(failedFirst).as("failures declared in the first pause").isEqualTo(19);
		assertThat(failedLater).as("failures declared in the last eight pauses").isLessThanOrEqualTo(2 * 19);
		flapping.vanish();
		world.run(Duration.ofMinutes(3));
		assertThat(Worlds.allOthers(world, flapping, (node) -> node.stateOf(flapping) == MemberState.FAILED)).isTrue();
	}

}
