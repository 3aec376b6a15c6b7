package io.gossip.internal.protocol.gauges;

import java.util.Arrays;

import io.gossip.internal.protocol.membership.MembershipTable;

/**
 * The last readings of each member. A row holds the readings of one member, and has the
 * number of the member's slot in the member table. The rows of other members form a
 * linked list. The row that arrived last is the first, because this node passes on the
 * newest readings first. The list starts and ends at the slot of this node.
 */
final class GaugeTable {

	private static final int START = MembershipTable.SELF;

	private final MembershipTable members;

	private final long retentionNanos;

	/** By slot: the member that the row belongs to, zero if there is no row. */
	private long[] owners = new long[0];

	private long[] madeNanos = new long[0];

	/** By slot and column: the code of the reading. */
	private byte[] codes = new byte[0];

	private int[] next = new int[0];

	private int[] previous = new int[0];

	GaugeTable(MembershipTable members, long retentionNanos) {
		this.members = members;
		this.retentionNanos = retentionNanos;
	}

	/**
	 * Returns the slot of the first row in the list, or the slot of this node if the list
	 * is empty.
	 */
	int first() {
		return (this.next.length > 0) ? this.next[START] : START;
	}

	/**
	 * Returns the slot of the next row in the list, or the slot of this node at the end.
	 */
	int next(int slot) {
		return this.next[slot];
	}

	/** Returns whether the readings of a member are known and not too old. */
	boolean isKnown(long nowNanos, int slot) {
		return slot < this.owners.length && this.owners[slot] != 0 && this.owners[slot] == this.members.id(slot)
				&& this.members.isIn(slot) && nowNanos - this.madeNanos[slot] < this.retentionNanos;
	}

	long madeNanos(int slot) {
		return this.madeNanos[slot];
	}

	int code(int slot, int column) {
		return this.codes[slot * GaugeColumns.MAX + column] & 0xFF;
	}

	void code(int slot, int column, int code) {
		this.codes[slot * GaugeColumns.MAX + column] = (byte) code;
	}

	/** Deletes all readings of a gauge, so that another one can have its column. */
	void clearColumn(int column) {
		for (int at = column; at < this.codes.length; at += GaugeColumns.MAX) {
			this.codes[at] = 0;
		}
	}

	/** Replaces the row of this node by an empty one. */
	void beginOwn(long nowNanos) {
		reserve(START);
		begin(START, nowNanos);
	}

	/**
	 * Replaces the row of another member by an empty one, and moves it in the list.
	 * @param after the slot of the row after which the new row comes in the list
	 */
	void begin(int slot, long made, int after) {
		reserve(slot);
		if (this.owners[slot] != 0) {
			unlink(slot);
		}
		begin(slot, made);
		this.previous[slot] = after;
		this.next[slot] = this.next[after];
		this.previous[this.next[after]] = slot;
		this.next[after] = slot;
	}

	private void begin(int slot, long made) {
		this.owners[slot] = this.members.id(slot);
		this.madeNanos[slot] = made;
		Arrays.fill(this.codes, slot * GaugeColumns.MAX, (slot + 1) * GaugeColumns.MAX, (byte) GaugeScale.NONE);
	}

	/** Deletes the row of another member. */
	void remove(int slot) {
		unlink(slot);
		this.owners[slot] = 0;
	}

	private void unlink(int slot) {
		this.next[this.previous[slot]] = this.next[slot];
		this.previous[this.next[slot]] = this.previous[slot];
	}

	private void reserve(int slot) {
		if (slot >= this.owners.length) {
			int size = Math.max(16, slot + slot / 2);
			this.owners = Arrays.copyOf(this.owners, size);
			this.madeNanos = Arrays.copyOf(this.madeNanos, size);
			this.codes = Arrays.copyOf(this.codes, size * GaugeColumns.MAX);
			this.next = Arrays.copyOf(this.next, size);
			this.previous = Arrays.copyOf(this.previous, size);
		}
	}

}
