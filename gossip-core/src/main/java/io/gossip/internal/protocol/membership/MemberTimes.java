package io.gossip.internal.protocol.membership;

import java.util.Arrays;

import io.gossip.internal.protocol.wire.WireLimits;

/**
 * Records when this node last heard from each member, and since when each member has its
 * state and its content. The member table stores times as 32-bit milliseconds, which
 * overflow after 24 days. All other classes use nanoseconds.
 */
public final class MemberTimes {

	private final MembershipTable table;

	/** The point in time that the member table stores as 0 milliseconds. */
	private long startNanos;

	private boolean isStarted;

	private long lastHeardNanos;

	private boolean hasHeard;

	/**
	 * For each slot of the table: since when the member has its content, which is its
	 * address, name, zone and metadata. See {@link #millis} for the unit.
	 */
	private int[] contentMillis = new int[16];

	public MemberTimes(MembershipTable table) {
		this.table = table;
	}

	/** Converts a time to the milliseconds that the table stores. */
	public int millis(long nowNanos) {
		if (!this.isStarted) {
			this.isStarted = true;
			this.startNanos = nowNanos;
		}
		return (int) ((nowNanos - this.startNanos) / 1_000_000);
	}

	/**
	 * Records since when a member has its state. The state may have changed long before
	 * this node learned of it.
	 */
	public void stateMade(int slot, long madeNanos) {
		this.table.since(slot, millis(madeNanos));
	}

	/** Records since when a member has its content, such as its metadata. */
	public void contentMade(int slot, long madeNanos) {
		if (slot >= this.contentMillis.length) {
			this.contentMillis = Arrays.copyOf(this.contentMillis, slot + slot / 2);
		}
		this.contentMillis[slot] = millis(madeNanos);
	}

	/**
	 * Returns the age of a member's state in milliseconds, as it is written to packets.
	 */
	public int stateAgeMillis(long nowNanos, int slot) {
		return ageMillis(nowNanos, this.table.sinceMillis(slot));
	}

	/**
	 * Returns the age of a member's content in milliseconds, as it is written to packets.
	 */
	public int contentAgeMillis(long nowNanos, int slot) {
		return ageMillis(nowNanos, (slot < this.contentMillis.length) ? this.contentMillis[slot] : 0);
	}

	/**
	 * Returns the age of a member's last packet in milliseconds, as it is written to
	 * packets.
	 */
	public int heardAgeMillis(long nowNanos, int slot) {
		return ageMillis(nowNanos, this.table.heardMillis(slot));
	}

	private int ageMillis(long nowNanos, int madeMillis) {
		return (int) Math.min(millisSince(nowNanos, madeMillis), WireLimits.MAX_AGE_MILLIS);
	}

	/** A negative difference means more than 24 days, so it is read as unsigned. */
	private long millisSince(long nowNanos, int thenMillis) {
		return Integer.toUnsignedLong(millis(nowNanos) - thenMillis);
	}

	/** Returns the time since this node started, or 0 if it has not started. */
	public long runningNanos(long nowNanos) {
		return this.isStarted ? nowNanos - this.startNanos : 0;
	}

	/** Records that this node has received a packet from a member. */
	public void heard(long nowNanos, int slot) {
		this.table.heard(slot, millis(nowNanos));
		this.lastHeardNanos = nowNanos;
		this.hasHeard = true;
	}

	/**
	 * Returns whether this node has received a packet from any member after the given
	 * time.
	 */
	public boolean hasHeardSince(long sinceNanos) {
		return this.hasHeard && this.lastHeardNanos - sinceNanos > 0;
	}

	/**
	 * Returns whether this node has received packets from members, but none after the
	 * given time.
	 */
	public boolean hasHeardUntil(long untilNanos) {
		return this.hasHeard && this.lastHeardNanos - untilNanos <= 0;
	}

	/**
	 * Returns how long ago this node received the last packet from a member. The time of
	 * that packet is rounded down to a millisecond, but the current time is not, so that
	 * a deadline which is computed from the result stays the same.
	 */
	public long heardAgoNanos(long nowNanos, int slot) {
		return millisSince(nowNanos, this.table.heardMillis(slot)) * 1_000_000L
				+ (nowNanos - this.startNanos) % 1_000_000L;
	}

	/**
	 * Returns whether this node has received no packet from a member for at least a day,
	 * or has never received one.
	 */
	public boolean isNeverHeard(long nowNanos, int slot) {
		return this.table.isNeverHeard(slot, millis(nowNanos));
	}

}
