package io.gossip.internal.protocol.sentinel;

import io.gossip.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * What this node knows of the view of a sentinel. A sentinel is a member whose view this
 * node compares with its own.
 *
 * @param id the identity of the sentinel
 * @param startId the instance of the sentinel, a random number that is new at each of its
 * starts; 0 if it never sent a view hash
 * @param hash the last view hash of the sentinel, or null if it never sent one
 * @param sinceNanos when the sentinel first sent this view hash, or 0 if it never sent
 * one
 * @param isEqual whether this node has the same view hash now
 * @param equalNanos when the two view hashes last became equal or different, or null if
 * they were never equal
 */
public record SentinelView(NodeId id, int startId, @Nullable Long hash, long sinceNanos, boolean isEqual,
		@Nullable Long equalNanos) {

	/**
	 * If the two view hashes differ for no longer than this, the views still count as
	 * equal, because updates take time to spread.
	 */
	private static final long TOLERATED_NANOS = 2_000_000_000L;

	static SentinelView unknown(NodeId id) {
		return new SentinelView(id, 0, null, 0, false, null);
	}

	/**
	 * Returns a copy of this object with a new view hash of the sentinel.
	 * @param madeNanos when the sentinel sent the new view hash
	 * @param own this node's view hash
	 */
	SentinelView told(long nowNanos, int newInstance, long newHash, long madeNanos, long own) {
		boolean isNowEqual = newHash == own;
		return new SentinelView(this.id, newInstance, newHash, madeNanos, isNowEqual,
				(this.isEqual || isNowEqual) ? (Long) nowNanos : this.equalNanos);
	}

	/**
	 * Returns whether the result of the comparison may change with this node's view hash.
	 * This is so if the two view hashes were equal before, or are equal now. The caller
	 * must then call {@link #compared}.
	 * @param own the new view hash of this node
	 */
	boolean isAffected(long own) {
		return this.hash != null && (this.isEqual || this.hash == own);
	}

	/**
	 * Returns a copy of this object after another comparison, because this node's view
	 * hash has changed.
	 * @param own the new view hash of this node
	 */
	SentinelView compared(long nowNanos, long own) {
		return new SentinelView(this.id, this.startId, this.hash, this.sinceNanos,
				this.hash != null && this.hash == own, nowNanos);
	}

	/**
	 * Returns whether the sentinel has had another view than this node for more than two
	 * seconds, or the two views were never equal.
	 */
	public boolean isDivergent(long nowNanos) {
		return !this.isEqual && (this.equalNanos == null || nowNanos - this.equalNanos > TOLERATED_NANOS);
	}

}
