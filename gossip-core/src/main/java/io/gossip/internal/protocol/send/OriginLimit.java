package io.gossip.internal.protocol.send;

import org.jspecify.annotations.Nullable;

/**
 * Limits the rate at which this node accepts something from each member, so that a faulty
 * one cannot flood the cluster. Each member has a token bucket. Two members may share a
 * place in the table of buckets. Each then replaces the bucket of the other with a full
 * one, so both may exceed the limit.
 */
public final class OriginLimit {

	private static final int PLACES = 256;

	private final int perSecond;

	private final int burst;

	private long[] origins = new long[0];

	private @Nullable TokenBucket[] buckets = new TokenBucket[0];

	/**
	 * Creates a limit.
	 * @param perSecond the rate for each member
	 * @param burst how much a member may do at once
	 */
	public OriginLimit(int perSecond, int burst) {
		this.perSecond = perSecond;
		this.burst = burst;
	}

	/** Returns whether a member is within its limit, and counts one more if so. */
	public boolean tryAcquire(long nowNanos, long origin) {
		if (this.origins.length == 0) {
			this.origins = new long[PLACES];
			this.buckets = new TokenBucket[PLACES];
		}
		int place = (int) ((origin ^ (origin >>> 32)) & (PLACES - 1));
		TokenBucket bucket = this.buckets[place];
		if (bucket == null || this.origins[place] != origin) {
			bucket = new TokenBucket(this.perSecond, this.burst);
			this.buckets[place] = bucket;
			this.origins[place] = origin;
		}
		return bucket.tryTake(nowNanos, 1);
	}

}
