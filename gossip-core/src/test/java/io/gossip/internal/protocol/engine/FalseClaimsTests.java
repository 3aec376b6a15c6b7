package io.gossip.internal.protocol.engine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.Zone;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.internal.counters.Counter;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.protocol.membership.VersionWindow;
import io.gossip.internal.protocol.suspicion.SuspicionTimes;
import io.gossip.internal.protocol.wire.MemberRecord;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.PacketHeader;
import io.gossip.internal.protocol.wire.PacketScratch;
import io.gossip.testing.Contents;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** False claims of a member, which the other nodes must not believe. */
class FalseClaimsTests {

	private final EngineHarness harness = new EngineHarness(5);

	private final Node node = this.harness.node("node", (config) -> config.set(AdvancedSettings.MAX_TOMBSTONES, 2));

	private final List<TestPeer> peers = new ArrayList<>();

	private TestPeer liar;

	private TestPeer victim;

	@BeforeEach
	void join() {
		this.node.join();
		for (int i = 0; i < 6; i++) {
			TestPeer peer = this.harness.peer("peer" + i);
			peer.introduce(this.node);
			this.peers.add(peer);
		}
		this.liar = this.peers.get(0);
		this.victim = this.peers.get(1);
	}

	@Test
	void aFailureReportAboutAnUnsuspectedMemberOnlyMakesItSuspect() {
		this.liar.claim(this.node, this.victim, MemberState.FAILED, 1, 99);
		assertThat(this.node.stateOf(this.victim.id)).isEqualTo(MemberState.SUSPECT);
		assertThat(this.victim.hear("liveness")).anyMatch((line) -> line.contains("FAILED"));
	}

	@Test
	void aLiarCannotAccuseMoreMembersByInventingAccusers() {
		List<TestPeer> many = new ArrayList<>();
		for (int i = 0; i < 40; i++) {
			many.add(this.harness.peer("member" + i));
			many.get(i).introduce(this.node);
		}
		for (int i = 0; i < 40; i++) {
			this.liar.claim(this.node, many.get(i), MemberState.SUSPECT, 1, 1000 + i);
		}
		assertThat(many).filteredOn((peer) -> this.node.stateOf(peer.id) == MemberState.SUSPECT).hasSize(16);
		assertThat(this.node.drops(DropReason.ACCUSATIONS_LIMIT)).isEqualTo(24);
	}

	@Test
	void anAccusationByAMemberThatIsGoneIsIgnored() {
		TestPeer accuser = this.peers.get(2);
		accuser.claim(this.node, accuser, MemberState.LEFT, 1, 0);
		this.peers.get(3).claim(this.node, this.victim, MemberState.SUSPECT, 1, accuser.id.value());
		assertThat(this.node.stateOf(this.victim.id)).isEqualTo(MemberState.ALIVE);
		assertThat(this.node.drops(DropReason.ACCUSATIONS_LIMIT)).isOne();
		this.peers.get(3).accuse(this.node, this.victim);
		assertThat(this.node.stateOf(this.victim.id)).isEqualTo(MemberState.SUSPECT);
	}

	@Test
	void aFailureReportIsBelievedOnlyAfterTheMemberHadTimeToRefute() {
		SuspicionTimes times = new SuspicionTimes(GossipConfig.defaults());
		this.victim.answersPings = false;
		this.harness.run(2 * EngineHarness.SECOND);
		this.peers.get(2).accuse(this.node, this.victim);
		this.harness.run(times.witnessNanos() - EngineHarness.MILLI);
		this.liar.claim(this.node, this.victim, MemberState.FAILED, 1, 99);
		assertThat(this.node.stateOf(this.victim.id)).isEqualTo(MemberState.SUSPECT);
		this.harness.run(EngineHarness.MILLI);
		this.liar.claim(this.node, this.victim, MemberState.FAILED, 1, 99);
		assertThat(this.node.stateOf(this.victim.id)).isEqualTo(MemberState.FAILED);
	}

	@Test
	void aFailureReportOfASuspectIsNotBelieved() {
		this.victim.answersPings = false;
		this.liar.answersPings = false;
		this.peers.get(2).accuse(this.node, this.victim);
		this.peers.get(2).accuse(this.node, this.liar);
		this.harness.run(new SuspicionTimes(GossipConfig.defaults()).witnessNanos());
		this.liar.claim(this.node, this.victim, MemberState.FAILED, 1, 99);
		assertThat(this.node.stateOf(this.victim.id)).isEqualTo(MemberState.SUSPECT);
	}

	@Test
	void aTrueFailureReportThatCameTooEarlyIsAcceptedAfterTheMinimumTimeout() {
		this.victim.answersPings = false;
		this.liar.claim(this.node, this.victim, MemberState.FAILED, 1, this.peers.get(2).id.value());
		this.harness.run(6 * EngineHarness.SECOND);
		assertThat(this.node.stateOf(this.victim.id)).isEqualTo(MemberState.FAILED);
	}

	@Test
	void anUnusuallyHighVersionIsBelievedOnlyFromTheMemberItselfOverAConnection() {
		int far = (1 << 28) + 1;
		this.liar.claim(this.node, this.victim, MemberState.SUSPECT, far, 99);
		this.victim.claim(this.node, this.victim, MemberState.ALIVE, far, 0);
		assertThat(this.node.drops(DropReason.IMPLAUSIBLE)).isEqualTo(2);
		assertThat(this.node.incarnationOf(this.victim.id)).isOne();
		assertThat(this.victim.hear()).contains("recordRequest " + this.victim.id.value());
		this.victim.incarnation = far;
		this.victim.tellByConnection(this.node, this.victim::record);
		assertThat(this.node.incarnationOf(this.victim.id)).isEqualTo(far);
	}

	@Test
	void anImpossibleRecordOfThisNodeCountsOnce() {
		Member self = this.node.engine.self();
		Member forged = new MemberRecord(self.id(), self.startId(), self.name(), self.address(), self.zone(),
				self.metadata(), Integer.MAX_VALUE - 1100, 1, 1);
		this.liar.tell(this.node, (packet) -> packet.record(forged, MemberState.ALIVE, 1, 0, 0));
		assertThat(this.node.drops(DropReason.IMPLAUSIBLE)).isOne();
	}

	@Test
	void falseClaimsCannotExhaustTheVersionsOfANode() {
		int startId = this.node.engine.self().startId();
		long self = this.node.id().value();
		for (int i = 0; i < 100; i++) {
			int ahead = Integer.MAX_VALUE - 1100 - 100 * i;
			this.liar.tell(this.node, (packet) -> packet.liveness(self, MemberState.FAILED, ahead, startId, 0, 9));
			this.liar.tell(this.node, (packet) -> packet.correction(MemberState.FAILED, ahead, startId + 1, ahead));
		}
		assertThat(this.node.engine.incarnation()).isOne();
		assertThat(this.node.engine.self().contentVersion()).isLessThan(VersionWindow.MAX_DISTANCE);
		assertThat(this.node.drops(DropReason.IMPLAUSIBLE)).isEqualTo(200);
	}

	@Test
	void anotherAddressOfARunningMemberIsBelievedOnlyFromTheMemberItselfOverAConnection() {
		Member forged = new MemberRecord(this.victim.id, this.victim.startId, this.victim.name,
				this.harness.nextAddress(), Zone.NONE, new TreeMap<>(), 2, 1, 1);
		this.liar.tell(this.node, (packet) -> packet.record(forged, MemberState.ALIVE, 1, 0, 0));
		this.victim.tell(this.node, (packet) -> packet.record(forged, MemberState.ALIVE, 1, 0, 0));
		assertThat(this.node.drops(DropReason.IMPLAUSIBLE)).isEqualTo(2);
		assertThat(this.node.memberOf(this.victim.id)).usingComparator(Contents.IDENTICAL)
			.isEqualTo(this.victim.member());
	}

	@Test
	void aWrongAddressWithTheCurrentVersionIsCorrectedWithinTwoMinutes() {
		EngineHarness harness = new EngineHarness(5);
		List<Node> cluster = harness.cluster(4, (config) -> config);
		Node owner = cluster.get(0);
		List<Node> others = cluster.subList(1, 4);
		owner.engine.updateMetadata(harness.now, new TreeMap<>(Map.of("version", "2")));
		MemberRecord self = (MemberRecord) owner.engine.self();
		Member forged = new MemberRecord(self.id(), self.startId(), self.name(), harness.nextAddress(), self.zone(),
				self.metadata(), self.contentVersion(), self.minProtocol(), self.maxProtocol());
		// The liar answers connections at the wrong address, in the name of the owner.
		PacketEncoder encoder = new PacketEncoder(new PacketScratch(65536),
				PacketHeader.clusterIdOf(EngineHarness.CLUSTER));
		for (Node node : others) {
			encoder.start(65000, node.id().value(), self.id().value(), self.startId(), owner.engine.incarnation());
			encoder.record(forged, MemberState.ALIVE, owner.engine.incarnation(), 0, 0);
			node.receive(new EngineHarness.Packet(forged.address(), node.address, true, TrafficClass.BULK,
					Arrays.copyOf(encoder.buffer(), encoder.length()), harness.now));
		}
		assertThat(others).allMatch((node) -> MemberRecord.isIdentical(node.memberOf(owner.id()), forged));
		harness.run(120 * EngineHarness.SECOND);
		assertThat(others).extracting((node) -> node.memberOf(owner.id()).address()).containsOnly(owner.address);
		assertThat(others).allMatch((node) -> node.stateOf(owner.id()) == MemberState.ALIVE);
		int accusations = owner.count(Counter.SELF_REFUTATIONS);
		harness.run(60 * EngineHarness.SECOND);
		assertThat(owner.count(Counter.SELF_REFUTATIONS)).as("refutations after that").isEqualTo(accusations);
	}

	@Test
	void forgedReportsWithoutEndDoNotPreventThePeriodicSync() {
		reportDepartureEveryHalfSecond(120);
		assertThat(this.node.count(Counter.SYNCS)).isPositive();
	}

	@Test
	void theSyncAfterForgedReportsWaitsForTheLastOne() {
		reportDepartureEveryHalfSecond(10);
		assertThat(this.node.count(Counter.SYNCS)).isZero();
		this.harness.run(EngineHarness.SECOND / 2);
		assertThat(this.node.count(Counter.SYNCS)).isOne();
	}

	private void reportDepartureEveryHalfSecond(int reports) {
		for (int i = 0; i < reports; i++) {
			int incarnation = this.node.engine.incarnation();
			this.liar.tell(this.node, (packet) -> packet.liveness(this.node.id().value(), MemberState.LEFT, incarnation,
					this.node.engine.self().startId(), 0, 0));
			this.harness.run(EngineHarness.SECOND / 2);
		}
	}

	@Test
	void occasionalAccusationsDoNotRaiseTheContentVersion() {
		for (int i = 0; i < 30; i++) {
			int incarnation = (int) this.node.incarnationOf(this.node.id());
			this.liar.tell(this.node, (packet) -> packet.liveness(this.node.id().value(), MemberState.SUSPECT,
					incarnation, this.node.engine.self().startId(), 0, this.liar.id.value()));
			this.harness.run(60 * EngineHarness.SECOND);
		}
		assertThat(this.node.count(Counter.SELF_REFUTATIONS)).isGreaterThanOrEqualTo(30);
		assertThat(this.node.engine.self().contentVersion()).isEqualTo(1);
	}

	@Test
	void oneAccuserIsEnoughForAMemberThatNoNodeHasEverHeardFrom() {
		TestPeer fake = this.harness.peer("fake");
		fake.answersPings = false;
		this.liar.tell(this.node, fake::record);
		assertThat(this.node.stateOf(fake.id)).isEqualTo(MemberState.ALIVE);
		// The node may have only its random probe, which picks one of seven every 9 s.
		assertThat(this.harness.runUntil(() -> this.node.stateOf(fake.id) == MemberState.FAILED,
				100 * 9 * EngineHarness.SECOND))
			.isTrue();
		assertThat(this.peers).allMatch((peer) -> this.node.stateOf(peer.id) == MemberState.ALIVE);
	}

	@Test
	void aMemberThatOnlyThisNodeHasHeardFromFailsHereWithoutARumor() {
		this.victim.answersPings = false;
		assertThat(this.harness.runUntil(() -> this.node.stateOf(this.victim.id) == MemberState.FAILED,
				600 * EngineHarness.SECOND))
			.isTrue();
		assertThat(this.peers.get(2).hear("liveness")).noneMatch((line) -> line.contains("FAILED"));
	}

	@Test
	void anUnknownMemberThatWasReportedFailedIsAddedOnlyWhenItIntroducesItself() {
		TestPeer gone = this.harness.peer("gone");
		this.liar.claim(this.node, gone, MemberState.FAILED, 1, 99);
		this.liar.tell(this.node, gone::record);
		assertThat(this.node.stateOf(gone.id)).isNull();
		gone.introduce(this.node);
		assertThat(this.node.stateOf(gone.id)).isEqualTo(MemberState.ALIVE);
	}

	@Test
	void membersNeverHeardFromAreForgottenBeforeTheOthers() {
		this.liar.claim(this.node, this.victim, MemberState.LEFT, 1, 0);
		for (int i = 0; i < 5; i++) {
			TestPeer fake = this.harness.peer("fake" + i);
			this.liar.tell(this.node, fake::record);
			this.liar.claim(this.node, fake, MemberState.LEFT, 1, 0);
		}
		assertThat(this.node.stateOf(this.victim.id)).isEqualTo(MemberState.LEFT);
		assertThat(this.node.drops(DropReason.TOMBSTONES_LIMIT)).isEqualTo(4);
		assertThat(this.node.events).noneMatch((event) -> event instanceof MemberEvent.Failed);
	}

}
