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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Flow control for one topic. Its {@link Outlet} gets as credit what is free of a window
 * of messages that some subscriber has not taken. A {@linkplain LoopDetector loop} that
 * finds the window full waits for the next step of each subscriber, but only for a
 * second. One that still holds it up is then <em>left behind</em>, and the topic has no
 * credit until that one has caught up. Only the node thread calls the methods.
 */
final class Pace {

	static final int STEP_BYTES = 64 * 1024;

	/** As much as a connection lets wait. */
	static final int MAX_WINDOW_BYTES = 8 * STEP_BYTES;

	private static final Logger LOGGER = LoggerFactory.getLogger("io.gossip.topics");

	private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1) - 2 * POLL_NANOS;

	/** A burst is over when no loop has asked for credit for this long. */
	private static final long BURST_GAP_NANOS = TimeUnit.SECONDS.toNanos(2);

	/** A subscriber that delays the stages of a loop for longer is ignored. */
	private static final int MAX_STAGE_POLLS = 10;

	/** A caller with more stages than this is not waiting for them. */
	private static final int MAX_STAGES = 10_000;

	private final String topic;

	private final Scheduler scheduler;

	private final Outlet outlet;

	private final Subscribers subscribers;

	private final CoalescingTask polls;

	/** The step that a loop may have to wait for, and all later ones. */
	private final List<Step> steps = new ArrayList<>(List.of(new Step(0, 0, 0)));

	private final List<CompletableFuture<Void>> waiting = new ArrayList<>();

	private final List<CompletableFuture<Void>> stages = new ArrayList<>();

	private final Set<Member> leftBehind = new HashSet<>();

	private long bytes;

	private boolean isQuestionDue;

	/** The polls since all subscribers were last within the window. */
	private int stagePolls;

	private long waitingSinceNanos;

	/**
	 * How long the current burst has been held up, without the waits of a few moments.
	 */
	private long heldNanos;

	Pace(String topic, Scheduler scheduler, Outlet outlet, Subscribers subscribers) {
		this.topic = topic;
		this.scheduler = scheduler;
		this.outlet = outlet;
		this.subscribers = subscribers;
		this.polls = CoalescingTask.delayed(scheduler, POLL_NANOS, this::poll);
		this.waitingSinceNanos = scheduler.nanoTime() - BURST_GAP_NANOS;
	}

	/** Counts messages that have just been published, and asks at every second step. */
	void onPublished(List<byte[]> payloads, long next, long version) {
		for (byte[] payload : payloads) {
			this.bytes += History.ENTRY_BYTES + payload.length;
		}
		if (this.bytes - this.steps.getLast().bytes < STEP_BYTES) {
			return;
		}
		this.steps.add(new Step(this.bytes, next, version));
		while (this.bytes - this.steps.get(1).bytes >= MAX_WINDOW_BYTES) {
			this.steps.removeFirst();
		}
		if (this.isQuestionDue) {
			askAboutLastStep();
		}
		else {
			this.isQuestionDue = true;
		}
	}

	private void askAboutLastStep() {
		this.isQuestionDue = false;
		lacking(this.steps.getLast()).forEach(this.subscribers::ask);
	}

	/** Renews the credit for a call that has found none, and completes that call. */
	void renew(boolean isLoop, CompletableFuture<Void> call) {
		if (isLoop) {
			await(call);
		}
		else {
			this.outlet.setCredit(findFreeBytes());
			limitCredit();
			call.complete(null);
		}
	}

	/**
	 * Keeps the credit of quiet topics from adding up to more than the connections hold.
	 */
	void limitCredit() {
		this.outlet.limitCredit(STEP_BYTES);
	}

	/** Completes the call of a loop once the subscribers permit more messages. */
	private void await(CompletableFuture<Void> call) {
		if (this.waiting.isEmpty()) {
			this.heldNanos = isInBurst(this.scheduler.nanoTime()) ? this.heldNanos : 0;
			this.waitingSinceNanos = this.scheduler.nanoTime();
			// One step is enough even if the window has shrunk, so that a slow listener
			// is not left behind because another topic has begun a burst.
			if (findFreeBytes() < STEP_BYTES / 2 && this.steps.size() > 1 && isTaken(this.steps.getFirst())) {
				this.steps.removeFirst();
				if (this.isQuestionDue && this.steps.size() == 1) {
					askAboutLastStep();
				}
			}
		}
		this.waiting.add(call);
		review();
	}

	boolean isInBurst(long nowNanos) {
		return nowNanos - this.waitingSinceNanos < BURST_GAP_NANOS;
	}

	private List<Member> lacking(Step step) {
		return this.subscribers.lacking(step, this.bytes - step.bytes);
	}

	private boolean isTaken(Step step) {
		return lacking(step).isEmpty();
	}

	private int findFreeBytes() {
		while (this.steps.size() > 1 && isTaken(this.steps.get(1))) {
			this.steps.removeFirst();
		}
		Step oldest = this.steps.getFirst();
		return isTaken(oldest)
				? Math.clamp(this.subscribers.windowBytes() - (this.bytes - oldest.bytes), 0, MAX_WINDOW_BYTES) : 0;
	}

	/**
	 * Completes the stages of an asynchronous loop once the subscribers are within the
	 * window. A caller that waits for its stages would otherwise outrun even fast ones.
	 */
	void completeSoon(Outlet.Batch batch) {
		this.stages.addAll(batch.loopResults);
		reviewStages();
		if (!this.stages.isEmpty()) {
			batch.onDelay.forEach(Runnable::run);
		}
	}

	private void reviewStages() {
		if (this.stages.isEmpty()) {
			return;
		}
		boolean isClose = isTaken(this.steps.getFirst());
		this.stagePolls = isClose ? 0 : this.stagePolls;
		if (isClose || this.stagePolls >= MAX_STAGE_POLLS || this.stages.size() > MAX_STAGES) {
			complete(this.stages);
		}
		else {
			this.polls.request();
		}
	}

	/** Follows news of a subscriber. */
	void review() {
		reviewStages();
		if (this.waiting.isEmpty()) {
			return;
		}
		if (findSlow().isEmpty()) {
			release(findFreeBytes());
		}
		else {
			this.polls.request();
		}
	}

	/** Returns those that hold the topic up, and forgives those that have caught up. */
	private List<Member> findSlow() {
		List<Member> lacking = lacking(this.steps.getFirst());
		this.leftBehind.retainAll(lacking);
		return lacking.stream().filter((member) -> !this.leftBehind.contains(member)).toList();
	}

	private void poll() {
		if (!this.stages.isEmpty()) {
			this.stagePolls++;
			lacking(this.steps.getFirst()).forEach(this.subscribers::ask);
			reviewStages();
		}
		if (this.waiting.isEmpty()) {
			return;
		}
		long waitedNanos = this.scheduler.nanoTime() - this.waitingSinceNanos;
		List<Member> slow = findSlow();
		if (waitedNanos >= POLL_NANOS && !slow.isEmpty() && this.heldNanos < MAX_WAIT_NANOS) {
			this.heldNanos = Math.max(this.heldNanos + POLL_NANOS, waitedNanos);
			if (this.heldNanos >= MAX_WAIT_NANOS) {
				LOGGER.warn(
						"A loop that publishes on topic '{}' has waited a second for {}, which does not take the"
								+ " messages as fast. Check the listeners and the load there",
						this.topic, String.join(", ", slow.stream().map(Member::name).toList()));
			}
		}
		if (waitedNanos > MAX_WAIT_NANOS) {
			this.leftBehind.addAll(slow);
		}
		else {
			slow.forEach(this.subscribers::ask);
		}
		review();
	}

	/** Lets the waiting calls return, whose messages have been published. */
	void release(int creditBytes) {
		this.outlet.setCredit(creditBytes);
		complete(this.waiting);
		complete(this.stages);
	}

	private static void complete(List<CompletableFuture<Void>> calls) {
		calls.forEach((call) -> call.complete(null));
		calls.clear();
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

	/** The members that get the topic's messages directly, which may include this one. */
	interface Subscribers {

		/**
		 * Returns those that are not known to have taken a step.
		 * @param laterBytes how much has been published since
		 */
		List<Member> lacking(Step step, long laterBytes);

		/** Asks one of them how far it has come. */
		void ask(Member subscriber);

		/** Returns the topic's share of what may be on its way to each of them. */
		int windowBytes();

	}

}
