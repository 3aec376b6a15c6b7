package io.gossip.internal.protocol.engine;

import java.util.List;
import java.util.TreeMap;

import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.Zone;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.wire.MemberRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

class CorrectionTests {

	private final EngineHarness harness = new EngineHarness(51);

	private final Node node = this.harness.node("node");

	private final TestPeer speaker = this.harness.peer("speaker");

	private final TestPeer other = this.harness.peer("other");

	@BeforeEach
	void join() {
		this.node.join();
		this.speaker.introduce(this.node);
		this.other.introduce(this.node);
	}

	@ParameterizedTest
	@EnumSource(value = MemberState.class, names = "ALIVE", mode = EnumSource.Mode.EXCLUDE)
	void aSenderThatIsNotHeldAliveIsToldAtOnce(MemberState held) {
		TestPeer sender = heldAs(held, 3);
		sender.tell(this.node, (packet) -> packet.ping(7));
		assertThat(sender.hear()).contains("ack 7", "correction " + held + " 3 " + sender.startId + " 1");
	}

	@Test
	void onlyOnePingOfAnUnknownSenderIsAnsweredAndWithoutUpdates() {
		Node node = this.harness.node("node");
		node.join();
		for (int i = 0; i < 20; i++) {
			this.harness.peer("known" + i).introduce(node);
		}
		TestPeer stranger = this.harness.peer("stranger");
		assertThat(node.engine.rumorsQueued()).isPositive();
		int before = node.sent().size();
		stranger.tell(node, (packet) -> {
			for (int i = 0; i < 100; i++) {
				packet.ping(i);
			}
		});
		int ping = stranger.packet(0, (packet) -> packet.ping(0)).length;
		List<EngineHarness.Packet> answers = node.sent().stream().skip(before).toList();
		assertThat(answers).filteredOn((packet) -> packet.tells("ack"))
			.singleElement()
			.satisfies((packet) -> assertThat(packet.bytes().length).isLessThanOrEqualTo(ping));
		assertThat(answers).as("the ack and a request for the record of the sender")
			.hasSize(2)
			.anyMatch((packet) -> packet.tells(""));
		assertThat(node.drops(DropReason.RATE_LIMIT)).isEqualTo(99);
	}

	@Test
	void aSenderWithAnOldIncarnationIsCorrected() {
		this.other.claim(this.node, this.speaker, MemberState.ALIVE, 5, 0);
		this.speaker.tell(this.node, (packet) -> packet.ping(7));
		assertThat(this.speaker.hear("correction")).containsExactly(correction(MemberState.ALIVE, 5));
	}

	/**
	 * Somebody may have forged the address. All others would then send to that address.
	 */
	@Test
	void aSenderThatIsHeldAtAnotherAddressIsToldIfTheViewsDiffer() {
		TestPeer sender = this.harness.peer("sender");
		Member forged = new MemberRecord(sender.id, sender.startId, "sender", this.harness.nextAddress(), Zone.NONE,
				new TreeMap<>(), 9, 1, 1);
		this.other.tell(this.node, (packet) -> packet.record(forged, MemberState.ALIVE, 1, 0, 0));
		sender.tell(this.node, (packet) -> {
			packet.viewHash(this.node.engine.viewHash());
			packet.ping(7);
		});
		assertThat(sender.hear("correction")).isEmpty();
		sender.tell(this.node, (packet) -> {
			packet.viewHash(this.node.engine.viewHash() + 1);
			packet.ping(7);
		});
		assertThat(sender.hear("correction")).containsExactly("correction ALIVE 1 " + sender.startId + " 9");
	}

	@Test
	void aSenderThatIsHeldAliveIsNotCorrected() {
		this.speaker.tell(this.node, (packet) -> packet.ping(7));
		assertThat(this.speaker.hear("correction")).isEmpty();
	}

	@Test
	void aSenderIsCorrectedAtMostOncePerSecond() {
		this.other.claim(this.node, this.speaker, MemberState.SUSPECT, 1, 9);
		int told = 0;
		for (int i = 0; i < 300; i++) {
			this.speaker.tell(this.node, (packet) -> packet.ping(7));
			this.harness.run(2 * this.harness.latency);
			told += (int) this.speaker.inbox.stream()
				.filter((packet) -> packet.tells("correction ") && !packet.tells("ping "))
				.count();
			this.speaker.inbox.clear();
			this.harness.run(8 * EngineHarness.MILLI);
		}
		// The loop takes three seconds. The corrections in the node's own pings do not
		// count.
		assertThat(told).isBetween(3, 4);
		assertThat(this.node.drops(DropReason.CORRECTIONS_LIMIT)).isGreaterThan(290);
	}

	@Test
	void aCorrectionIsNeverAnsweredWithACorrection() {
		this.speaker.answersPings = false;
		this.other.claim(this.node, this.speaker, MemberState.SUSPECT, 1, 9);
		this.speaker.hear();
		this.speaker.tell(this.node, (packet) -> {
			packet.markCorrection();
			packet.correction(MemberState.ALIVE, 1, this.node.engine.self().startId(), 1);
		});
		assertThat(this.speaker.hear("correction")).isEmpty();
		assertThat(this.node.drops(DropReason.CORRECTIONS_LIMIT)).isZero();
	}

	@Test
	void anObserverTellsItsSuspectOfAnAccusationAtOnce() {
		this.speaker.hear();
		this.other.accuse(this.node, this.speaker);
		assertThat(this.speaker.hear("correction")).singleElement(STRING).contains("SUSPECT");
	}

	@Test
	void twoNodesThatHoldEachOtherFailedRecoverWithFewCorrections() {
		List<Node> nodes = this.harness.cluster(2, (config) -> config);
		this.harness.delivers = (packet) -> false;
		this.harness.run(15 * EngineHarness.SECOND);
		this.harness.delivers = (packet) -> true;
		int before = nodes.get(0).sent().size();
		assertThat(nodes.get(0).stateOf(nodes.get(1).id())).isEqualTo(MemberState.FAILED);
		this.harness.run(30 * EngineHarness.SECOND);
		assertThat(nodes.get(0).stateOf(nodes.get(1).id())).isEqualTo(MemberState.ALIVE);
		assertThat(nodes.get(1).stateOf(nodes.get(0).id())).isEqualTo(MemberState.ALIVE);
		assertThat(nodes.get(0).incarnationOf(nodes.get(1).id())).isEqualTo(2);
		long sent = nodes.get(0).sent().stream().skip(before).filter((packet) -> packet.tells("correction")).count();
		assertThat(sent).isLessThan(10);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 127, 128, 16_383, 16_384, 1 << 20 })
	void aCorrectionIsNoLongerThanThePingThatItAnswers(int held) {
		TestPeer sender = heldAs(MemberState.FAILED, held);
		byte[] ping = sender.packet(this.node.id().value(), (packet) -> {
			packet.viewHash(5);
			packet.ping(7);
		});
		sender.deliver(this.node, ping, false);
		this.harness.run(2 * this.harness.latency);
		assertThat(sender.inbox).filteredOn((packet) -> packet.tells("correction"))
			.singleElement()
			.satisfies((packet) -> assertThat(packet.bytes().length).isLessThanOrEqualTo(ping.length));
	}

	@Test
	void aSenderWithANewerIncarnationIsAskedForItsRecord() {
		this.speaker.incarnation = 4;
		this.speaker.tell(this.node, (packet) -> packet.ping(7));
		assertThat(this.speaker.hear("recordRequest")).containsExactly("recordRequest " + this.speaker.id.value());
		this.speaker.introduce(this.node);
		assertThat(this.node.incarnationOf(this.speaker.id)).isEqualTo(4);
	}

	@Test
	void anUnknownSenderBecomesAMemberOnlyByItsRecord() {
		TestPeer stranger = this.harness.peer("stranger");
		stranger.tell(this.node, (packet) -> packet.ping(7));
		assertThat(this.node.engine.view().find(stranger.id)).isEmpty();
		assertThat(stranger.hear("recordRequest")).hasSize(1);
		stranger.introduce(this.node);
		assertThat(this.node.stateOf(stranger.id)).isEqualTo(MemberState.ALIVE);
	}

	/** Returns a peer that the node knows only from a report. */
	private TestPeer heldAs(MemberState state, int incarnation) {
		TestPeer peer = this.harness.peer("reported");
		this.other.tell(this.node, (packet) -> packet.record(peer.member(), state, incarnation, 0, 9));
		return peer;
	}

	private String correction(MemberState state, int incarnation) {
		return "correction " + state + " " + incarnation + " " + this.speaker.startId + " 1";
	}

}
