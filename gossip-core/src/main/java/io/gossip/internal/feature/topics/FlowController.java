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
 * Flow control for one topic. It keeps a {@linkplain BurstDetector burst} from outrunning
 * the subscribers, and never makes any other call wait. Only the node thread calls the
 * methods.
 *
 * <p>
 * The published bytes are divided into {@linkplain Step steps} of 16 KB. The
 * <em>window</em> begins at the last step that all subscribers have taken, and what is
 * free of it is the <em>credit</em> of the {@link PublishBuffer}, within which a call
 * returns without coming here. A call without credit is {@linkplain #submit submitted},
 * and finds the topic in one of three states:
 * <ul>
 * <li><b>Flowing:</b> the line is empty and the window has room. The call is published at
 * once, and renews the credit: to the free window for a burst, and to at most 64 KB
 * otherwise.
 * <li><b>Waiting:</b> the window is full, and the calls of a burst are in {@link #line}.
 * The first is published when every subscriber has taken the {@link #awaited} step, for
 * which they are polled every 10 ms. Other calls are published at once.
 * <li><b>Left behind:</b> a subscriber has missed the minimum rate, or is so far back
 * that it has lost messages. The line no longer waits for it, but it keeps the window
 * full, so that every call comes here. It is forgiven once it is within 512 KB.
 * </ul>
 *
 * <p>
 * The minimum rate rises with the line, so that a slow subscriber cannot block many
 * requests. A subscriber is left behind when the line's <em>debt</em>, which
 * {@link #waitPolls} counts, reaches a second:
 *
 * <pre>
 * rate = clamp(bytes in line, 16 KB, 64 KB) per second
 * debt = max(0, debt + time waited - bytes taken / rate)
 * </pre>
 *
 * <p>
 * These invariants hold after each call of a method:
 * <ul>
 * <li>The line is served in order. A call in it has published nothing, and an interrupted
 * thread may not enter again, so the line holds about one message for each thread.
 * <li>While the line is not empty, there is no credit, and a poll is planned.
 * <li>Time is counted in polls, so that a stall of this node blames no subscriber.
 * </ul>
 *
 * <p>
 * An asynchronous burst needs no credit and never enters the line. Only its
 * {@link #stages} wait, until the subscribers are within 512 KB or for ten polls.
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

	/** The upper bound of the minimum rate, in steps per second. */
	private static final int MAX_OWED_STEPS = 4;

	private static final Logger LOGGER = LoggerFactory.getLogger("io.gossip.topics");

	private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	/** The debt of about a second, at which a subscriber is left behind. */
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
	 * if the window is overfull, so that a subscriber is judged only by its rate.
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
						"A burst on topic '{}' has waited a second for {}, which accepts messages more slowly"
								+ " than they are published. If it is too slow, this node stops waiting for it,"
								+ " and it can lose messages. Check the listeners and the load on that instance",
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
