package io.gossip.internal.topics;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.gossip.Member;
import io.gossip.internal.support.CoalescingTask;
import io.gossip.internal.support.Scheduler;

/**
 * Flow control for the blocking {@code publish} on one topic. The call that renews the
 * credit of its {@link Outlet} waits while a subscriber is too far behind, but only for a
 * second. A subscriber that still holds it up is then <em>left behind</em>, and the topic
 * has no credit until that one has caught up. Only the node thread calls the methods.
 */
final class Pace {

	private static final int STEP_BYTES = Outlet.CREDIT_BYTES;

	/** With two more steps, this stays within what a connection lets wait. */
	private static final int WINDOW_BYTES = 4 * STEP_BYTES;

	private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final Scheduler scheduler;

	private final Outlet outlet;

	private final Subscribers subscribers;

	private final CoalescingTask polls;

	/** The steps since the last that is a whole window back, the oldest first. */
	private final List<Step> steps = new ArrayList<>(List.of(new Step(0, 0, 0)));

	private final List<CompletableFuture<Void>> waiting = new ArrayList<>();

	private final Set<Member> leftBehind = new HashSet<>();

	private long bytes;

	private boolean isQuestionDue;

	private long waitingSinceNanos;

	Pace(Scheduler scheduler, Outlet outlet, Subscribers subscribers) {
		this.scheduler = scheduler;
		this.outlet = outlet;
		this.subscribers = subscribers;
		this.polls = CoalescingTask.delayed(scheduler, POLL_NANOS, this::poll);
	}

	/** Counts messages that have just been published, and asks at every second step. */
	void onPublished(List<byte[]> payloads, long next, long version) {
		for (byte[] payload : payloads) {
			this.bytes += History.ENTRY_BYTES + payload.length;
		}
		if (this.bytes - this.steps.getLast().bytes < STEP_BYTES) {
			return;
		}
		Step step = new Step(this.bytes, next, version);
		this.steps.add(step);
		while (this.bytes - this.steps.get(1).bytes >= WINDOW_BYTES) {
			this.steps.removeFirst();
		}
		if (this.isQuestionDue) {
			this.subscribers.lacking(step).forEach(this.subscribers::ask);
		}
		this.isQuestionDue = !this.isQuestionDue;
	}

	/** Completes a call once the subscribers permit more messages. */
	void renew(CompletableFuture<Void> call) {
		if (this.waiting.isEmpty()) {
			this.waitingSinceNanos = this.scheduler.nanoTime();
		}
		this.waiting.add(call);
		review();
	}

	/** Follows news of a subscriber. */
	void review() {
		if (this.waiting.isEmpty()) {
			return;
		}
		if (findSlow().isEmpty()) {
			release(this.leftBehind.isEmpty() ? Outlet.CREDIT_BYTES : 0);
		}
		else {
			this.polls.request();
		}
	}

	/** Returns those that hold the topic up, and forgives those that have caught up. */
	private List<Member> findSlow() {
		List<Member> lacking = this.subscribers.lacking(this.steps.getFirst());
		this.leftBehind.retainAll(lacking);
		return lacking.stream().filter((member) -> !this.leftBehind.contains(member)).toList();
	}

	private void poll() {
		if (this.waiting.isEmpty()) {
			return;
		}
		if (this.scheduler.nanoTime() - this.waitingSinceNanos > MAX_WAIT_NANOS - 2 * POLL_NANOS) {
			this.leftBehind.addAll(findSlow());
		}
		findSlow().forEach(this.subscribers::ask);
		review();
	}

	/** Lets the waiting calls return, whose messages have been published. */
	void release(int creditBytes) {
		this.outlet.setCredit(creditBytes);
		this.waiting.forEach((call) -> call.complete(null));
		this.waiting.clear();
	}

	/**
	 * The end of about 64 KB of messages.
	 *
	 * @param bytes how much had been published then
	 * @param next the number of the next message
	 * @param version that of the publisher
	 */
	record Step(long bytes, long next, long version) {

	}

	/** The members that get the topic's messages directly. */
	interface Subscribers {

		/** Returns those that are not known to have taken a step. */
		List<Member> lacking(Step step);

		/** Asks one of them how far it has come. */
		void ask(Member subscriber);

	}

}
