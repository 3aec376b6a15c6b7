package io.gossip.internal.protocol.claim;

import io.gossip.internal.protocol.send.TokenBucket;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many members each accuser may accuse, so that one faulty node cannot bring
 * hundreds under suspicion. Each accuser has a token bucket. The limit is high enough for
 * a healthy node, which accuses at most one member per probe interval and confirms a few
 * accusations by others. Two accusers may share a place in the table of buckets. Each
 * then replaces the bucket of the other with a full one, so both may accuse more members
 * than the limit.
 */
public final class AccuserLimit {

	/** The maximum number of accusations that an accuser may make at once. */
	static final int BURST = 16;

	/** How many further accusations an accuser may make per second. */
	private static final int PER_SECOND = 2;

	private static final int PLACES = 256;

	private final long[] accusers = new long[PLACES];

	private final @Nullable TokenBucket[] buckets = new TokenBucket[PLACES];

	/**
	 * Returns whether an accuser may make another accusation, and counts it if so.
	 */
	public boolean tryAccuse(long nowNanos, long accuser) {
		int place = (int) ((accuser ^ (accuser >>> 32)) & (PLACES - 1));
		TokenBucket bucket = this.buckets[place];
		if (bucket == null || this.accusers[place] != accuser) {
			bucket = new TokenBucket(PER_SECOND, BURST);
			this.buckets[place] = bucket;
			this.accusers[place] = accuser;
		}
		return bucket.tryTake(nowNanos, 1);
	}

}
