package io.gossip.boot.discovery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.spi.NodeServices;

/**
 * Finds frozen members before their calls time out. If no call to a member has returned
 * for much longer than usual, this class pings the member's node. A node answers at once
 * however slow its requests are, so the member counts as frozen only while that answer is
 * overdue.
 * <p>
 * Waiting is counted in the ticks of a timer, which runs only while some answer is
 * awaited. A pause of this process, however long, is therefore a single tick.
 */
final class FreezeDetector {

	private static final Duration TICK = Duration.ofMillis(50);

	/**
	 * Neither a call nor a ping is overdue earlier, because busy hosts cause such delays.
	 */
	private static final int MIN_TIMEOUT_TICKS = 2;

	/** The timeout of a ping if nothing is known about the member's distance. */
	private static final int UNKNOWN_DISTANCE_TICKS = 20;

	/** An overdue ping is repeated at this interval at first. */
	private static final int REPEAT_TICKS = 5;

	private static final int LATE_REPEAT_TICKS = 20;

	/**
	 * This many pings take seven seconds. If a member answers none and is still not
	 * suspected, others reach it, so it is the path that is broken. Its silence then
	 * means nothing until it has answered again.
	 */
	private static final int MAX_UNANSWERED = 12;

	/** The minimum time between two pings over a broken path. */
	private static final long RECHECK_NANOS = TimeUnit.MINUTES.toNanos(1);

	private final Object lock;

	private final Supplier<ClusterView> view;

	private final NodeServices services;

	private final NodeServices.TaskQueue timer;

	private final Consumer<Member> onChange;

	private final Consumer<Member> onResumed;

	/** The members that have got a call since their last sign of life. */
	private final Map<Callee, Silence> silences = new LinkedHashMap<>();

	private boolean isTicking;

	/**
	 * Creates a detector, which calls its listeners without holding the lock.
	 * @param lock guards the callees and this detector, and is held by its callers
	 * @param onChange is told when a member begins to count as frozen, or ceases to
	 * without having answered
	 * @param onResumed is told when a frozen member answers a ping
	 */
	FreezeDetector(Object lock, Supplier<ClusterView> view, NodeServices services, Consumer<Member> onChange,
			Consumer<Member> onResumed) {
		this.lock = lock;
		this.view = view;
		this.services = services;
		this.timer = services.newTaskQueue();
		this.onChange = onChange;
		this.onResumed = onResumed;
	}

	void onStart(Callee callee, long nowNanos) {
		this.silences.computeIfAbsent(callee, (silent) -> new Silence(silent, nowNanos));
		if (!this.isTicking) {
			this.isTicking = true;
			this.timer.schedule(TICK, this::tick);
		}
	}

	/** Returns whether the member was frozen. */
	boolean onAnswer(Callee callee) {
		Silence silence = this.silences.remove(callee);
		return silence != null && silence.end();
	}

	boolean isFrozen(Callee callee) {
		Silence silence = this.silences.get(callee);
		return silence != null && silence.isFrozen();
	}

	private void tick() {
		List<Member> changed = new ArrayList<>();
		synchronized (this.lock) {
			for (Silence silence : List.copyOf(this.silences.values())) {
				boolean wasFrozen = isFrozen(silence.callee);
				advance(silence);
				if (isFrozen(silence.callee) != wasFrozen) {
					changed.add(silence.callee.member);
				}
			}
			this.isTicking = !this.silences.isEmpty();
			if (this.isTicking) {
				this.timer.schedule(TICK, this::tick);
			}
		}
		changed.forEach(this.onChange);
	}

	private void advance(Silence silence) {
		silence.ticks++;
		if (!isAlive(silence.callee.member)) {
			silence.callee.unansweredPings = 0;
			this.silences.remove(silence.callee);
		}
		else if (silence.isPingDue() && !ping(silence)) {
			this.silences.remove(silence.callee);
		}
	}

	/** For any other member, the view already decides whether it gets calls. */
	private boolean isAlive(Member member) {
		ClusterView current = this.view.get();
		return !current.unreachableZones().contains(member.zone()) && current.find(member.id())
			.filter((status) -> status.state() == MemberState.ALIVE && status.member().startId() == member.startId())
			.isPresent();
	}

	/** Returns whether an answer can be expected. */
	private boolean ping(Silence silence) {
		long nowNanos = this.services.nanoTime();
		Callee callee = silence.callee;
		if (callee.unansweredPings >= MAX_UNANSWERED && nowNanos - callee.pingedNanos < RECHECK_NANOS) {
			return false;
		}
		callee.pingedNanos = nowNanos;
		return this.services.ping(callee.member, this.timer, () -> onPingAnswered(silence, nowNanos))
				&& ++callee.unansweredPings <= MAX_UNANSWERED;
	}

	private void onPingAnswered(Silence silence, long sentNanos) {
		Callee callee = silence.callee;
		synchronized (this.lock) {
			callee.unansweredPings = 0;
			callee.pings.add(this.services.nanoTime() - sentNanos);
			this.silences.remove(callee, silence);
			if (!silence.end()) {
				return;
			}
			callee.onResumed(silence.sinceNanos);
		}
		this.onResumed.accept(callee.member);
	}

	private static long timeoutTicks(long nanos) {
		return Math.max(MIN_TIMEOUT_TICKS, nanos / TICK.toNanos() + 1);
	}

	/** The time from the start of a call to the member's next sign of life. */
	private static final class Silence {

		private final Callee callee;

		private final long sinceNanos;

		private final long pingTimeoutTicks;

		/** The ticks since the first ping. The number is negative before that. */
		private long ticks;

		private Silence(Callee callee, long sinceNanos) {
			this.callee = callee;
			this.sinceNanos = sinceNanos;
			// The fastest answer of either kind shows the distance. If the first call
			// is not quick enough for that, a ping follows at the next tick.
			long roundTripNanos = Math.min(callee.calls.shortest, callee.pings.shortest);
			boolean isKnown = roundTripNanos != Long.MAX_VALUE;
			this.pingTimeoutTicks = isKnown ? timeoutTicks(4 * roundTripNanos) : UNKNOWN_DISTANCE_TICKS;
			// The timer may be running already, so its next tick does not count.
			this.ticks = -1 - (isKnown ? timeoutTicks(2 * callee.calls.median) : 0);
		}

		/** A second ping goes out in time to make up for the loss of the first. */
		private boolean isPingDue() {
			long overdue = this.ticks - this.pingTimeoutTicks;
			if (overdue < 0) {
				return this.ticks == 0 || this.ticks == this.pingTimeoutTicks / 2;
			}
			return overdue % ((overdue < LATE_REPEAT_TICKS) ? REPEAT_TICKS : LATE_REPEAT_TICKS) == 0;
		}

		private boolean isFrozen() {
			return this.ticks >= this.pingTimeoutTicks;
		}

		/** Returns whether this answer is the first since the member froze. */
		private boolean end() {
			boolean wasFrozen = isFrozen();
			this.ticks = 0;
			return wasFrozen;
		}

	}

}
