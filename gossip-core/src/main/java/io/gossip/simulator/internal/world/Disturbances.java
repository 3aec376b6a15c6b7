package io.gossip.simulator.internal.world;

import java.util.function.LongSupplier;

/**
 * Records when a node could not be heard, because it was paused or stopped, or because
 * its packets were lost or late. Disturbances that follow each other closely count as
 * one.
 */
final class Disturbances {

	private final LongSupplier clock;

	private long firstNanos = Long.MIN_VALUE / 2;

	private long lastNanos = Long.MIN_VALUE / 2;

	Disturbances(LongSupplier clock) {
		this.clock = clock;
	}

	/**
	 * Records a disturbance that has lasted until now.
	 * @param toleratedNanos the node's tolerated pause, within which it may get no pings
	 */
	void add(long sinceNanos, long toleratedNanos) {
		if (sinceNanos - this.lastNanos > toleratedNanos + ProcessHealth.CONVALESCENCE_NANOS) {
			this.firstNanos = sinceNanos;
		}
		this.firstNanos = Math.min(this.firstNanos, sinceNanos);
		this.lastNanos = this.clock.getAsLong();
	}

	/** Returns how long the last disturbance took, from its beginning to its end. */
	long lengthNanos() {
		return this.lastNanos - this.firstNanos;
	}

}
