package io.gossip.internal.feature.topics;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.gossip.Member;
import io.gossip.internal.support.CoalescingTask;
import io.gossip.internal.support.Scheduler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Flow control for one topic. Its {@link PublishBuffer} gets as credit what is free of a
 * window of messages that some subscriber has not taken. The calls of a
 * {@linkplain BurstDetector burst} that find the window full wait in line with their
 * messages, and the first is published when each subscriber has taken another step. One
 * that falls a second short of a minimum rate is <em>left behind</em>, and the topic has
 * no credit until that one has caught up. Only the node thread calls the methods.
 */
final class FlowController {

	static final int MIN_WINDOW_BYTES = 64 * 1024;

	/** As much as may wait on a connection before it refuses the questions. */
	static final int MAX_WINDOW_BYTES = 8 * MIN_WINDOW_BYTES;

	/** Small enough for a listener that shares its time among a dozen publishers. */
	static final int STEP_BYTES = 16 * 1024;

	/** The subscribers are asked how far they have come after this much. */
	private static final int QUESTION_BYTES = 2 * MIN_WINDOW_BYTES;

	/** A subscriber that is further behind has already lost messages. */
	private static final int MAX_LAG_BYTES = MessageBudget.MAX_BYTES / 2 + History.MAX_BYTES;

	/**
	 * A subscriber must take as many bytes a second as wait in line, but at least one
	 * step and at most this many. A slower one is left behind, so that it does not block
	 * many requests.
	 */
	private static final int MAX_OWED_STEPS = 4;

	private static final Logger LOGGER = LoggerFactory.getLogger("io.gossip.topics");

	private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	/** Waits are counted in polls, so that a stall of this node blames no subscriber. */
	private static final int MAX_WAIT_POLLS = 98;

	/** A burst is over when none of its calls has lacked credit for this long. */
	private static final long BURST_GAP_NANOS = TimeUnit.SECONDS.toNanos(2);

	/** A subscriber that delays the stages of a burst for longer is ignored. */
	private static final int MAX_STAGE_POLLS = 10;

	/** A caller with more stages than this is not waiting for them. */
	private static final int MAX_STAGES = 10_000;

	private final String topic;

	private final Scheduler scheduler;

	private final PublishBuffer publishBuffer;

	private final Subscribers subscribers;

	private final CoalescingTask polls;

	/** The step at which the window begins, and all later ones. */
	private final List<Step> steps = new ArrayList<>(List.of(new Step(0, 0, 0)));

	/** The calls of a burst whose messages are not published yet, one for each thread. */
	private final Deque<Call> line = new ArrayDeque<>();

	private final List<CompletableFuture<Void>> stages = new ArrayList<>();

	private final Set<Member> leftBehind = new HashSet<>();

	/** The step for which the first call of the line is waiting. */
	private @Nullable Step awaited;

	private long bytes;

	/** How many bytes had been published when the subscribers were last asked. */
	private long askedBytes;

	/** The polls since all subscribers were last within the window. */
	private int stagePolls;

	/** The polls for which the line has waited, less what the steps since have earned. */
	private int waitPolls;

	/**
	 * The polls for which the whole burst has waited, without the waits of a few moments.
	 */
	private int burstPolls;

	private long burstNanos;

	FlowController(String topic, Scheduler scheduler, PublishBuffer publishBuffer, Subscribers subscribers) {
		this.topic = topic;
		this.scheduler = scheduler;
		this.publishBuffer = publishBuffer;
		this.subscribers = subscribers;
		this.polls = CoalescingTask.delayed(scheduler, POLL_NANOS, this::poll);
		this.burstNanos = scheduler.nanoTime() - BURST_GAP_NANOS;
	}

	/** Counts messages that have just been published. */
	void onPublished(List<byte[]> payloads, long next, long version) {
		long number = next - payloads.size();
		for (byte[] payload : payloads) {
			number++;
			this.bytes += History.ENTRY_BYTES + payload.length;
			if (this.bytes - this.steps.getLast().bytes >= STEP_BYTES) {
				this.steps.add(new Step(this.bytes, number, version));
			}
		}
		if (this.bytes - this.askedBytes >= QUESTION_BYTES) {
			slideWindow();
			ask(this.steps.getLast());
		}
	}

	private void ask(Step step) {
		this.askedBytes = this.bytes;
		lacking(step).forEach(this.subscribers::ask);
	}

	/**
	 * Runs a call that has found no credit, and renews that.
	 * @param isBurst whether the call waits for its turn, instead of running at once
	 */
	void submit(Runnable publication, CompletableFuture<Void> result, boolean isBurst) {
		if (isBurst) {
			this.burstPolls = isInBurst(this.scheduler.nanoTime()) ? this.burstPolls : 0;
			this.burstNanos = this.scheduler.nanoTime();
			this.line.add(new Call(publication, result));
			if (this.line.size() == 1) {
				review();
			}
		}
		else {
			publication.run();
			this.publishBuffer.setCredit(this.line.isEmpty() ? Math.min(findFreeBytes(), MIN_WINDOW_BYTES) : 0);
			result.complete(null);
		}
	}

	/**
	 * Keeps the credit of quiet topics from adding up to more than the connections hold.
	 */
	void limitCredit() {
		this.publishBuffer.limitCredit(MIN_WINDOW_BYTES);
	}

	boolean isInBurst(long nowNanos) {
		return !this.line.isEmpty() || nowNanos - this.burstNanos < BURST_GAP_NANOS;
	}

	private List<Member> lacking(Step step) {
		return this.subscribers.lacking(step, this.bytes - step.bytes);
	}

	private Step nextStep() {
		return this.steps.get(Math.min(1, this.steps.size() - 1));
	}

	private void slideWindow() {
		while (this.steps.size() > 1 && isPassed(nextStep())) {
			Step start = this.steps.removeFirst();
			Step end = this.steps.getFirst();
			long takenBytes = end.bytes - start.bytes;
			long lineBytes = this.line.size() * takenBytes / Math.max(end.next - start.next, 1);
			long owedBytes = Math.clamp(lineBytes, STEP_BYTES, MAX_OWED_STEPS * STEP_BYTES);
			this.waitPolls = Math.clamp(this.waitPolls - MAX_WAIT_POLLS * takenBytes / owedBytes, 0, MAX_WAIT_POLLS);
		}
	}

	/**
	 * Subscribers that are left behind keep the window full without holding it back, and
	 * are forgiven once they are within it.
	 */
	private boolean isPassed(Step step) {
		long lagBytes = this.bytes - step.bytes;
		List<Member> lacking = lacking(step);
		this.leftBehind.retainAll(lacking);
		if (lagBytes >= MAX_LAG_BYTES) {
			this.leftBehind.addAll(lacking);
		}
		return lacking.isEmpty() || (lagBytes >= MAX_WINDOW_BYTES && this.leftBehind.containsAll(lacking));
	}

	private int findFreeBytes() {
		slideWindow();
		return Math.clamp(this.subscribers.windowBytes() - (this.bytes - this.steps.getFirst().bytes), 0,
				MAX_WINDOW_BYTES);
	}

	/**
	 * Completes the stages of an asynchronous burst once the subscribers are within the
	 * window. A caller that waits for its stages would otherwise outrun even fast ones.
	 */
	void completeSoon(PublishBuffer.Batch batch) {
		this.stages.addAll(batch.burstResults);
		reviewStages();
		if (!this.stages.isEmpty()) {
			batch.onDelay.forEach(Runnable::run);
		}
	}

	private void reviewStages() {
		if (this.stages.isEmpty()) {
			return;
		}
		slideWindow();
		boolean isClose = this.bytes - nextStep().bytes < MAX_WINDOW_BYTES;
		this.stagePolls = isClose ? 0 : this.stagePolls;
		if (isClose || this.stagePolls >= MAX_STAGE_POLLS || this.stages.size() > MAX_STAGES) {
			complete(this.stages);
		}
		else {
			this.polls.request();
		}
	}

	private static void complete(List<CompletableFuture<Void>> results) {
		results.forEach((result) -> result.complete(null));
		results.clear();
	}

	/** Follows news of a subscriber. */
	void review() {
		reviewStages();
		if (this.line.isEmpty()) {
			return;
		}
		List<CompletableFuture<Void>> results = new ArrayList<>();
		while (!this.line.isEmpty() && mayProceed()) {
			results.add(runFirst());
		}
		// The callers find the credit when they return.
		this.publishBuffer.setCredit(this.line.isEmpty() ? findFreeBytes() : 0);
		complete(results);
	}

	/** Runs the first call of the line, and returns its result, which may have failed. */
	private CompletableFuture<Void> runFirst() {
		this.awaited = null;
		Call call = this.line.remove();
		try {
			call.publication.run();
		}
		catch (RuntimeException | Error ex) {
			call.result.completeExceptionally(ex);
		}
		return call.result;
	}

	/**
	 * Returns whether the first call of the line may run. One step is enough for it even
	 * if the window is overfull, so that only a lack of progress leaves a subscriber
	 * behind.
	 */
	private boolean mayProceed() {
		if (findFreeBytes() >= STEP_BYTES) {
			return true;
		}
		Step step = Objects.requireNonNullElseGet(this.awaited, this::nextStep);
		if (findSlow(step).isEmpty()) {
			return true;
		}
		this.awaited = step;
		if (step.bytes > this.askedBytes) {
			ask(step);
		}
		this.polls.request();
		return false;
	}

	private List<Member> findSlow(Step step) {
		return lacking(step).stream().filter((member) -> !this.leftBehind.contains(member)).toList();
	}

	private void poll() {
		if (!this.stages.isEmpty()) {
			this.stagePolls++;
			ask(nextStep());
		}
		List<Member> slow = (this.awaited != null) ? findSlow(this.awaited) : List.of();
		if (!slow.isEmpty()) {
			if (this.waitPolls++ > 0 && ++this.burstPolls == MAX_WAIT_POLLS - 1) {
				LOGGER.warn(
						"A burst on topic '{}' has waited a second for {}, which does not take the"
								+ " messages as fast. Check the listeners and the load there",
						this.topic, String.join(", ", slow.stream().map(Member::name).toList()));
			}
			if (this.waitPolls >= MAX_WAIT_POLLS) {
				this.leftBehind.addAll(slow);
				this.waitPolls = 0;
			}
			else {
				slow.forEach(this.subscribers::ask);
			}
		}
		review();
	}

	/** Ends all waits, because the node is no member any more. The line's calls fail. */
	void close() {
		this.publishBuffer.setCredit(0);
		while (!this.line.isEmpty()) {
			runFirst().complete(null);
		}
		complete(this.stages);
	}

	private record Call(Runnable publication, CompletableFuture<Void> result) {
	}

	/**
	 * The end of at least {@link #STEP_BYTES} of messages.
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
		 * Returns the subscribers that are not known to have taken a step.
		 * @param laterBytes how much has been published since
		 */
		List<Member> lacking(Step step, long laterBytes);

		/** Asks a subscriber how far it has come. */
		void ask(Member subscriber);

		/** Returns the topic's share of what may be on its way to each of them. */
		int windowBytes();

	}

}
