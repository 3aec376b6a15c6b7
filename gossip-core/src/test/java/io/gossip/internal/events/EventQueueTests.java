package io.gossip.internal.events;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.gossip.ClusterEvent;
import io.gossip.ClusterView;
import io.gossip.Subscription;
import io.gossip.internal.support.Warnings;
import io.gossip.testing.CapturedLog;
import io.gossip.testing.Events;
import io.gossip.testing.VirtualTime;
import org.junit.jupiter.api.Test;

import static io.gossip.testing.Events.failed;
import static io.gossip.testing.Events.joined;
import static io.gossip.testing.Events.left;
import static org.assertj.core.api.Assertions.assertThat;

class EventQueueTests {

	private static final int MAX_QUEUE = 16;

	private final VirtualTime time = new VirtualTime();

	private final Callbacks callbacks = new Callbacks(this.time.newScheduler(), new Warnings(() -> 0, () -> "node"));

	private final EventQueue queue = new EventQueue(this.callbacks, MAX_QUEUE);

	private final List<ClusterEvent> seen = new ArrayList<>();

	@Test
	void eventsAreDeliveredInOrderByOneTaskAndWatchedByOneTimer() {
		this.queue.subscribe(this.seen::add);
		assertThat(this.time.pending()).isZero();
		List<ClusterEvent> sent = IntStream.rangeClosed(1, MAX_QUEUE).mapToObj(Events::joined).toList();
		sent.forEach(this.queue::publish);
		assertThat(this.time.pending()).isEqualTo(2);
		this.time.runDue();
		assertThat(this.seen).containsExactlyElementsOf(sent);
	}

	@Test
	void theOtherListenersGetAnEventAfterOneThrows() {
		this.queue.subscribe((event) -> {
			throw new IllegalStateException("planted");
		});
		this.queue.subscribe((event) -> {
			throw new LinkageError("planted, too");
		});
		this.queue.subscribe(this.seen::add);
		List.of(joined(1), joined(2)).forEach(this.queue::publish);
		this.time.runDue();
		assertThat(this.seen).hasSize(2);
		assertThat(this.callbacks.errorCount()).isEqualTo(4);
	}

	@Test
	void noMoreEventsThanTheLimitWaitAndMergedOnesAreCounted() {
		this.queue.subscribe(this.seen::add);
		this.queue.publish(joined(1));
		this.time.runDue();
		for (int i = 0; i < 1000; i++) {
			List.of(failed(1), joined(1)).forEach(this.queue::publish);
			assertThat(this.queue.queued()).isLessThanOrEqualTo(MAX_QUEUE + 1);
		}
		this.queue.publish(left(1));
		this.time.runDue();
		assertThat(this.seen).endsWith(left(1));
		assertThat(this.queue.coalesced()).isPositive().isEqualTo(2002 - this.seen.size());
	}

	@Test
	void oneEventPerMemberIsKeptEvenAboveTheLimit() {
		this.queue.subscribe(this.seen::add);
		IntStream.rangeClosed(1, 10 * MAX_QUEUE).mapToObj(Events::joined).forEach(this.queue::publish);
		this.time.runDue();
		assertThat(this.seen).hasSize(10 * MAX_QUEUE);
		assertThat(this.queue.coalesced()).isZero();
	}

	@Test
	void closingDeliversTheQueuedEventsAndNoLaterOnes() {
		this.queue.subscribe(this.seen::add);
		List.of(joined(1), joined(2)).forEach(this.queue::publish);
		this.callbacks.close(Duration.ofSeconds(2));
		this.queue.publish(joined(3));
		this.time.run(Duration.ofMinutes(1));
		assertThat(this.time.pending()).isZero();
		assertThat(this.callbacks.warnings().texts()).isEmpty();
		assertThat(this.seen).containsExactly(joined(1), joined(2));
	}

	@Test
	void aListenerThatClosesItsNodeDoesNotWaitForItselfAndGetsNothingMore() {
		this.queue.subscribe((event) -> {
			this.seen.add(event);
			this.callbacks.close(Duration.ofSeconds(2));
		});
		List.of(joined(1), joined(2)).forEach(this.queue::publish);
		this.time.runDue();
		assertThat(this.seen).containsExactly(joined(1));
		assertThat(this.callbacks.nanoTime()).isZero();
	}

	@Test
	void theEventsThatTheLogHoldsBackAreLoggedWhenTheNodeIsClosed() {
		ClusterEvents events = new ClusterEvents(this.callbacks, MAX_QUEUE,
				new MembershipLog(ClusterView::of, () -> Events.member(9)));
		List.of(failed(1), failed(2)).forEach(events::onEvent);
		try (CapturedLog log = new CapturedLog()) {
			this.callbacks.close(Duration.ofSeconds(2));
			assertThat(log.linesWith("failed: the process")).singleElement().asString().contains("m1, m2");
		}
	}

	@Test
	void aClosedSubscriptionDoesNotEvenGetTheEventThatIsBeingDelivered() {
		List<Subscription> later = new ArrayList<>();
		this.queue.subscribe((event) -> later.forEach(Subscription::close));
		later.add(this.queue.subscribe(this.seen::add));
		this.queue.subscribe(this.seen::add);
		this.queue.publish(joined(1));
		this.time.runDue();
		assertThat(this.seen).containsExactly(joined(1));
	}

	@Test
	void anInterruptedListenerDoesNotAffectTheNextEvent() {
		List<Boolean> interrupted = new ArrayList<>();
		this.queue.subscribe((event) -> {
			interrupted.add(Thread.currentThread().isInterrupted());
			Thread.currentThread().interrupt();
		});
		List.of(joined(1), joined(2)).forEach(this.queue::publish);
		this.time.runDue();
		assertThat(interrupted).containsExactly(false, false);
	}

}
