package io.gossip.boot.cache;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * Tells a direct put that fills a cache from one that changes a value. If fills were
 * sent, the instances would evict each other's entries on every call. A put fills if it
 * answers a miss, runs inside a load, or warms the cache up. Any thread may call the
 * methods.
 */
final class Fills {

	private static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(30);

	/**
	 * How many loads a thread is in. It is no type of ours, which a pool would retain.
	 */
	private static final ThreadLocal<int[]> DEPTH = ThreadLocal.withInitial(() -> new int[1]);

	private final LongSupplier clock;

	private final BooleanSupplier isWarmingUp;

	/** The direct misses that no put has answered, on whichever thread. */
	private final Map<MissedKey, Misses> unanswered = new LinkedHashMap<>();

	Fills(LongSupplier clock, BooleanSupplier isWarmingUp) {
		this.clock = clock;
		this.isWarmingUp = isWarmingUp;
	}

	/**
	 * Returns the number of loads around this thread's code, for the caller to change.
	 */
	static int[] depth() {
		return DEPTH.get();
	}

	static boolean isInsideLoad() {
		return depth()[0] > 0;
	}

	static <T extends @Nullable Object> T asLoad(Supplier<T> load) {
		int[] depth = depth();
		depth[0]++;
		try {
			return load.get();
		}
		finally {
			depth[0]--;
		}
	}

	/** Records a direct miss, and returns its time. */
	synchronized long onMiss(Object key) {
		long nowNanos = this.clock.getAsLong();
		Misses misses = this.unanswered.computeIfAbsent(new MissedKey(key, key.hashCode()), (absent) -> new Misses());
		if (misses.count == 0 || nowNanos - misses.firstNanos > MAX_AGE_NANOS) {
			misses.count = 0;
			misses.firstNanos = nowNanos;
		}
		misses.count++;
		misses.lastNanos = nowNanos;
		if (this.unanswered.size() > Loads.MAX_LOADS) {
			this.unanswered.remove(this.unanswered.keySet().iterator().next());
		}
		return nowNanos;
	}

	boolean isRecent(long missedNanos) {
		return this.clock.getAsLong() - missedNanos <= MAX_AGE_NANOS;
	}

	synchronized boolean hasUnansweredMiss(Object key) {
		return this.unanswered.containsKey(new MissedKey(key, key.hashCode()));
	}

	/** Lets a put answer one miss of its key, and returns false if there is none. */
	synchronized boolean answerMiss(Object key) {
		MissedKey missed = new MissedKey(key, key.hashCode());
		Misses misses = this.unanswered.remove(missed);
		if (misses == null || !isRecent(misses.lastNanos)) {
			return false;
		}
		if (--misses.count > 0) {
			this.unanswered.put(missed, misses);
		}
		return true;
	}

	/**
	 * Decides about a put of this thread.
	 * @param mayAnswerMiss false in a writing transaction, unless this thread has missed
	 */
	boolean isFill(Object key, boolean mayAnswerMiss) {
		return (mayAnswerMiss && answerMiss(key)) || isInsideLoad() || this.isWarmingUp.getAsBoolean();
	}

	/** Keeps the hash code, because the application may change its key. */
	private record MissedKey(Object key, int hash) {

		@Override
		public int hashCode() {
			return this.hash;
		}

	}

	private static final class Misses {

		private int count;

		private long firstNanos;

		private long lastNanos;

	}

}
