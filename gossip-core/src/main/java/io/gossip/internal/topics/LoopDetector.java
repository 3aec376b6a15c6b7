package io.gossip.internal.topics;

import java.util.function.LongSupplier;

/**
 * Tells a thread that publishes in a tight loop from one that serves requests, by a leaky
 * bucket for each thread over all topics of a node. Any thread may call the methods.
 */
final class LoopDetector {

	/** The bucket leaks 2 MB a second. */
	private static final long NANOS_PER_BYTE = 500;

	/** A thread that is this far ahead of that rate is in a loop. */
	private static final long LOOP_NANOS = 128 * 1024 * NANOS_PER_BYTE;

	/** However long its loop was, a thread is an ordinary one after a short break. */
	private static final long MAX_AHEAD_NANOS = 2 * LOOP_NANOS;

	private static final int AHEAD = 0;

	private static final int LAST = 1;

	private final LongSupplier clockNanos;

	/** A class of ours would let a container's thread keep the class loader. */
	@SuppressWarnings("ThreadLocalUsage") // each node has its own clock
	private final ThreadLocal<long[]> buckets = ThreadLocal.withInitial(() -> new long[2]);

	LoopDetector(LongSupplier clockNanos) {
		this.clockNanos = clockNanos;
	}

	/**
	 * Counts a message, and returns whether the earlier ones of its thread are a loop.
	 */
	boolean count(int bytes) {
		long[] bucket = this.buckets.get();
		long nowNanos = this.clockNanos.getAsLong();
		long aheadNanos = bucket[AHEAD] - Math.clamp(nowNanos - bucket[LAST], 0, bucket[AHEAD]);
		bucket[AHEAD] = Math.min(aheadNanos + (History.ENTRY_BYTES + bytes) * NANOS_PER_BYTE, MAX_AHEAD_NANOS);
		bucket[LAST] = nowNanos;
		return aheadNanos > LOOP_NANOS;
	}

	/** Keeps the time that the thread's last call has waited from counting as a break. */
	void onWaited() {
		this.buckets.get()[LAST] = this.clockNanos.getAsLong();
	}

}
