package io.gossip.internal.protocol.join;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.gossip.Address;
import io.gossip.internal.protocol.wire.SnapshotShare;
import org.jspecify.annotations.Nullable;

/**
 * The shares of the member table that a joiner still needs. A large table is split into
 * shares, which the joiner gets from different members. If a member is silent for too
 * long, the joiner asks another one for the same share.
 */
final class MissingSnapshotParts {

	/**
	 * If a member that was asked for a share is silent for this long, the joiner asks
	 * another member.
	 */
	static final long TIMEOUT_NANOS = Duration.ofMillis(500).toNanos();

	/**
	 * If a member is busy or cannot be reached, the joiner waits this long before it asks
	 * another member.
	 */
	private static final long RETRY_DELAY_NANOS = Duration.ofMillis(100).toNanos();

	/**
	 * All shares of the member table, empty until the first packet tells their number.
	 */
	private final List<Share> shares = new ArrayList<>();

	/** Returns whether the joiner still needs shares. */
	boolean isAny() {
		return !this.shares.stream().allMatch((share) -> share.isTold);
	}

	void clear() {
		this.shares.clear();
	}

	/**
	 * Records a packet with members of a share. The first packet tells how many shares
	 * the member table has. From then on, the joiner needs all of them.
	 * @param share the share to which the members belong
	 * @param isLast whether this was the last packet of the share
	 * @return whether this packet has completed the share
	 */
	boolean onTold(long nowNanos, SnapshotShare share, boolean isLast) {
		if (!isAny()) {
			this.shares.clear();
			for (int i = 0; i < share.count(); i++) {
				this.shares.add(new Share(i, nowNanos));
			}
		}
		if (share.count() != this.shares.size() || this.shares.get(share.index()).isTold) {
			return false;
		}
		Share told = this.shares.get(share.index());
		told.dueNanos = nowNanos + TIMEOUT_NANOS;
		told.isTold = isLast;
		return isLast;
	}

	/**
	 * Handles a member that is busy or cannot be reached. After a delay, the joiner must
	 * ask another member for the share that it wanted from this one.
	 * @param to the address of the member
	 */
	void onRefused(long nowNanos, Address to) {
		for (Share share : this.shares) {
			if (to.equals(share.asked)) {
				share.dueNanos = nowNanos + RETRY_DELAY_NANOS;
			}
		}
	}

	/**
	 * Returns a share for which the joiner must ask a member now, or null if there is
	 * none.
	 */
	@Nullable SnapshotShare due(long nowNanos) {
		Share next = next();
		return (next.dueNanos - nowNanos <= 0) ? new SnapshotShare(next.index, this.shares.size()) : null;
	}

	/** Returns when the joiner must ask for a share again if no more packets arrive. */
	long nextDueNanos() {
		return next().dueNanos;
	}

	/** Returns whether the member at an address was asked for a share. */
	boolean isAsked(Address address) {
		return this.shares.stream().anyMatch((share) -> address.equals(share.asked));
	}

	/**
	 * Records which member was asked for a share.
	 * @param whom the address of the member, or null if the joiner found no member to ask
	 */
	void onAsked(long nowNanos, SnapshotShare share, @Nullable Address whom) {
		Share wanted = this.shares.get(share.index());
		wanted.asked = whom;
		wanted.dueNanos = nowNanos + ((whom != null) ? TIMEOUT_NANOS : RETRY_DELAY_NANOS);
	}

	/** Returns the missing share that is due first. There must be one. */
	private Share next() {
		return this.shares.stream()
			.filter((share) -> !share.isTold)
			.min((one, other) -> Long.signum(one.dueNanos - other.dueNanos))
			.orElseThrow();
	}

	/** A share of the member table. */
	private static final class Share {

		private final int index;

		private boolean isTold;

		private @Nullable Address asked;

		private long dueNanos;

		Share(int index, long dueNanos) {
			this.index = index;
			this.dueNanos = dueNanos;
		}

	}

}
