package io.gossip.internal.protocol.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

import io.gossip.MemberState;
import io.gossip.NodePhase;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.Settings;
import io.gossip.internal.counters.Counter;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.protocol.UnreachableReason;
import io.gossip.internal.protocol.wire.SnapshotShare;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A joiner gets a large table in shares, which many members send. */
class SharedSnapshotTests {

	private static final int NODES = 30;

	/**
	 * The metadata size of each member. The whole table has 60 KB, which makes seven
	 * shares.
	 */
	private static final int METADATA_BYTES = 2000;

	private EngineHarness harness = new EngineHarness(2);

	@Test
	void aLargeTableIsSentByManyMembersInSmallShares() {
		assertThatManyMembersSend(this::joinAClusterAtRest);
	}

	private List<Node> joinAClusterAtRest() {
		List<Node> nodes = atRest();
		Node joiner = this.harness.node("joiner");
		join(joiner, nodes.get(0));
		assertThat(joiner.engine.view().size()).isEqualTo(NODES + 1);
		assertThat(nodes.stream().mapToInt(SharedSnapshotTests::bytesTold).sum()).as("each record is sent once")
			.isLessThan(NODES * (METADATA_BYTES + 200));
		return nodes;
	}

	/**
	 * The joiner asks the members in its first share for the others. That share is random
	 * and has 30 / 7 members on average, so the limits apply to the mean.
	 */
	private void assertThatManyMembersSend(Supplier<List<Node>> join) {
		IntSummaryStatistics senders = new IntSummaryStatistics();
		IntSummaryStatistics largest = new IntSummaryStatistics();
		for (long seed = 1; seed <= 10; seed++) {
			this.harness = new EngineHarness(seed);
			List<Integer> sent = join.get()
				.stream()
				.map(SharedSnapshotTests::bytesTold)
				.filter((bytes) -> bytes > 0)
				.toList();
			senders.accept(sent.size());
			largest.accept(Collections.max(sent));
		}
		assertThat(senders.getAverage()).isGreaterThanOrEqualTo(4);
		assertThat(largest.getAverage()).as("the most that one member sends").isLessThan(NODES * METADATA_BYTES / 2.0);
	}

	@Test
	void aNewMemberThatLacksManyOthersGetsThemInSharesToo() {
		assertThatManyMembersSend(this::joinAloneAndThenAClusterAtRest);
	}

	private List<Node> joinAloneAndThenAClusterAtRest() {
		List<Node> nodes = atRest();
		TestPeer seed = this.harness.peer("seed");
		Node joiner = this.harness.node("joiner");
		joinAlone(joiner, seed);
		assertThat(joiner.engine.phase()).isEqualTo(NodePhase.JOINED);
		joiner.join(nodes.get(0));
		assertThat(this.harness.runUntil(() -> joiner.engine.view().size() > NODES, 60 * EngineHarness.SECOND))
			.isTrue();
		return nodes;
	}

	@Test
	void aNewMemberDoesNotJoinAgainIfSharesAreMissing() {
		TestPeer seed = this.harness.peer("seed");
		Node joiner = this.harness.node("joiner");
		int sequence = joinAlone(joiner, seed);
		for (int i = 0; i < 10; i++) {
			seed.tell(joiner, (packet) -> {
				packet.viewHash(4711);
				packet.ping(1);
			});
			this.harness.run(100 * EngineHarness.MILLI);
		}
		assertThat(seed.hear("join")).as("the joiner wants another snapshot").hasSize(1);
		tellShare(joiner, seed, sequence, 0, seed);
		this.harness.run(60 * EngineHarness.SECOND);
		assertThat(seed.hear("join")).as("requests for the missing shares").isNotEmpty();
		assertThat(joiner.count(Counter.JOIN_ATTEMPTS)).isZero();
	}

	@ParameterizedTest
	@CsvSource({ "500, 512", "500, 64", "4000, 512", "4000, 64" })
	void aHelperPacesItsShareButNeverExceedsTheTimeoutOfTheJoiner(int metadataBytes, int kilobytesPerSecond) {
		Node helper = this.harness.node("helper",
				(config) -> config.set(AdvancedSettings.MAX_SNAPSHOT_TRAFFIC, kilobytesPerSecond * 1024)
					.set(Settings.PROBE_INTERVAL, Duration.ofSeconds(30)));
		helper.join(List.of());
		for (int i = 0; i < 80; i++) {
			TestPeer member = this.harness.peer("member" + i);
			member.metadata.put("k", "v".repeat(metadataBytes));
			member.tellByConnection(helper,
					(packet) -> packet.record(member.member(), MemberState.ALIVE, 1, 60_000, 0));
		}
		// The second joiner finds the allowance used up.
		for (String name : List.of("first", "second")) {
			TestPeer joiner = this.harness.peer(name);
			this.harness.sent.clear();
			long lastNanos = this.harness.now;
			joiner.tellByConnection(helper, (packet) -> packet.join(1, true, 1, new SnapshotShare(0, 2)));
			this.harness.run(1510 * EngineHarness.MILLI);
			List<EngineHarness.Packet> frames = helper.sent()
				.stream()
				.filter((each) -> each.tells("snapshot"))
				.toList();
			assertThat(frames.get(frames.size() - 1).tells("snapshot 1 true")).as("the share is complete").isTrue();
			assertThat(frames.get(frames.size() - 1).sentNanos() - lastNanos).isGreaterThan(500 * EngineHarness.MILLI);
			for (EngineHarness.Packet frame : frames) {
				assertThat(frame.bytes().length).isLessThan(4096 + metadataBytes + 200);
				assertThat(frame.sentNanos() - lastNanos).isLessThan(310 * EngineHarness.MILLI);
				lastNanos = frame.sentNanos();
			}
		}
	}

	@Test
	void theHelpersOfASmallClusterDoNotPaceTheirShares() {
		assertThat(joinAClusterAtRest().subList(1, NODES)).flatMap(Node::sent)
			.anyMatch((frame) -> frame.tells("snapshot") && frame.bytes().length > 4096 + METADATA_BYTES + 200);
	}

	@Test
	void aMemberThatDoesNotSendItsShareIsReplacedByAnother() {
		List<Node> nodes = atRest();
		nodes.subList(1, 13).forEach(this.harness::crash);
		Node joiner = this.harness.node("joiner");
		joiner.join(nodes.get(0));
		assertThat(this.harness.runUntil(() -> joiner.engine.phase() == NodePhase.JOINED, 4 * EngineHarness.SECOND))
			.isTrue();
		assertThat(joiner.engine.view().all()).hasSize(NODES + 1);
		assertThat(joiner.sent()).as("the join does not start again")
			.filteredOn((packet) -> packet.lines()
				.stream()
				.anyMatch((line) -> line.startsWith("join ") && line.contains(" false ")))
			.hasSize(1);
	}

	@Test
	void aMemberThatJoinedInSharesSendsSharesToOthers() {
		List<Node> nodes = atRest();
		Node joiner = this.harness.node("joiner");
		join(joiner, nodes.get(0));
		this.harness.run(EngineHarness.SECOND);
		this.harness.sent.clear();
		Node second = this.harness.node("second");
		second.join(joiner);
		assertThat(this.harness.runUntil(() -> second.engine.phase() == NodePhase.JOINED, EngineHarness.SECOND))
			.isTrue();
		assertThat(bytesTold(joiner)).as("the joiner sends only a share, too").isBetween(1, NODES * METADATA_BYTES / 2);
	}

	/**
	 * All members are new to the joiner, even if they started long ago. It must not
	 * spread them as fast as in a cluster that forms.
	 */
	@Test
	void aJoinerThatGetsSharesKeepsTheNormalRumorBudget() {
		TestPeer seed = this.harness.peer("seed");
		Node joiner = this.harness.node("joiner");
		joiner.join(List.of(seed.address));
		this.harness.run(5 * EngineHarness.MILLI);
		int sequence = sequenceAskedOf(seed);
		List<TestPeer> members = new ArrayList<>();
		for (int i = 0; i < 140; i++) {
			members.add(this.harness.peer("member" + i));
			members.get(i).metadata.put("k", "v".repeat(900));
		}
		seed.tellByConnection(joiner, (packet) -> {
			packet.markSecondHand();
			packet.snapshot(sequence, new SnapshotShare(0, 4));
			members.subList(0, 40).forEach((member) -> packet.record(member.member(), MemberState.ALIVE, 1, 60_000, 0));
		});
		this.harness.run(5 * EngineHarness.MILLI);
		int before = joiner.sent().size();
		for (TestPeer member : members.subList(40, 140)) {
			member.tell(joiner, (packet) -> packet.record(member.member(), MemberState.ALIVE, 1, 60_000, 0));
			this.harness.run(10 * EngineHarness.MILLI);
		}
		assertThat(joiner.engine.phase()).isEqualTo(NodePhase.JOINING);
		assertThat(joiner.sent()
			.subList(before, joiner.sent().size())
			.stream()
			.filter((packet) -> packet.trafficClass() == TrafficClass.RUMOR)
			.mapToInt((packet) -> packet.bytes().length)
			.sum()).as("bytes sent with a budget of 20 KB a second, a burst of 5 KB and one round on credit")
			.isBetween(15_000, 25 * 1024 + 3 * 1400);
	}

	@Test
	void whileTheClusterFormsOneMemberSendsTheWholeTable() {
		List<Node> nodes = large();
		this.harness.run(EngineHarness.SECOND);
		this.harness.sent.clear();
		Node joiner = this.harness.node("joiner");
		joiner.join(nodes.get(0));
		assertThat(this.harness.runUntil(() -> joiner.engine.phase() == NodePhase.JOINED, EngineHarness.SECOND))
			.isTrue();
		assertThat(nodes.stream().filter((node) -> bytesTold(node) > 0)).containsExactly(nodes.get(0));
	}

	@Test
	void aJoinerThatMissesAShareBeginsAnotherAttempt() {
		TestPeer seed = this.harness.peer("seed");
		TestPeer silent = this.harness.peer("silent");
		Node joiner = this.harness.node("joiner");
		joiner.join(List.of(seed.address));
		int sequence = sequenceAskedOf(seed);
		tellShare(joiner, seed, sequence, 0, silent);
		List<String> asked = silent.hear("join");
		assertThat(asked).isNotEmpty().allMatch((line) -> line.endsWith("count=4]"));
		for (int refusal = 0; refusal < 100; refusal++) {
			joiner.engine.onUnreachable(this.harness.now, silent.address, UnreachableReason.REFUSED);
			joiner.engine.onUnreachable(this.harness.now, seed.address, UnreachableReason.REFUSED);
		}
		assertThat(joiner.engine.nextDeadline()).as("the joiner pauses").isGreaterThan(this.harness.now);
		seed.hear();
		this.harness.run(6 * EngineHarness.SECOND);
		assertThat(seed.hear("join")).first(InstanceOfAssertFactories.STRING).endsWith("count=0]");
		assertThat(joiner.count(Counter.JOIN_ATTEMPTS)).isOne();
		assertThat(joiner.engine.phase()).isEqualTo(NodePhase.JOINING);
	}

	@Test
	void aMemberThatSendsEndlessEmptyFramesCannotBlockAJoin() {
		List<Node> nodes = atRest();
		TestPeer liar = this.harness.peer("liar");
		Node joiner = this.harness.node("joiner");
		joiner.join(List.of(liar.address));
		int sequence = sequenceAskedOf(liar);
		tellShare(joiner, liar, sequence, 0, liar);
		for (int tenth = 0; tenth < 400 && joiner.count(Counter.JOIN_ATTEMPTS) == 0; tenth++) {
			goOn(joiner, liar, sequence, SnapshotShare.WHOLE);
			for (int share = 1; share < 4; share++) {
				goOn(joiner, liar, sequence, new SnapshotShare(share, 4));
			}
			this.harness.run(100 * EngineHarness.MILLI);
		}
		assertThat(joiner.count(Counter.JOIN_ATTEMPTS)).as("attempts that were given up").isEqualTo(1);
		joiner.join(nodes.get(0));
		for (int tenth = 0; tenth < 100 && joiner.engine.phase() == NodePhase.JOINING; tenth++) {
			goOn(joiner, liar, sequence, SnapshotShare.WHOLE);
			this.harness.run(100 * EngineHarness.MILLI);
		}
		assertThat(joiner.engine.phase()).isEqualTo(NodePhase.JOINED);
	}

	@Test
	void aJoinerInConflictRequestsNoMoreShares() {
		TestPeer seed = this.harness.peer("seed");
		TestPeer silent = this.harness.peer("silent");
		TestPeer rival = this.harness.peer("joiner");
		Node joiner = this.harness.node("joiner");
		joiner.join(List.of(seed.address));
		int sequence = sequenceAskedOf(seed);
		tellShare(joiner, seed, sequence, 0, silent);
		silent.hear();
		rival.tellByConnection(joiner, (packet) -> {
			packet.snapshot(sequence, SnapshotShare.WHOLE);
			packet.markLast();
		});
		assertThat(joiner.engine.phase()).isEqualTo(NodePhase.CONFLICT);
		joiner.engine.onUnreachable(this.harness.now, silent.address, UnreachableReason.REFUSED);
		tellShare(joiner, seed, sequence, 1, silent);
		assertThat(joiner.engine.nextDeadline()).isEqualTo(GossipEngine.NO_DEADLINE);
	}

	private static int sequenceAskedOf(TestPeer peer) {
		return Integer.parseInt(peer.hear("join").get(0).split(" ", -1)[1]);
	}

	private void goOn(Node joiner, TestPeer reporter, int sequence, SnapshotShare share) {
		reporter.tellByConnection(joiner, (packet) -> {
			packet.markSecondHand();
			packet.snapshot(sequence, share);
		});
	}

	/**
	 * Makes a node join a seed that knows no other member.
	 * @return the sequence number of its requests to join
	 */
	private static int joinAlone(Node joiner, TestPeer seed) {
		joiner.join(List.of(seed.address));
		int sequence = sequenceAskedOf(seed);
		seed.tellByConnection(joiner, (packet) -> {
			packet.markSecondHand();
			packet.snapshot(sequence, SnapshotShare.WHOLE);
			packet.markLast();
			seed.record(packet);
		});
		return sequence;
	}

	private void join(Node node, Node seed) {
		node.join(seed);
		// The joiner may have to ask one member for all six other shares, which then come
		// one after the other, each within a second.
		assertThat(this.harness.runUntil(() -> node.engine.phase() == NodePhase.JOINED, 6 * EngineHarness.SECOND))
			.isTrue();
	}

	private void tellShare(Node joiner, TestPeer reporter, int sequence, int share, TestPeer told) {
		reporter.tellByConnection(joiner, (packet) -> {
			packet.markSecondHand();
			packet.snapshot(sequence, new SnapshotShare(share, 4));
			packet.markLast();
			packet.record(told.member(), MemberState.ALIVE, 1, 0, 0);
		});
	}

	private List<Node> atRest() {
		List<Node> nodes = large();
		// A new cluster counts as forming for half a minute.
		this.harness.run(40 * EngineHarness.SECOND);
		this.harness.sent.clear();
		return nodes;
	}

	private List<Node> large() {
		return this.harness.cluster(NODES,
				(config) -> config.set(Settings.METADATA, new TreeMap<>(Map.of("k", "v".repeat(METADATA_BYTES)))));
	}

	private static int bytesTold(Node node) {
		return node.sent()
			.stream()
			.filter((packet) -> packet.isFrame() && packet.tells("snapshot"))
			.mapToInt((packet) -> packet.bytes().length)
			.sum();
	}

}
