package io.gossip.internal.topics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MessagesMissed;
import io.gossip.MessagesMissed.Cause;
import io.gossip.NodeEvent;
import io.gossip.NodeId;
import io.gossip.Zone;
import io.gossip.internal.protocol.GossipMessage;
import io.gossip.internal.protocol.MemberRecord;
import io.gossip.testing.Contents;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests when a receiver notices that it has missed messages. */
class NumberedTopicTests {

	private static final Member ORIGIN = Member.of("origin", "10.0.0.7:7946");

	private final List<GossipMessage> sent = new ArrayList<>();

	private final List<MessagesMissed> reports = new ArrayList<>();

	private final NumberedTopic sender = new NumberedTopic("prices", 7,
			(payload) -> this.sent.add(message(ORIGIN, "prices", payload)), this.reports::add);

	private final NumberedTopic receiver = new NumberedTopic("prices", 8, (payload) -> {
	}, this.reports::add);

	private long nowNanos;

	private static GossipMessage message(Member origin, String topic, byte[] payload) {
		return new GossipMessage(origin, topic, payload, GossipMessage.Kind.BROADCAST);
	}

	/** Sends messages, each with its number as the payload. */
	private void send(int messages) {
		for (int i = 0; i < messages; i++) {
			this.sender.broadcast(this.nowNanos, new byte[] { (byte) this.sent.size() });
		}
	}

	private void receive(int... numbers) {
		for (int number : numbers) {
			assertThat(this.receiver.receive(this.nowNanos, this.sent.get(number))).containsExactly(number);
		}
	}

	/** Lets time pass, fires the timer if it is due, and returns the new reports. */
	private List<MessagesMissed> after(long millis) {
		this.nowNanos += TimeUnit.MILLISECONDS.toNanos(millis);
		fireIfDue(this.receiver, this.nowNanos);
		List<MessagesMissed> fresh = List.copyOf(this.reports);
		this.reports.clear();
		return fresh;
	}

	private static void fireIfDue(NumberedTopic topic, long nowNanos) {
		if (topic.nanosUntilDue(nowNanos) == 0) {
			topic.onTimer(nowNanos);
			assertThat(topic.nanosUntilDue(nowNanos)).as("the timer does not spin").isPositive();
		}
	}

	private static MessagesMissed missed(Cause cause, Member origin) {
		return new MessagesMissed("prices", cause, origin);
	}

	@Test
	void aMessageThatIsTwoSecondsLateIsMissedOnce() {
		send(5);
		receive(0, 2, 4, 3);
		assertThat(after(1999)).isEmpty();
		assertThat(after(1)).containsExactly(missed(Cause.LOST, ORIGIN));
		assertThat(after(10_000)).isEmpty();
	}

	@Test
	void messagesInAnyOrderAreNotMissed() {
		send(5);
		receive(0, 4, 2, 3, 1);
		assertThat(after(10_000)).isEmpty();
	}

	@Test
	void theLastMessageIsMissedAsWellBecauseItsNumberIsRepeated() {
		send(2);
		receive(0);
		fireIfDue(this.sender, TimeUnit.SECONDS.toNanos(1));
		assertThat(this.reports).isEmpty();
		assertThat(this.sent).hasSize(3);
		assertThat(this.receiver.receive(this.nowNanos, this.sent.get(2))).isNull();
		assertThat(after(2000)).containsExactly(missed(Cause.LOST, ORIGIN));
	}

	@Test
	void aMessageThatWasLostInALongPartitionIsMissedSoonAfterIt() {
		send(2);
		receive(0);
		for (int second = 1; second < 3600; second++) {
			fireIfDue(this.sender, TimeUnit.SECONDS.toNanos(second));
		}
		assertThat(this.sent).as("reminders become rare").hasSizeLessThan(2 + 40);
		int before = this.sent.size();
		for (int second = 3600; second < 3600 * 5 / 4; second++) {
			fireIfDue(this.sender, TimeUnit.SECONDS.toNanos(second));
		}
		assertThat(this.sent).as("but they do not end").hasSize(before + 1);
		this.receiver.receive(this.nowNanos, this.sent.get(before));
		assertThat(after(2000)).containsExactly(missed(Cause.LOST, ORIGIN));
	}

	@Test
	void aNodeThatWasPausedMayHaveMissedMessages() {
		this.receiver.onStall(TimeUnit.MILLISECONDS.toNanos(19_999));
		assertThat(after(0)).isEmpty();
		this.receiver.onStall(TimeUnit.SECONDS.toNanos(20));
		assertThat(after(0)).containsExactly(missed(Cause.PARTITION, null));
	}

	@Test
	void aLongQuietTimeCausesNoReport() {
		this.receiver.joined(this.nowNanos);
		assertThat(after(0)).containsExactly(missed(Cause.JOINED, null));
		assertThat(after(60_000)).isEmpty();
	}

	@Test
	void aNodeThatJoinsMissesWhatWasBeforeAndThenCountsFromTheFirstMessage() {
		this.receiver.joined(this.nowNanos);
		assertThat(after(0)).containsExactly(missed(Cause.JOINED, null));
		send(5);
		receive(3, 4);
		assertThat(after(10_000)).isEmpty();
	}

	@Test
	void allMessagesOfAYoungerMemberAreExpected() {
		this.receiver.joined(this.nowNanos);
		after(5000);
		this.receiver.onEvent(this.nowNanos, new MemberEvent.Joined(ORIGIN, 1));
		send(2);
		receive(1);
		assertThat(after(2000)).containsExactly(missed(Cause.LOST, ORIGIN));
	}

	@Test
	void aMemberThatFailedOrWasRestartedMayHaveSentMore() {
		this.receiver.onEvent(this.nowNanos, new MemberEvent.Failed(ORIGIN, 1, null, 0, Duration.ZERO));
		assertThat(after(0)).containsExactly(missed(Cause.GONE, ORIGIN));
		this.receiver.onEvent(this.nowNanos, new MemberEvent.Joined(ORIGIN, 2));
		assertThat(after(0)).containsExactly(missed(Cause.PARTITION, ORIGIN));
		Member restarted = new MemberRecord(ORIGIN.id(), 2, "origin", ORIGIN.address(), Zone.NONE, ORIGIN.metadata(), 1,
				1, 1);
		this.receiver.onEvent(this.nowNanos, new MemberEvent.Updated(restarted, 1, ORIGIN));
		assertThat(after(0)).usingElementComparator(Contents.IDENTICAL).containsExactly(missed(Cause.GONE, restarted));
	}

	@Test
	void aMemberThatHasLeftMayHandleItsLastRequestsForHalfAMinute() {
		this.receiver.onEvent(this.nowNanos, new MemberEvent.Left(ORIGIN, 1));
		assertThat(after(3999)).isEmpty();
		assertThat(after(1)).as("most requests are short").containsExactly(missed(Cause.GONE, ORIGIN));
		assertThat(after(30_999)).isEmpty();
		assertThat(after(1)).as("a graceful shutdown takes no longer").containsExactly(missed(Cause.GONE, ORIGIN));
		assertThat(after(100_000)).isEmpty();
	}

	@Test
	void ifVeryManyMembersLeaveTheLastReportStandsForSeveral() {
		for (int i = 0; i < LeftMembers.MEMBERS_MAX + 5; i++) {
			this.receiver.onEvent(this.nowNanos, new MemberEvent.Left(ORIGIN, 1));
		}
		assertThat(after(4000)).hasSize(LeftMembers.MEMBERS_MAX)
			.startsWith(missed(Cause.GONE, ORIGIN))
			.endsWith(missed(Cause.GONE, null));
	}

	@Test
	void aReachableZoneAndAnEndedIsolationMeanAPartition() {
		this.receiver.onEvent(this.nowNanos, new NodeEvent.ZoneReachable(Zone.NONE));
		this.receiver.onEvent(this.nowNanos, new NodeEvent.Reconnected());
		assertThat(after(0)).containsExactly(missed(Cause.PARTITION, null), missed(Cause.PARTITION, null));
	}

	@Test
	void ifThereIsNoRoomForAnotherMemberAllAreForgottenAndMissed() {
		send(1);
		for (int i = 1; i <= NumberedTopic.ORIGINS_MAX + 1; i++) {
			Member member = new MemberRecord(new NodeId(i), 1, "m", Address.parse("10.0.0.7:1"), Zone.NONE,
					ORIGIN.metadata(), 1, 1, 1);
			this.receiver.receive(this.nowNanos, message(member, this.sent.get(0).topic(), this.sent.get(0).payload()));
		}
		assertThat(after(0)).containsExactly(missed(Cause.LOST, null));
	}

	@Test
	void aMessageWithoutANumberIsIgnored() {
		assertThat(this.receiver.receive(0, message(ORIGIN, "prices", new byte[3]))).isNull();
	}

}
