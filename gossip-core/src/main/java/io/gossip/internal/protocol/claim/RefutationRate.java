package io.gossip.internal.protocol.claim;

import java.time.Duration;

/**
 * Tells whether the members keep refuting suspicions at a high rate. It is a leaky bucket
 * that loses one refutation every six seconds.
 */
final class RefutationRate {

	private static final long LEAK_NANOS = Duration.ofSeconds(6).toNanos();

	/** A cluster of twelve may recover from a network gap without reaching this level. */
	private static final int HIGH = 16;

	private static final int CAPACITY = 24;

	private long levelNanos;

	private long lastNanos;

	void onRefuted(long nowNanos) {
		this.levelNanos = Math.min(levelNanos(nowNanos) + LEAK_NANOS, CAPACITY * LEAK_NANOS);
		this.lastNanos = nowNanos;
	}

	boolean isHigh(long nowNanos) {
		return levelNanos(nowNanos) > HIGH * LEAK_NANOS;
	}

	private long levelNanos(long nowNanos) {
		return (this.levelNanos == 0) ? 0 : Math.max(this.levelNanos - (nowNanos - this.lastNanos), 0);
	}

}
