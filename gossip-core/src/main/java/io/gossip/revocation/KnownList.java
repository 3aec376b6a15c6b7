package io.gossip.revocation;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The list of revoked nodes as this node knows it. Only a read of the store replaces it.
 *
 * @param list the decisions
 * @param isRead whether the decisions were read from the store since this node started,
 * not only from the state directory
 * @param beganNanos when the last successful read began. Later changes may be missing, so
 * the age of the decisions counts from here
 * @param lost the names of revoked nodes that the store has forgotten, until they are
 * revoked again
 */
record KnownList(RevocationList list, boolean isRead, long beganNanos, List<String> lost) {

	/**
	 * Returns what the node knows before its first read.
	 * @param kept the decisions that it has kept over a restart
	 */
	static KnownList kept(RevocationList kept) {
		return new KnownList(kept, false, 0, List.of());
	}

	/**
	 * Returns what the node knows after a read. The store is always right, even if its
	 * version has gone back. It has then lost decisions, for example because an old
	 * backup was restored.
	 * @param read the decisions of the store
	 * @param newBeganNanos when the read began
	 */
	KnownList after(RevocationList read, long newBeganNanos) {
		if (read.equals(this.list)) {
			return new KnownList(read, true, newBeganNanos, this.lost);
		}
		boolean hasGoneBack = read.version() <= this.list.version();
		List<String> newLost = Stream
			.concat(this.lost.stream(), this.list.revocations().keySet().stream().filter((node) -> hasGoneBack))
			.filter((node) -> !read.isRevoked(node))
			.distinct()
			.sorted()
			.toList();
		return new KnownList(read, true, newBeganNanos, newLost);
	}

	/**
	 * Returns how long it takes until the decisions are older than the given age, and so
	 * no longer confirmed. The result is 0 or less if they are unconfirmed already.
	 */
	long confirmedNanos(long nowNanos, Duration maxAge) {
		return this.isRead ? maxAge.toNanos() - (nowNanos - this.beganNanos) : 0;
	}

}
