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
	 * The misses of a key within this time expire together, which bounds their memory.
	 */
	private static final long GROUP_NANOS = TimeUnit.SECONDS.toNanos(1);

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
		MissedKey missed = new MissedKey(key, key.hashCode());
		Misses latest = this.unanswered.get(missed);
		if (latest == null || nowNanos - latest.firstNanos > GROUP_NANOS) {
			latest = new Misses(nowNanos, withoutExpired(latest));
			this.unanswered.put(missed, latest);
		}
		latest.count++;
		latest.lastNanos = nowNanos;
		if (this.unanswered.size() > Loads.MAX_LOADS) {
			this.unanswered.remove(this.unanswered.keySet().iterator().next());
		}
		return nowNanos;
	}

	private @Nullable Misses withoutExpired(@Nullable Misses misses) {
		if (misses == null || !isRecent(misses.lastNanos)) {
			return null;
		}
		misses.earlier = withoutExpired(misses.earlier);
		return misses;
	}

	boolean isRecent(long missedNanos) {
		return this.clock.getAsLong() - missedNanos <= MAX_AGE_NANOS;
	}

	synchronized boolean hasUnansweredMiss(Object key) {
		return withoutExpired(this.unanswered.get(new MissedKey(key, key.hashCode()))) != null;
	}

	/**
	 * Lets a put answer the latest miss of its key, so that one whose load has failed
	 * expires. Returns false if there is none.
	 */
	synchronized boolean answerMiss(Object key) {
		MissedKey missed = new MissedKey(key, key.hashCode());
		Misses misses = this.unanswered.remove(missed);
		if (misses == null || !isRecent(misses.lastNanos)) {
			return false;
		}
		Misses rest = (--misses.count > 0) ? misses : misses.earlier;
		if (rest != null) {
			this.unanswered.put(missed, rest);
		}
		return true;
	}

	/** Returns whether a put of this thread fills even if it answers no miss. */
	boolean isFillWithoutMiss() {
		return isInsideLoad() || this.isWarmingUp.getAsBoolean();
	}

	/** Keeps the hash code, because the application may change its key. */
	private record MissedKey(Object key, int hash) {

		@Override
		public int hashCode() {
			return this.hash;
		}

	}

	private static final class Misses {

		private final long firstNanos;

		private @Nullable Misses earlier;

		private int count;

		private long lastNanos;

		private Misses(long firstNanos, @Nullable Misses earlier) {
			this.firstNanos = firstNanos;
			this.earlier = earlier;
		}

	}

}
