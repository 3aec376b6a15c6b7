package io.gossip.internal.feature.topics;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.gossip.Member;
import io.gossip.MessagesMissed;
import io.gossip.internal.events.Callbacks;
import io.gossip.internal.protocol.GossipMessage;
import io.gossip.internal.support.Scheduler;
import io.gossip.internal.support.Warnings;
import io.gossip.testing.VirtualTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class TopicReceiverTests {

	private static final Member A = Member.of("orders-1", "10.0.0.7:7946");

	private static final Member B = Member.of("orders-2", "10.0.0.8:7946");

	private final MessageBudget budget = new MessageBudget();

	private final VirtualTime time = new VirtualTime();

	private final Scheduler scheduler = this.time.newScheduler();

	private final TopicReceiver topicReceiver = new TopicReceiver("prices", this.scheduler,
			new Callbacks(this.scheduler, new Warnings(() -> 0, () -> "node")), null, this.budget, 16,
			(member) -> true);

	private boolean accepts(int startId, long number) {
		return this.topicReceiver.checkOrder(Member.of("orders-1", "10.0.0.7:7946"),
				new Envelope(Envelope.Kind.DIRECT, startId, number, 0, new byte[0])) == null;
	}

	@Test
	void theBytesThatAListenerHasTakenMakeRoomAgain() {
		this.topicReceiver.subscribe((message) -> {
		});
		Member publisher = Member.of("orders-1", "10.0.0.7:7946");
		this.topicReceiver.deliver(publisher, new byte[2 << 20]);
		assertThat(this.topicReceiver.requestRoom(publisher)).isFalse();
		this.time.runDue();
		assertThat(this.topicReceiver.requestRoom(publisher)).isTrue();
	}

	@Test
	void messagesAndReportsKeepTheirOrderOfArrival() {
		this.topicReceiver.setHeld(true);
		this.topicReceiver.deliver(A, new byte[] { 1 });
		this.topicReceiver.report(MessagesMissed.Cause.JOINED, null);
		this.topicReceiver.deliver(A, new byte[] { 2 });
		this.topicReceiver.deliverDirect(B, new byte[] { 3 }, () -> {
		});
		this.topicReceiver.deliver(B, new byte[] { 4 });
		this.topicReceiver.report(MessagesMissed.Cause.GONE, B);
		this.topicReceiver.deliver(A, new byte[] { 5 });
		assertThat(takeAll()).containsExactly("1", "JOINED", "2", "3", "4", "GONE", "5");
	}

	@ParameterizedTest
	@CsvSource({ "40, 40", "100, 1" })
	void theBacklogsTakeTurnsOnlyWhileAPublisherMayBeWaiting(int earlierMessages, int position) {
		this.topicReceiver.setHeld(true);
		IntStream.range(0, earlierMessages).forEach((_) -> this.topicReceiver.deliver(A, new byte[16 * 1024]));
		this.topicReceiver.deliver(B, new byte[] { 1 });
		assertThat(takeAll().indexOf("1")).isEqualTo(position);
	}

	private List<String> takeAll() {
		return Stream.generate(this.topicReceiver::poll)
			.takeWhile(Objects::nonNull)
			.map((event) -> (event instanceof GossipMessage message) ? String.valueOf(message.payload()[0])
					: ((MessagesMissed) event).cause().name())
			.toList();
	}

	@Test
	void tinyDirectMessagesBesidePublishedOnesStayWithinSixteenMegabytes() {
		this.topicReceiver.setHeld(true);
		byte[] tiny = new byte[1];
		AtomicBoolean maySend = new AtomicBoolean(true);
		for (int taken = 0; taken < 1_500_000; taken++) {
			while (this.topicReceiver.requestRoom(A)) {
				this.topicReceiver.deliver(A, tiny);
			}
			if (maySend.getAndSet(false)) {
				this.topicReceiver.deliverDirect(A, tiny, () -> maySend.set(true));
			}
			this.topicReceiver.poll();
			this.time.runDue();
		}
		long directBytes = MessageBudget.MAX_BYTES - this.budget.freeBytes() - this.topicReceiver.backlogBytes(A);
		assertThat(directBytes).isBetween(15L << 20, (16L << 20) + 1024);
	}

	@Test
	void aDirectMessageThatWasOvertakenOnAnotherConnectionIsDropped() {
		assertThat(accepts(1, 7)).isTrue();
		assertThat(accepts(1, 6)).isFalse();
		assertThat(accepts(1, 9)).isTrue();
		assertThat(accepts(2, 0)).as("after a restart").isTrue();
	}

}
