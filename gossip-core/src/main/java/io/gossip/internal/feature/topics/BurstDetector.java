package io.gossip.internal.feature.topics;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Tells the calls of a <em>burst</em>, which may wait for subscribers, from ordinary
 * requests, which must not. It is a leaky bucket, of which each thread has one for all
 * topics, and each topic one for the threads that are in no burst by themselves. Any
 * thread may call the methods.
 */
final class BurstDetector {

	private static final int AHEAD = 0;

	private static final int LAST = 1;

	private final LongSupplier clockNanos;

	private final long nanosPerByte;

	private final long burstNanos;

	private final Supplier<long[]> buckets;

	private BurstDetector(LongSupplier clockNanos, int bytesPerSecond, int aheadBytes, Supplier<long[]> buckets) {
		this.clockNanos = clockNanos;
		this.nanosPerByte = TimeUnit.SECONDS.toNanos(1) / bytesPerSecond;
		this.burstNanos = aheadBytes * this.nanosPerByte;
		this.buckets = buckets;
	}

	/** Creates the detector of a thread that publishes in a tight loop. */
	static BurstDetector ofEachThread(LongSupplier clockNanos) {
		// A class of ours would let a container's thread keep the class loader.
		return new BurstDetector(clockNanos, 2_000_000, 128 << 10, ThreadLocal.withInitial(() -> new long[2])::get);
	}

	/**
	 * Creates the detector of many short threads on one topic. It lets the requests pass
	 * that pile up during a stall of one second, at 3 MB a second.
	 */
	static BurstDetector ofAllThreads(LongSupplier clockNanos) {
		long[] bucket = new long[2];
		return new BurstDetector(clockNanos, 8_000_000, 4 << 20, () -> bucket);
	}

	/** Counts a message, and returns whether the earlier ones are a burst. */
	boolean count(int bytes) {
		long[] bucket = this.buckets.get();
		synchronized (bucket) {
			long nowNanos = this.clockNanos.getAsLong();
			long aheadNanos = bucket[AHEAD] - Math.clamp(nowNanos - bucket[LAST], 0, bucket[AHEAD]);
			// However long a burst was, it ends after a short break.
			bucket[AHEAD] = Math.min(aheadNanos + (History.ENTRY_BYTES + bytes) * this.nanosPerByte,
					2 * this.burstNanos);
			bucket[LAST] = nowNanos;
			return aheadNanos > this.burstNanos;
		}
	}

	/** Keeps the time that a call has waited from counting as a break. */
	void onWaited() {
		long[] bucket = this.buckets.get();
		synchronized (bucket) {
			bucket[LAST] = this.clockNanos.getAsLong();
		}
	}

}
