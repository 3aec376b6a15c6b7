package io.gossip.revocation;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Plans when this node reads the list of revoked nodes again: an interval after the last
 * read, or sooner after a failed read or a report of a change. The store and other
 * members send such reports. These may be forged, so they cause at most ten reads per
 * second.
 */
final class ReadSchedule {

	/** The minimum time between the beginnings of two reads. */
	static final long MIN_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private final long intervalNanos;

	private final RandomGenerator random;

	private boolean isBroughtForward;

	private long beganNanos;

	private long dueNanos;

	/** Creates a schedule whose first read is due at once. */
	ReadSchedule(Duration interval, RandomGenerator random, long nowNanos) {
		this.random = random;
		this.intervalNanos = interval.toNanos();
		this.beganNanos = nowNanos - MIN_INTERVAL_NANOS;
		this.dueNanos = nowNanos;
	}

	/**
	 * Brings the next read forward.
	 * @param delayNanos how long the read should wait
	 * @return how long it will wait, or -1 if a read is planned before that
	 */
	synchronized long bringForward(long nowNanos, long delayNanos) {
		long soonestNanos = Math.max(delayNanos, this.beganNanos + MIN_INTERVAL_NANOS - nowNanos);
		if (soonestNanos >= this.dueNanos - nowNanos) {
			return -1;
		}
		this.dueNanos = nowNanos + soonestNanos;
		this.isBroughtForward = true;
		return soonestNanos;
	}

	/**
	 * Begins a read if it is due, and plans the next one. All members bring a read
	 * forward together, so the one after that comes at a random point of the interval.
	 * @return whether the read is due
	 */
	synchronized boolean begin(long nowNanos) {
		if (this.dueNanos - nowNanos > 0) {
			return false;
		}
		this.beganNanos = nowNanos;
		this.dueNanos = nowNanos + (this.isBroughtForward
				? this.random.nextLong(MIN_INTERVAL_NANOS, this.intervalNanos + 1) : this.intervalNanos);
		this.isBroughtForward = false;
		return true;
	}

	synchronized Duration timeUntilDue(long nowNanos) {
		return Duration.ofNanos(Math.max(0, this.dueNanos - nowNanos));
	}

}
