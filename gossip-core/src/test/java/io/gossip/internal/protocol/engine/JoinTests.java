package io.gossip.internal.protocol.engine;

import java.util.Arrays;
import java.util.List;

import io.gossip.Address;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.NodePhase;
import io.gossip.config.Settings;
import io.gossip.internal.counters.Counter;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.UnreachableReason;
import io.gossip.testing.Contents;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

class JoinTests {

	private final EngineHarness harness = new EngineHarness(91);

	@Test
	void twoNodesAgreeAfterOneHasJoinedThroughTheOther() {
		Node seed = this.harness.node("seed");
		Node joiner = this.harness.node("joiner");
		seed.join();
		joiner.join(seed);
		assertThat(joiner.engine.phase()).isEqualTo(NodePhase.JOINING);
		assertThat(this.harness.runUntil(() -> joiner.engine.phase() == NodePhase.JOINED, EngineHarness.SECOND))
			.isTrue();
		assertThat(seed.engine.viewHash()).isEqualTo(joiner.engine.viewHash()).isNotZero();
		assertThat(seed.engine.view().hash()).isEqualTo(seed.engine.viewHash());
		assertThat(seed.memberOf(joiner.id())).usingComparator(Contents.IDENTICAL).isEqualTo(joiner.engine.self());
		assertThat(joiner.memberOf(seed.id())).usingComparator(Contents.IDENTICAL).isEqualTo(seed.engine.self());
		assertThat(seed.events).singleElement().isInstanceOf(MemberEvent.Joined.class);
		assertThat(seed.allDrops() + joiner.allDrops()).isZero();
	}

	@Test
	void nodesThatAreEachOthersSeedsFormOneCluster() {
		List<Node> nodes = List.of(this.harness.node("a"), this.harness.node("b"), this.harness.node("c"));
		Node[] seeds = nodes.toArray(new Node[0]);
		for (Node node : nodes) {
			node.join(seeds);
			this.harness.run(300 * EngineHarness.MILLI);
		}
		assertThat(this.harness.runUntil(() -> EngineHarness.agree(nodes, 3), 10 * EngineHarness.SECOND)).isTrue();
		assertThat(
				this.harness.runUntil(() -> nodes.stream().allMatch((node) -> node.engine.phase() == NodePhase.JOINED),
						10 * EngineHarness.SECOND))
			.isTrue();
	}

	@Test
	void aNodeWhoseSeedIsDownKeepsRetryingWithAGrowingBackoff() {
		Address down = this.harness.nextAddress();
		Node node = this.harness.node("node");
		node.join(List.of(down));
		this.harness.run(600 * EngineHarness.SECOND);
		assertThat(node.engine.phase()).isEqualTo(NodePhase.JOINING);
		assertThat(node.count(Counter.JOIN_ATTEMPTS)).isBetween(15, 30);
		assertThat(node.engine.joinAttempts()).isBetween(node.count(Counter.JOIN_ATTEMPTS),
				node.count(Counter.JOIN_ATTEMPTS) + 1);
		assertThat(node.sent()).allMatch((packet) -> packet.isFrame() && packet.to().equals(down));
		List<EngineHarness.Packet> sent = node.sent();
		for (int i = 1; i < sent.size(); i++) {
			long interval = sent.get(i).sentNanos() - sent.get(i - 1).sentNanos();
			long planned = Math.min(500L << Math.min(i - 1, 20), 30_000) * EngineHarness.MILLI;
			long attempt = 3 * EngineHarness.SECOND;
			assertThat(interval - attempt).as("backoff %d", i).isBetween(planned * 3 / 4, planned);
		}
	}

	@Test
	void aNodeJoinsASeedThatStartsLater() {
		Node seed = this.harness.node("seed");
		Node node = this.harness.node("node");
		node.join(seed);
		this.harness.run(10 * EngineHarness.SECOND);
		assertThat(seed.drops(DropReason.NOT_READY)).isPositive();
		seed.join(node);
		assertThat(this.harness.runUntil(() -> EngineHarness.agree(List.of(seed, node), 2), 30 * EngineHarness.SECOND))
			.isTrue();
		assertThat(this.harness.runUntil(() -> node.engine.phase() == NodePhase.JOINED, 30 * EngineHarness.SECOND))
			.isTrue();
		assertThat(node.engine.joinAttempts()).isZero();
		assertThat(node.engine.isolated()).isFalse();
	}

	@Test
	void aNodeWithPeersCountsAsJoinedAlthoughItsSeedsAreGone() {
		Node node = this.harness.node("node");
		Node other = this.harness.node("other");
		node.join(List.of(this.harness.nextAddress()));
		other.join(node);
		assertThat(this.harness.runUntil(() -> node.engine.phase() == NodePhase.JOINED, 10 * EngineHarness.SECOND))
			.isTrue();
		assertThat(EngineHarness.agree(List.of(node, other), 2)).isTrue();
	}

	@Test
	void aSeedThatIsNotYetAMemberIsPingedAfterTheJoin() {
		List<Node> nodes = this.harness.cluster(4, (config) -> config);
		TestPeer stranger = this.harness.peer("stranger");
		Node node = this.harness.node("node");
		node.join(List.of(nodes.get(0).address, nodes.get(1).address, nodes.get(2).address, stranger.address));
		// The node may ask the stranger first, which does not answer.
		assertThat(this.harness.runUntil(() -> node.engine.phase() == NodePhase.JOINED, 10 * EngineHarness.SECOND))
			.isTrue();
		this.harness.run(EngineHarness.SECOND);
		assertThat(stranger.hear("ping")).isNotEmpty();
	}

	@Test
	void aNewListOfSeedsIsUsedForTheNextAttempt() {
		Address gone = this.harness.nextAddress();
		Node seed = this.harness.node("seed");
		seed.join();
		Node node = this.harness.node("node");
		node.join(List.of(gone));
		this.harness.run(3 * EngineHarness.SECOND);
		node.join(seed);
		assertThat(this.harness.runUntil(() -> EngineHarness.agree(List.of(seed, node), 2), 10 * EngineHarness.SECOND))
			.isTrue();
	}

	@Test
	void aNodeThatLostAllPeersAsksItsSeedsAgain() {
		List<Node> nodes = this.harness.cluster(2, (config) -> config);
		Node seed = nodes.get(0);
		Node node = nodes.get(1);
		this.harness.crash(seed);
		assertThat(this.harness.runUntil(() -> node.engine.isolated(), 60 * EngineHarness.SECOND)).isTrue();
		Node fresh = this.harness.node("n0", seed.address, 4711, (config) -> config);
		fresh.join();
		assertThat(this.harness.runUntil(() -> EngineHarness.agree(List.of(fresh, node), 2), 60 * EngineHarness.SECOND))
			.isTrue();
	}

	@Test
	void aJoinerWhoseSeedIsBusyIsServedByAMemberThatTheSeedNames() {
		List<Node> nodes = this.harness.cluster(3, (config) -> config);
		TestPeer busy = this.harness.peer("busy");
		Node joiner = this.harness.node("joiner");
		joiner.join(List.of(busy.address));
		this.harness.run(2 * this.harness.latency);
		int sequence = Integer.parseInt(busy.hear("join").get(0).split(" ", -1)[1]);
		busy.tellByConnection(joiner, (packet) -> {
			packet.markSecondHand();
			packet.busy(sequence);
			packet.record(nodes.get(1).engine.self(), MemberState.ALIVE, 1, 0, 0);
		});
		assertThat(this.harness.runUntil(() -> joiner.engine.phase() == NodePhase.JOINED, EngineHarness.SECOND))
			.isTrue();
		assertThat(joiner.engine.view().size()).isGreaterThanOrEqualTo(4);
		assertThat(joiner.sent()).filteredOn((packet) -> packet.tells("join " + sequence + " true"))
			.extracting(EngineHarness.Packet::to)
			.containsExactly(nodes.get(1).address);
	}

	@Test
	void ifAMemberNamedByABusySeedIsUnreachableTheJoinerAsksTheNextAtOnce() {
		TestPeer busy = this.harness.peer("busy");
		List<TestPeer> named = List.of(this.harness.peer("one"), this.harness.peer("two"));
		Node joiner = this.harness.node("joiner");
		joiner.join(List.of(busy.address));
		int sequence = Integer.parseInt(busy.hear("join").get(0).split(" ", -1)[1]);
		busy.tellByConnection(joiner, (packet) -> {
			packet.markSecondHand();
			packet.busy(sequence);
			named.forEach((peer) -> peer.record(packet));
		});
		assertThat(this.harness.runUntil(() -> asked(joiner).size() == 2, EngineHarness.SECOND)).isTrue();
		joiner.engine.onUnreachable(this.harness.now, asked(joiner).get(1), UnreachableReason.REFUSED);
		assertThat(asked(joiner)).containsExactlyInAnyOrder(busy.address, named.get(0).address, named.get(1).address);
	}

	private static List<Address> asked(Node joiner) {
		return joiner.sent().stream().filter((packet) -> packet.tells("join")).map(EngineHarness.Packet::to).toList();
	}

	@ParameterizedTest
	@EnumSource(UnreachableReason.class)
	void aJoinerThatReachesNoMemberBacksOffBetweenAttempts(UnreachableReason why) {
		List<Node> nodes = this.harness.cluster(3, (config) -> config);
		TestPeer busy = this.harness.peer("busy");
		Node joiner = this.harness.node("joiner");
		joiner.join(List.of(busy.address));
		this.harness.run(2 * this.harness.latency);
		int sequence = Integer.parseInt(busy.hear("join").get(0).split(" ", -1)[1]);
		busy.tellByConnection(joiner, (packet) -> {
			packet.markSecondHand();
			packet.busy(sequence);
			for (Node node : nodes) {
				packet.record(node.engine.self(), MemberState.ALIVE, 1, 0, 0);
			}
		});
		long deadlineNanos = this.harness.now + EngineHarness.SECOND;
		while (joiner.sent().stream().filter((packet) -> packet.tells("join")).count() < 2) {
			assertThat(this.harness.now).isLessThan(deadlineNanos);
			this.harness.run(EngineHarness.MILLI);
		}
		int asked = joiner.sent().size();
		for (int i = 0; i < 100; i++) {
			for (Node node : nodes) {
				joiner.engine.onUnreachable(this.harness.now, node.address, why);
			}
			joiner.engine.onUnreachable(this.harness.now, busy.address, why);
		}
		assertThat(joiner.sent()).as("frames at one time").hasSizeLessThanOrEqualTo(asked + 6);
		assertThat(joiner.engine.nextDeadline()).isGreaterThan(this.harness.now);
	}

	@Test
	void anUnrequestedReferralIsIgnored() {
		Node joiner = this.harness.node("joiner");
		TestPeer seed = this.harness.peer("seed");
		TestPeer stranger = this.harness.peer("stranger");
		joiner.join(List.of(seed.address));
		this.harness.run(2 * this.harness.latency);
		int sequence = Integer.parseInt(seed.hear("join").get(0).split(" ", -1)[1]);
		stranger.tellByConnection(joiner, (packet) -> {
			packet.markSecondHand();
			packet.busy(sequence + 1);
			stranger.record(packet);
		});
		this.harness.run(20 * EngineHarness.SECOND);
		assertThat(joiner.sent()).filteredOn((packet) -> packet.tells("join"))
			.isNotEmpty()
			.allMatch((packet) -> packet.to().equals(seed.address));
		assertThat(joiner.engine.view().find(stranger.id)).isEmpty();
	}

	@Test
	void aSilentSeedDoesNotDelayTheJoinIfAnotherAnswers() {
		for (int seed = 0; seed < 8; seed++) {
			EngineHarness world = new EngineHarness(seed);
			Node alive = world.node("alive");
			alive.join();
			Node joiner = world.node("joiner");
			joiner.join(List.of(world.nextAddress(), alive.address, world.nextAddress()));
			assertThat(world.runUntil(() -> joiner.engine.phase() == NodePhase.JOINED,
					2 * EngineHarness.SECOND + 100 * EngineHarness.MILLI))
				.as("seed %d", seed)
				.isTrue();
			assertThat(joiner.count(Counter.JOIN_ATTEMPTS)).isZero();
		}
	}

	@Test
	void aJoinerOfAnotherClusterLearnsOnlyThatTheClusterIsWrong() {
		Node seed = this.harness.node("seed", (config) -> config.set(Settings.CLUSTER, "other"));
		seed.join();
		Node joiner = this.harness.node("joiner");
		joiner.join(seed);
		this.harness.run(10 * EngineHarness.SECOND);
		assertThat(joiner.engine.phase()).isEqualTo(NodePhase.JOINING);
		assertThat(joiner.drops(DropReason.WRONG_CLUSTER)).isPositive().isEqualTo(seed.drops(DropReason.WRONG_CLUSTER));
		assertThat(seed.engine.view().all()).hasSize(1);
		assertThat(joiner.engine.view().all()).hasSize(1);
		assertThat(seed.sent()).isNotEmpty()
			.allSatisfy((answer) -> assertThat(Arrays.copyOfRange(answer.bytes(), 2, 6)).as("the cluster's number")
				.containsOnly(0));
	}

	@Test
	void afterADifferentViewHashANewMemberRequestsASnapshotAndAnOldOneADigest() {
		List<Node> nodes = this.harness.cluster(2, (config) -> config);
		Node node = nodes.get(1);
		TestPeer reporter = this.harness.peer("reporter");
		reporter.introduce(node);
		assertThat(heardOfAnotherView(reporter, node)).anyMatch((line) -> line.startsWith("join"))
			.filteredOn((line) -> line.startsWith("join"))
			.hasSizeLessThanOrEqualTo(4);
		this.harness.run(31 * EngineHarness.SECOND);
		reporter.hear();
		assertThat(heardOfAnotherView(reporter, node)).anyMatch((line) -> line.startsWith("digest"))
			.noneMatch((line) -> line.startsWith("join"));
	}

	/**
	 * Returns what a node sends within two seconds to a peer that has another view hash.
	 */
	private List<String> heardOfAnotherView(TestPeer peer, Node node) {
		for (int i = 0; i < 20; i++) {
			peer.tell(node, (packet) -> {
				packet.viewHash(4711);
				packet.ping(1);
			});
			this.harness.run(100 * EngineHarness.MILLI);
		}
		return peer.hear();
	}

	@Test
	void aRestartedNodeExceedsItsOldVersionsHoweverHighTheyAre() {
		List<Node> nodes = this.harness.cluster(3, (config) -> config);
		Node before = this.harness.node("old");
		before.engine.resumeFrom(1 << 21, 1 << 22);
		before.join(nodes.get(0));
		this.harness.run(EngineHarness.SECOND);
		this.harness.crash(before);
		this.harness.run(30 * EngineHarness.SECOND);
		assertThat(nodes.get(1).stateOf(before.id())).isEqualTo(MemberState.FAILED);
		Node after = this.harness.node("old");
		after.join(nodes.get(0));
		this.harness.run(5 * EngineHarness.SECOND);
		assertThat(nodes).allMatch((node) -> node.stateOf(after.id()) == MemberState.ALIVE);
		assertThat(nodes.get(2).memberOf(after.id()).address()).isEqualTo(after.address);
		assertThat(nodes).allMatch((node) -> node.engine.viewHash() == after.engine.viewHash());
	}

}
