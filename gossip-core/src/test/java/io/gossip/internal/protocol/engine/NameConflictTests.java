package io.gossip.internal.protocol.engine;

import java.util.List;

import io.gossip.ClusterEvent;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.NodeEvent;
import io.gossip.NodePhase;
import io.gossip.internal.counters.Counter;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.Finding;
import io.gossip.internal.protocol.UnreachableReason;
import io.gossip.internal.protocol.wire.VersionRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Two processes with the same node name. */
class NameConflictTests {

	private final EngineHarness harness = new EngineHarness(91);

	@ParameterizedTest
	@ValueSource(ints = { Integer.MIN_VALUE, -1, 0, 1, Integer.MAX_VALUE })
	void aJoinerWhoseNameIsTakenByALiveMemberIsInConflict(int startId) {
		List<Node> nodes = this.harness.cluster(4, (config) -> config);
		this.harness.run(2 * EngineHarness.SECOND);
		Node holder = nodes.get(3);
		Node rival = this.harness.node("n3", this.harness.nextAddress(), startId, (config) -> config);
		rival.join(nodes.get(0));
		assertThat(this.harness.runUntil(() -> rival.engine.phase() == NodePhase.CONFLICT, 10 * EngineHarness.SECOND))
			.isTrue();
		assertThat(rival.count(Counter.IDENTITY_CONFLICTS)).isOne();
		assertThat(rival.engine.nextDeadline()).isEqualTo(GossipEngine.NO_DEADLINE);
		assertThat(holder.drops(DropReason.IDENTITY_CONFLICT)).isPositive();
		this.harness.run(10 * EngineHarness.SECOND);
		assertThat(EngineHarness.agree(nodes, 4)).isTrue();
		for (Node node : nodes) {
			assertThat(node.memberOf(holder.id()).address()).isEqualTo(holder.address);
			assertThat(node.stateOf(holder.id())).isEqualTo(MemberState.ALIVE);
			assertThat(node.events).noneMatch((event) -> event instanceof MemberEvent.Failed);
		}
		assertThat(rival.sent().get(rival.sent().size() - 1).sentNanos()).as("a node in conflict sends nothing")
			.isLessThan(this.harness.now - 5 * EngineHarness.SECOND);
	}

	@Test
	void aNewerBuildDoesNotTakeTheNameOfAMemberThatItReachesOnlyOverTcp() {
		List<Node> nodes = this.harness.cluster(3, (config) -> config);
		this.harness.run(2 * EngineHarness.SECOND);
		this.harness.versions = new VersionRange(VersionRange.CURRENT.lowest(), VersionRange.CURRENT.highest() + 1);
		Node rival = this.harness.node("n2");
		this.harness.delivers = (packet) -> packet.isFrame() || !packet.from().equals(rival.address);
		rival.join(nodes.get(0));
		this.harness.run(10 * EngineHarness.SECOND);
		assertThat(rival.engine.phase()).isEqualTo(NodePhase.CONFLICT);
	}

	@Test
	void twoMembersWithTheSameNameReportTheConflictOncePerMinute() {
		List<Node> nodes = this.harness.cluster(3, (config) -> config);
		Node other = this.harness.node("m0");
		Node rival = this.harness.node("n2");
		other.join();
		rival.join(other);
		assertThat(this.harness.runUntil(() -> other.engine.view().size() == 2, 10 * EngineHarness.SECOND)).isTrue();
		this.harness.run(2 * EngineHarness.SECOND);
		Node holder = nodes.get(2);
		assertThat(rival.engine.phase()).isEqualTo(NodePhase.JOINED);
		assertThat(holder.findings).noneMatch(Finding.NameTaken.class::isInstance);
		other.join(nodes.get(0));
		long minutes = 5;
		this.harness.run(minutes * 60 * EngineHarness.SECOND);
		for (Node node : List.of(holder, rival)) {
			Node twin = (node == holder) ? rival : holder;
			assertThat(node.engine.phase()).isEqualTo(NodePhase.JOINED);
			List<ClusterEvent> told = node.events.stream()
				.filter((event) -> event instanceof NodeEvent.NameConflict)
				.toList();
			assertThat(told).hasSizeBetween((int) minutes - 1, (int) minutes)
				.containsOnly(new NodeEvent.NameConflict(twin.address));
			assertThat(node.findings).contains(new Finding.NameTaken(twin.address));
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 1000 })
	void aResumedJoinerIsInConflictWithALiveMemberOfTheSameName(int kept) {
		for (int seed = 0; seed < 20; seed++) {
			EngineHarness world = new EngineHarness(seed);
			List<Node> nodes = world.cluster(4, (config) -> config);
			world.run(2 * EngineHarness.SECOND);
			Node holder = nodes.get(3);
			Node rival = world.node("n3");
			rival.engine.resumeFrom(kept, kept);
			rival.join(nodes.get(0));
			assertThat(world.runUntil(() -> rival.engine.phase() != NodePhase.JOINING, 10 * EngineHarness.SECOND))
				.isTrue();
			assertThat(rival.engine.phase()).as("seed %d", seed).isEqualTo(NodePhase.CONFLICT);
			assertThat(rival.count(Counter.IDENTITY_CONFLICTS)).isOne();
			world.run(10 * EngineHarness.SECOND);
			assertThat(EngineHarness.agree(nodes, 4)).isTrue();
			for (Node node : nodes) {
				assertThat(node.memberOf(holder.id()).address()).isEqualTo(holder.address);
				assertThat(node.stateOf(holder.id())).isEqualTo(MemberState.ALIVE);
				assertThat(node.events).as("no node has replaced the live member meanwhile")
					.allMatch((event) -> event instanceof MemberEvent.Joined);
			}
		}
	}

	@Test
	void aJoinerTakesOverAtOnceIfItsOldHostRefusesConnections() {
		List<Node> nodes = this.harness.cluster(4, (config) -> config);
		Node before = nodes.get(3);
		this.harness.crash(before);
		Node after = this.harness.node("n3");
		after.join(nodes.get(0));
		this.harness.run(4 * this.harness.latency);
		assertThat(after.engine.joinAttempts()).as("the seed has answered").isOne();
		after.engine.onUnreachable(this.harness.now, nodes.get(1).address, UnreachableReason.REFUSED);
		assertThat(after.engine.phase()).as("another host refuses").isEqualTo(NodePhase.JOINING);
		after.engine.onUnreachable(this.harness.now, before.address, UnreachableReason.TIMEOUT);
		assertThat(after.engine.phase()).as("a timeout is not a refusal").isEqualTo(NodePhase.JOINING);
		after.engine.onUnreachable(this.harness.now, before.address, UnreachableReason.REFUSED);
		assertThat(after.engine.phase()).isEqualTo(NodePhase.JOINED);
		this.harness.run(10 * this.harness.latency);
		assertThat(nodes.get(0).memberOf(after.id()).address()).isEqualTo(after.address);
	}

	@Test
	void aBusySeedTellsAJoinerAboutItsRival() {
		List<Node> nodes = this.harness.cluster(3, (config) -> config);
		Node holder = nodes.get(2);
		TestPeer busy = this.harness.peer("busy");
		Node rival = this.harness.node("n2");
		rival.engine.resumeFrom(9, 9);
		rival.join(List.of(busy.address));
		this.harness.run(2 * this.harness.latency);
		int sequence = Integer.parseInt(busy.hear("join").get(0).split(" ", -1)[1]);
		busy.tellByConnection(rival, (packet) -> {
			packet.markSecondHand();
			packet.busy(sequence);
			packet.record(holder.engine.self(), MemberState.ALIVE, 1, 0, 0);
		});
		assertThat(this.harness.runUntil(() -> rival.engine.phase() == NodePhase.CONFLICT, EngineHarness.SECOND))
			.isTrue();
	}

	@Test
	void aNodeThatResumesAtANewAddressReplacesItsCrashedInstance() {
		List<Node> nodes = this.harness.cluster(4, (config) -> config);
		Node gone = nodes.get(3);
		this.harness.crash(gone);
		Node resumed = this.harness.node("n3");
		resumed.engine.resumeFrom(5, 5);
		resumed.join(nodes.get(0));
		List<Node> alive = List.of(nodes.get(0), nodes.get(1), nodes.get(2), resumed);
		assertThat(this.harness.runUntil(
				() -> EngineHarness.agree(alive, 4)
						&& nodes.get(1).memberOf(resumed.id()).address().equals(resumed.address),
				5 * EngineHarness.SECOND))
			.isTrue();
		assertThat(resumed.engine.phase()).isEqualTo(NodePhase.JOINED);
		assertThat(resumed.count(Counter.IDENTITY_CONFLICTS)).isZero();
	}

	@Test
	void aJoinerWithTheNameOfItsSeedIsInConflict() {
		Node seed = this.harness.node("same");
		seed.join();
		Node rival = this.harness.node("same", this.harness.nextAddress(), 5, (config) -> config);
		rival.join(seed);
		assertThat(this.harness.runUntil(() -> rival.engine.phase() == NodePhase.CONFLICT, 10 * EngineHarness.SECOND))
			.isTrue();
		assertThat(seed.engine.phase()).isEqualTo(NodePhase.JOINED);
		assertThat(seed.memberOf(seed.id()).address()).isEqualTo(seed.address);
	}

}
