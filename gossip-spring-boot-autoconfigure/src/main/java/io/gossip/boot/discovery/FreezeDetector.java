package io.gossip.boot.discovery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.spi.NodeServices;
import org.jspecify.annotations.Nullable;

/**
 * Finds frozen members before their calls time out. If no call to a member has returned
 * for much longer than usual, this class pings the member's node. A node answers at once
 * however slow its requests are, so the member counts as frozen only while that answer is
 * overdue.
 * <p>
 * Waiting is counted in the ticks of a timer, which runs only while some answer is
 * awaited. A pause of this process, however long, is therefore a single tick. The class
 * is thread-safe.
 */
final class FreezeDetector {

	private static final Duration TICK = Duration.ofMillis(50);

	/**
	 * Neither a call nor a ping is overdue earlier, because busy hosts cause such delays.
	 */
	private static final int PATIENCE_TICKS_MIN = 2;

	/** The patience with a ping if nothing is known about the member's distance. */
	private static final int UNKNOWN_DISTANCE_TICKS = 20;

	/** An overdue ping is repeated at this interval at first. */
	private static final int REPEAT_TICKS = 5;

	private static final int LATE_REPEAT_TICKS = 20;

	/**
	 * This many pings take seven seconds. If a member answers none and is still not
	 * suspected, others reach it, so it is the path that is broken. Its silence then
	 * means nothing until it has answered again.
	 */
	private static final int UNANSWERED_MAX = 12;

	/** The minimum time between two pings over a broken path. */
	private static final long RECHECK_NANOS = TimeUnit.MINUTES.toNanos(1);

	/**
	 * Beyond this many open calls to a member, the oldest is no longer timed. Spring
	 * Cloud does not report the end of a cancelled call.
	 */
	private static final int TIMED_CALLS_MAX = 1024;

	private final Supplier<ClusterView> view;

	private final NodeServices services;

	private final NodeServices.TaskQueue timer;

	private final Consumer<Member> onChange;

	private final ObjLongConsumer<Member> onResumed;

	private final Map<NodeId, Callee> callees = new HashMap<>();

	/** The members that have got a call since their last sign of life. */
	private final Map<Callee, Silence> silences = new LinkedHashMap<>();

	private boolean isTicking;

	/**
	 * Creates a detector, which calls its listeners without holding a lock.
	 * @param onChange is told when a member begins to count as frozen, or ceases to
	 * without having answered
	 * @param onResumed is told when a frozen member answers, and when its silence began
	 */
	FreezeDetector(Supplier<ClusterView> view, NodeServices services, Consumer<Member> onChange,
			ObjLongConsumer<Member> onResumed) {
		this.view = view;
		this.services = services;
		this.timer = services.newTaskQueue();
		this.onChange = onChange;
		this.onResumed = onResumed;
	}

	synchronized void onStart(Member member, Object call) {
		long nowNanos = this.services.nanoTime();
		Callee callee = find(member);
		if (callee == null) {
			ClusterView current = this.view.get();
			this.callees.keySet().removeIf((id) -> current.find(id).isEmpty());
			callee = new Callee(member);
			this.callees.put(member.id(), callee);
		}
		callee.onStart(nowNanos, call);
		this.silences.computeIfAbsent(callee, (silent) -> new Silence(silent, nowNanos));
		if (!this.isTicking) {
			this.isTicking = true;
			this.timer.schedule(TICK, this::tick);
		}
	}

	void onEnd(Member member, Object call, boolean isAnswered) {
		Silence ended;
		synchronized (this) {
			Callee callee = find(member);
			if (callee != null) {
				callee.onEnd(this.services.nanoTime(), call, isAnswered);
			}
			ended = isAnswered ? this.silences.remove(callee) : null;
		}
		if (ended != null) {
			end(ended);
		}
	}

	synchronized boolean isFrozen(Member member) {
		Silence silence = this.silences.get(find(member));
		return silence != null && silence.isFrozen();
	}

	private @Nullable Callee find(Member member) {
		Callee callee = this.callees.get(member.id());
		return (callee != null && callee.member.startId() == member.startId()) ? callee : null;
	}

	private void tick() {
		List<Member> changed = new ArrayList<>();
		synchronized (this) {
			for (Silence silence : List.copyOf(this.silences.values())) {
				Member member = silence.callee.member;
				boolean wasFrozen = isFrozen(member);
				advance(silence);
				if (isFrozen(member) != wasFrozen) {
					changed.add(member);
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
			silence.callee.unanswered = 0;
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
		if (callee.unanswered >= UNANSWERED_MAX && nowNanos - callee.pingedNanos < RECHECK_NANOS) {
			return false;
		}
		callee.pingedNanos = nowNanos;
		return this.services.ping(callee.member, this.timer, () -> onPingAnswered(silence, nowNanos))
				&& ++callee.unanswered <= UNANSWERED_MAX;
	}

	private void onPingAnswered(Silence silence, long sentNanos) {
		synchronized (this) {
			silence.callee.unanswered = 0;
			silence.callee.pings.add(this.services.nanoTime() - sentNanos);
			this.silences.remove(silence.callee, silence);
		}
		end(silence);
	}

	/**
	 * Handles an answer. Several pings of one silence may get one, but only the first
	 * counts.
	 */
	private void end(Silence silence) {
		synchronized (this) {
			if (!silence.isFrozen()) {
				return;
			}
			silence.ticks = 0;
		}
		this.onResumed.accept(silence.callee.member, silence.sinceNanos);
	}

	private static long patienceTicks(long nanos) {
		return Math.max(PATIENCE_TICKS_MIN, nanos / TICK.toNanos() + 1);
	}

	/** What is usual for one process. */
	private static final class Callee {

		private final Member member;

		private final Durations calls = new Durations();

		private final Durations pings = new Durations();

		/**
		 * When each open call began, the oldest first. The key is its identity hash,
		 * which keeps no request alive. A collision spoils one duration, but not the
		 * median.
		 */
		private final Map<Integer, Long> startNanos = new LinkedHashMap<>();

		/** The number of pings since the last answer to one. */
		private int unanswered;

		private long pingedNanos;

		private Callee(Member member) {
			this.member = member;
		}

		private void onStart(long nowNanos, Object call) {
			this.startNanos.put(System.identityHashCode(call), nowNanos);
			if (this.startNanos.size() > TIMED_CALLS_MAX) {
				this.startNanos.remove(this.startNanos.keySet().iterator().next());
			}
		}

		private void onEnd(long nowNanos, Object call, boolean isAnswered) {
			Long sinceNanos = this.startNanos.remove(System.identityHashCode(call));
			if (sinceNanos != null && isAnswered) {
				this.calls.add(nowNanos - sinceNanos);
			}
		}

	}

	/** The time from the start of a call to the member's next sign of life. */
	private static final class Silence {

		private final Callee callee;

		private final long sinceNanos;

		private final long pingPatience;

		/** The ticks since the first ping. The number is negative before that. */
		private long ticks;

		private Silence(Callee callee, long sinceNanos) {
			this.callee = callee;
			this.sinceNanos = sinceNanos;
			// The fastest answer of either kind shows the distance. If the first call
			// is not quick enough for that, a ping follows at the next tick.
			long roundTripNanos = Math.min(callee.calls.shortest, callee.pings.shortest);
			boolean isKnown = roundTripNanos != Long.MAX_VALUE;
			this.pingPatience = isKnown ? patienceTicks(4 * roundTripNanos) : UNKNOWN_DISTANCE_TICKS;
			// The timer may be running already, so its next tick does not count.
			this.ticks = -1 - (isKnown ? patienceTicks(2 * callee.calls.median) : 0);
		}

		/** A second ping goes out in time to make up for the loss of the first. */
		private boolean isPingDue() {
			long overdue = this.ticks - this.pingPatience;
			if (overdue < 0) {
				return this.ticks == 0 || this.ticks == this.pingPatience / 2;
			}
			return overdue % ((overdue < LATE_REPEAT_TICKS) ? REPEAT_TICKS : LATE_REPEAT_TICKS) == 0;
		}

		private boolean isFrozen() {
			return this.ticks >= this.pingPatience;
		}

	}

	/** The last few durations of something, in nanoseconds. */
	private static final class Durations {

		private final long[] latest = new long[15];

		private long count;

		private long median;

		private long shortest = Long.MAX_VALUE;

		private void add(long nanos) {
			this.latest[(int) (this.count++ % this.latest.length)] = nanos;
			long[] sorted = Arrays.copyOf(this.latest, (int) Math.min(this.count, this.latest.length));
			Arrays.sort(sorted);
			this.shortest = sorted[0];
			this.median = sorted[(sorted.length - 1) / 2];
		}

	}

}
