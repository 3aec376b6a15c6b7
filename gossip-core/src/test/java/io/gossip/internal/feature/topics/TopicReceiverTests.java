package io.gossip.internal.feature.topics;

import io.gossip.Member;
import io.gossip.internal.events.Callbacks;
import io.gossip.internal.support.Scheduler;
import io.gossip.internal.support.Warnings;
import io.gossip.testing.VirtualTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class TopicReceiverTests {

	private final VirtualTime time = new VirtualTime();

	private final Scheduler scheduler = this.time.newScheduler();

	private final TopicReceiver topicReceiver = new TopicReceiver("prices", this.scheduler,
			new Callbacks(this.scheduler, new Warnings(() -> 0, () -> "node")), null, new MessageBudget(), 16,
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
	void aDirectMessageThatWasOvertakenOnAnotherConnectionIsDropped() {
		assertThat(accepts(1, 7)).isTrue();
		assertThat(accepts(1, 6)).isFalse();
		assertThat(accepts(1, 9)).isTrue();
		assertThat(accepts(2, 0)).as("after a restart").isTrue();
	}

}
