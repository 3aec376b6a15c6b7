package io.gossip.simulator.internal.statistics;

import java.time.Duration;
import java.util.BitSet;

import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.config.Settings;
import io.gossip.simulator.Worlds;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Node;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class FalsePositivesTests {

	private final SimulatedCluster world = Worlds.up(5);

	private final FalsePositives mistakes = this.world.statistics().falsePositives();

	@Test
	void aFalseFailureCountsOncePerIncarnation() {
		declareDead(1, 2, 7, 1);
		declareDead(3, 2, 7, 1);
		assertThat(this.mistakes.deaths()).isOne();
		assertThat(this.mistakes.deathsByHealthy()).isOne();
		declareDead(1, 2, 8, 1);
		assertThat(this.mistakes.deaths()).isEqualTo(2);
	}

	@Test
	void falseFailuresByHealthyAccusersAreCountedSeparately() {
		this.world.node(1).slow(Duration.ofMillis(5));
		declareDead(3, 2, 7, 1);
		assertThat(this.mistakes.deaths()).isOne();
		assertThat(this.mistakes.deathsByHealthy()).isZero();
		declareDead(3, 2, 7, 4);
		assertThat(this.mistakes.deaths()).isOne();
		assertThat(this.mistakes.deathsByHealthy()).isOne();
	}

	@Test
	void theFailureOfACrashedOrIsolatedMemberIsNoFalsePositive() {
		this.world.node(2).crash();
		declareDead(1, 2, 7, 1);
		this.world.isolate(this.world.node(3));
		declareDead(1, 3, 7, 1);
		assertThat(this.mistakes.deaths()).isZero();
	}

	@Test
	void aToleratedPauseJustifiesASuspicionButNotAFailure() {
		Node node = this.world.node(2);
		node.pause(this.world.config().get(Settings.TOLERATED_PAUSE));
		suspect(1, 2, 7);
		assertThat(this.mistakes.suspicions()).isZero();
		declareDead(1, 2, 7, 1);
		assertThat(this.mistakes.deaths()).isOne();
		this.world.run(Duration.ofSeconds(5));
		declareDead(1, 2, 8, 1);
		assertThat(this.mistakes.deaths()).isEqualTo(2);
	}

	@Test
	void aPauseThatIsTooLongJustifiesAFailureForAWhile() {
		Node node = this.world.node(2);
		node.pause(this.world.config().get(Settings.TOLERATED_PAUSE).plusMillis(10));
		this.world.run(Duration.ofSeconds(5));
		assertThat(node.isResponsive()).isTrue();
		declareDead(1, 2, 70, 1);
		assertThat(this.mistakes.deaths()).isZero();
		this.world.run(Duration.ofSeconds(20));
		declareDead(1, 2, 71, 1);
		assertThat(this.mistakes.deaths()).isOne();
	}

	@Test
	void ifBlockedNodesAreGivenOnlyTheyCountAsUnhealthy() {
		BitSet blocked = new BitSet();
		blocked.set(4);
		this.mistakes.blocked(blocked);
		declareDead(1, 4, 7, 1);
		assertThat(this.mistakes.deaths()).isZero();
		declareDead(1, 2, 7, 4);
		assertThat(this.mistakes.deaths()).isOne();
		assertThat(this.mistakes.deathsByHealthy()).isZero();
	}

	private void declareDead(int observer, int subject, long incarnation, int accuser) {
		MemberEvent event = new MemberEvent.Failed(member(subject), incarnation, false, this.world.node(accuser).id(),
				1, Duration.ZERO);
		this.mistakes.onFailed(this.world.node(observer), this.world.node(subject), event, this.world.node(accuser));
	}

	private void suspect(int observer, int subject, long incarnation) {
		MemberEvent event = new MemberEvent.Suspected(member(subject), incarnation, this.world.node(observer).id());
		this.mistakes.onSuspected(this.world.node(observer), this.world.node(subject), event);
	}

	private Member member(int index) {
		return this.world.node(0).view().find(this.world.node(index).id()).orElseThrow().member();
	}

}
