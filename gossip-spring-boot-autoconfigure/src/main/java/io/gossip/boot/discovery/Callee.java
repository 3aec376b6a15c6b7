package io.gossip.boot.discovery;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

import io.gossip.Member;

/**
 * Tracks the calls of this application to one process of a member, and decides whether
 * the member is <em>ejected</em>, which means that the load balancer should avoid it. A
 * call <em>fails</em> if it ends without an answer. Calls <em>hang</em> if they have
 * stayed unanswered far longer than usual, while another instance of the service answers.
 * The lock of the {@link OutlierDetector} guards this class.
 *
 * <p>
 * The states are:
 * <ul>
 * <li><b>Normal:</b> fewer than three calls have failed since the last answer. The third
 * failure ejects the member, and so do calls that hang.
 * <li><b>Ejected, pausing:</b> the member should get no calls until a backoff is over,
 * which is one second at first.
 * <li><b>Ejected, trial due:</b> the backoff is over. The next call is a <em>trial</em>,
 * and its start begins another pause. A trial that fails, or has not ended when the next
 * one starts, doubles the backoff, up to ten seconds.
 * </ul>
 *
 * <p>
 * An answer to any call makes the member normal again. So does the end of a freeze, such
 * as a long GC pause, if all failures came after the freeze began. Time alone never ends
 * an ejection, but {@link OutlierDetector} stops listing it two minutes after the last
 * failure, or once the member is unavailable. After 15 minutes without calls, the
 * detector may forget the member.
 *
 * <p>
 * This class also limits how often failed calls cause a probe, and holds the data of the
 * pings that {@link FreezeDetector} sends.
 */
final class Callee {

	/** The number of unanswered calls in a row after which a member is ejected. */
	static final int MAX_UNANSWERED = 3;

	/** How many calls show what is usual. */
	private static final int SAMPLE = 15;

	/** No member counts as hanging earlier, however quick its service usually is. */
	private static final long HANG_NANOS = TimeUnit.SECONDS.toNanos(10);

	/** A call is overdue once it has waited this many times as long as is usual. */
	private static final int HANG_FACTOR = 4;

	private static final long MIN_OVERDUE_NANOS = TimeUnit.SECONDS.toNanos(3);

	/** How long a member is ejected before the first call tries it again. */
	private static final long MIN_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(1);

	/** The maximum time between two calls that try a member again. */
	private static final long MAX_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(10);

	/**
	 * The minimum time between two probes of a member that is silent. It may be slow, and
	 * more packets would make it slower.
	 */
	private static final long PROBE_NANOS = TimeUnit.SECONDS.toNanos(10);

	/**
	 * How long calls must keep failing before there is a warning. A member that had
	 * crashed would have been declared failed within this time.
	 */
	static final long LASTING_NANOS = TimeUnit.SECONDS.toNanos(15);

	/** How long unanswered calls count as evidence if no further calls follow. */
	private static final long STALE_NANOS = TimeUnit.MINUTES.toNanos(2);

	/**
	 * Beyond this many open calls, the oldest is no longer timed. Spring Cloud does not
	 * report the end of a cancelled call.
	 */
	private static final int MAX_TIMED_CALLS = 1024;

	final Member member;

	final Durations calls = new Durations();

	final Durations pings = new Durations();

	/** The number of pings since the last answer to one. */
	int unansweredPings;

	long pingedNanos;

	private long probedNanos;

	/**
	 * When each open call began, the oldest first. The key is its identity hash, which
	 * keeps no request alive. A collision spoils one duration, but not the median.
	 */
	private final SequencedMap<Integer, Long> startNanos = new LinkedHashMap<>();

	private long calledNanos;

	/** When the call began that was answered last. */
	private long answeredStartNanos;

	/** When the first few calls since the last answer began. */
	private final long[] waitingNanos = new long[SAMPLE];

	/** The number of calls begun since the last answer, up to {@link #SAMPLE}. */
	private int waiting;

	/** The number of failed calls since the last answer. */
	private int failures;

	private long firstFailureNanos;

	private long lastFailureNanos;

	private long backoffNanos = MIN_BACKOFF_NANOS;

	/** When a call may try the member again. Valid only if the member is ejected. */
	private long retryNanos;

	/** Whether a call is trying the member again. */
	private boolean isRetried;

	Callee(Member member, long nowNanos) {
		this.member = member;
		this.calledNanos = nowNanos;
		this.probedNanos = nowNanos - PROBE_NANOS;
	}

	/**
	 * Records the start of a call.
	 * @return whether the call is a trial, which begins another backoff
	 */
	boolean onStart(long nowNanos, Object call) {
		this.startNanos.put(System.identityHashCode(call), nowNanos);
		if (this.startNanos.size() > MAX_TIMED_CALLS) {
			this.startNanos.pollFirstEntry();
		}
		this.calledNanos = nowNanos;
		if (this.waiting < SAMPLE) {
			this.waitingNanos[this.waiting++] = nowNanos;
		}
		if (!isEjected() || isPausing(nowNanos)) {
			return false;
		}
		if (this.isRetried) {
			// The end of the previous trial may never be reported.
			countFailure(nowNanos);
		}
		this.isRetried = true;
		this.retryNanos = nowNanos + this.backoffNanos;
		return true;
	}

	/**
	 * Records an answer, which ends an ejection.
	 * @return whether the member was ejected
	 */
	boolean onAnswer(long nowNanos, Object call) {
		Long sinceNanos = this.startNanos.remove(System.identityHashCode(call));
		if (sinceNanos != null) {
			this.calls.add(nowNanos - sinceNanos);
			this.answeredStartNanos = sinceNanos;
		}
		boolean wasEjected = isEjected();
		this.waiting = 0;
		forgetFailures();
		return wasEjected;
	}

	/**
	 * Records a failed call.
	 * @return whether a backoff begins
	 */
	boolean onFailure(long nowNanos, Object call) {
		this.startNanos.remove(System.identityHashCode(call));
		return countFailure(nowNanos);
	}

	/**
	 * Returns whether a failed call should cause a probe now, and if so, records the
	 * time. A refused connection always causes a probe, without this check.
	 */
	boolean isProbeDue(long nowNanos) {
		boolean isDue = nowNanos - this.probedNanos >= PROBE_NANOS;
		this.probedNanos = isDue ? nowNanos : this.probedNanos;
		return isDue;
	}

	private boolean countFailure(long nowNanos) {
		if (this.failures++ == 0) {
			this.firstFailureNanos = nowNanos;
		}
		this.lastFailureNanos = nowNanos;
		if (this.isRetried) {
			this.isRetried = false;
			this.backoffNanos = Math.min(2 * this.backoffNanos, MAX_BACKOFF_NANOS);
		}
		else if (this.failures != MAX_UNANSWERED) {
			// Most further failures are of calls that started before the ejection.
			return false;
		}
		this.retryNanos = nowNanos + this.backoffNanos;
		return true;
	}

	private void forgetFailures() {
		this.failures = 0;
		this.isRetried = false;
		this.backoffNanos = MIN_BACKOFF_NANOS;
	}

	/**
	 * Forgets the unanswered and the failed calls when a freeze has ended, because the
	 * freeze explains them. Each count is kept if it began before the freeze.
	 */
	void onResumed(long frozenNanos) {
		if (this.waitingNanos[0] - frozenNanos >= 0) {
			this.waiting = 0;
		}
		if (this.firstFailureNanos - frozenNanos >= 0) {
			forgetFailures();
		}
	}

	/**
	 * Forgets the waiting calls and stops reporting an ejection, because the member is
	 * unavailable. Calls that were lost during an outage say nothing about the time after
	 * it.
	 */
	void onUnavailable(long nowNanos) {
		this.waiting = 0;
		this.lastFailureNanos = nowNanos - STALE_NANOS;
	}

	/**
	 * Returns whether enough calls are unanswered that the member may turn out to hang.
	 */
	boolean mayHang(long nowNanos) {
		return this.waiting >= MAX_UNANSWERED && !isEjected() && idleNanos(nowNanos) < STALE_NANOS;
	}

	/**
	 * Returns whether this member's calls hang, judged by another instance of the
	 * service. That instance must have answered a call that began after the first waiting
	 * one, and the waiting calls must be far slower than usual.
	 *
	 * <p>
	 * The other instance's latest call and current wait count as usual too, because the
	 * median does not show at once that the whole service has become slow. A few calls in
	 * a row may be long polls by chance, so they must be far slower than even the slowest
	 * recent call.
	 */
	boolean isHungComparedTo(Callee other, long nowNanos) {
		long otherNanos = Math.max(other.calls.latest, (other.waiting > 0) ? nowNanos - other.waitingNanos[0] : 0);
		long usualNanos = Math.max(otherNanos, Math.max(this.calls.median, other.calls.median));
		long slowestNanos = Math.max(otherNanos, Math.max(this.calls.longest, other.calls.longest));
		return nowNanos - this.waitingNanos[0] >= HANG_NANOS
				&& (areOverdue(MAX_UNANSWERED, slowestNanos, nowNanos) || areOverdue(SAMPLE, usualNanos, nowNanos))
				&& other.calls.count > 0 && other.answeredStartNanos - this.waitingNanos[0] > 0
				&& other.member.service().orElse("").equalsIgnoreCase(this.member.service().orElse(""));
	}

	private boolean areOverdue(int count, long usualNanos, long nowNanos) {
		return this.waiting >= count
				&& nowNanos - this.waitingNanos[count - 1] >= Math.max(MIN_OVERDUE_NANOS, HANG_FACTOR * usualNanos);
	}

	/** Counts the calls that hang as failed, which ejects the member. */
	void onHang(long nowNanos) {
		while (!isEjected()) {
			countFailure(nowNanos);
		}
		this.firstFailureNanos = this.waitingNanos[0];
	}

	boolean isEjected() {
		return this.failures >= MAX_UNANSWERED;
	}

	/** Returns whether the member is ejected, and no trial call is due. */
	boolean isPausing(long nowNanos) {
		return isEjected() && this.retryNanos - nowNanos > 0;
	}

	/** Returns whether the member is ejected, and has recently left a call unanswered. */
	boolean isReported(long nowNanos) {
		return isEjected() && nowNanos - this.lastFailureNanos < STALE_NANOS;
	}

	boolean isFailureLasting() {
		return this.lastFailureNanos - this.firstFailureNanos >= LASTING_NANOS;
	}

	long firstFailureNanos() {
		return this.firstFailureNanos;
	}

	long retryNanos() {
		return this.retryNanos;
	}

	long idleNanos(long nowNanos) {
		return nowNanos - this.calledNanos;
	}

	/** The last few durations of something, in nanoseconds. */
	static final class Durations {

		private final long[] recent = new long[SAMPLE];

		private long count;

		private long latest;

		private long longest;

		long median;

		long shortest = Long.MAX_VALUE;

		void add(long nanos) {
			this.latest = nanos;
			this.recent[(int) (this.count++ % this.recent.length)] = nanos;
			long[] sorted = Arrays.copyOf(this.recent, (int) Math.min(this.count, this.recent.length));
			Arrays.sort(sorted);
			this.shortest = sorted[0];
			this.longest = sorted[sorted.length - 1];
			this.median = sorted[(sorted.length - 1) / 2];
		}

	}

}
