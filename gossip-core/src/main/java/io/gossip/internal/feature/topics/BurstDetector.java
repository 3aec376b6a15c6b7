package io.gossip.internal.feature.topics;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Decides whether a call that publishes is part of a <em>burst</em>, which means
 * publishing in bulk. The calls of a burst may wait for slow subscribers, whereas
 * ordinary calls must not. Any thread may call the methods.
 *
 * <p>
 * The detector uses a leaky <em>bucket</em>, which each message fills and which drains at
 * a fixed rate. A bucket is in one of two states:
 * <ul>
 * <li><b>Ordinary:</b> its level is at most the threshold. Publishing faster than the
 * rate raises the level.
 * <li><b>Burst:</b> its level is above the threshold, until enough has drained. The level
 * never exceeds twice the threshold, so a short break ends any burst. The time for which
 * a blocked call waits is not a break.
 * </ul>
 *
 * <p>
 * {@link TopicHandle} uses two kinds of detector. It first counts a message in the bucket
 * of the calling thread, which covers all topics ({@link #ofEachThread}). Only if that
 * bucket shows no burst does it count the message in the bucket of the topic, which all
 * threads share ({@link #ofAllThreads}). One thread that publishes in a tight loop
 * therefore does not make the calls of other threads wait.
 */
final class BurstDetector {

	/** The index of a bucket's level, as the nanoseconds that it needs to drain. */
	private static final int AHEAD = 0;

	/** The index of the time from which a bucket drains. */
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

	/**
	 * Creates a detector with one bucket for each thread, which finds a thread that
	 * publishes in a tight loop.
	 */
	static BurstDetector ofEachThread(LongSupplier clockNanos) {
		// A class of ours would let a container's thread keep the class loader.
		return new BurstDetector(clockNanos, 2_000_000, 128 << 10, ThreadLocal.withInitial(() -> new long[2])::get);
	}

	/**
	 * Creates a detector with one bucket for all threads, which finds a burst that is
	 * spread over many threads. Its threshold is high enough for the ordinary calls that
	 * pile up during a stall of one second, at 3 MB per second.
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
