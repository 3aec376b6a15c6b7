package io.gossip.internal.protocol.send;

import io.gossip.internal.protocol.membership.ViewHash;

/**
 * Limits how often something is done for one member, and how often in total. It remembers
 * only a fixed number of members, and a new one may replace another. An attacker who
 * invents members can therefore not fill the memory, and the total limit still holds.
 */
public final class RateLimiter {

	private static final int PLACES = 64;

	/** The arrays are created on first use, because most limits concern rare faults. */
	private long[] keys = {};

	private long[] times = {};

	private final long intervalNanos;

	private final TokenBucket inAll;

	/**
	 * Creates a limiter.
	 * @param intervalNanos the minimum time between two actions for one member
	 * @param maxPerSecond the maximum number of actions per second for all members
	 */
	public RateLimiter(long intervalNanos, int maxPerSecond) {
		this.intervalNanos = intervalNanos;
		this.inAll = new TokenBucket(maxPerSecond, maxPerSecond);
	}

	/**
	 * Returns whether the action is allowed now. If so, it is counted.
	 * @param key the identity of the member, not zero
	 */
	public boolean tryAcquire(long nowNanos, long key) {
		if (this.keys.length == 0) {
			this.keys = new long[PLACES];
			this.times = new long[PLACES];
		}
		int place = (int) ViewHash.mix(key) & (PLACES - 1);
		if (this.keys[place] == key && nowNanos - this.times[place] < this.intervalNanos) {
			return false;
		}
		if (!this.inAll.tryTake(nowNanos, 1)) {
			return false;
		}
		this.keys[place] = key;
		this.times[place] = nowNanos;
		return true;
	}

}
