package io.gossip.internal.runtime;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Counts how many times a member became suspect within the last minute. */
final class SuspicionRate {

	private static final int SECONDS = 60;

	private final LongSupplier clockNanos;

	private final long originNanos;

	private final int[] counts = new int[SECONDS];

	private long second;

	SuspicionRate(LongSupplier clockNanos) {
		this.clockNanos = clockNanos;
		this.originNanos = clockNanos.getAsLong();
	}

	synchronized void add() {
		advance();
		this.counts[(int) (this.second % SECONDS)]++;
	}

	/** Returns the number of suspicions within the last minute. */
	synchronized int perMinute() {
		advance();
		return Arrays.stream(this.counts).sum();
	}

	private void advance() {
		long now = TimeUnit.NANOSECONDS.toSeconds(this.clockNanos.getAsLong() - this.originNanos);
		long steps = Math.min(now - this.second, SECONDS);
		for (long i = 1; i <= steps; i++) {
			this.counts[(int) ((this.second + i) % SECONDS)] = 0;
		}
		this.second = now;
	}

}
