package io.gossip.internal.protocol.membership;

import io.gossip.MemberState;
import io.gossip.internal.protocol.DeadlineHeap;

/**
 * Chooses which tombstone to delete if there is no room for another record. A tombstone
 * is the record of a failed or left member. This class compares a limited number of
 * tombstones. It chooses the member that has been silent the longest, or that never sent
 * anything to this node, so that members that an attacker has invented do not displace
 * real ones.
 */
public final class Tombstones {

	/** The maximum number of tombstones to compare, so that the choice is quick. */
	static final int COMPARED = 64;

	private final MembershipTable table;

	/**
	 * For each slot of the member table: when the tombstone expires or the suspicion
	 * ends.
	 */
	private final DeadlineHeap deadlines;

	private int next;

	public Tombstones(MembershipTable table, DeadlineHeap deadlines) {
		this.table = table;
		this.deadlines = deadlines;
	}

	/** Returns the number of tombstones. */
	public int size() {
		return this.table.count(MemberState.FAILED) + this.table.count(MemberState.LEFT);
	}

	/**
	 * Chooses a tombstone to delete.
	 * @param nowMillis the current time, see {@link MemberTimes#millis}
	 * @param goneForMillis the minimum age of a tombstone in milliseconds. If this node
	 * never heard from the member, the tombstone may be deleted at any age
	 * @return the slot of the member, or {@link MembershipTable#NO_SLOT} if no tombstone
	 * may be deleted
	 */
	public int toForget(int nowMillis, int goneForMillis) {
		int found = MembershipTable.NO_SLOT;
		int count = this.deadlines.size();
		int compared = 0;
		int wanted = Math.min(size(), COMPARED);
		for (int i = 0; i < count && compared < wanted; i++) {
			this.next = (this.next + 1) % count;
			int slot = this.deadlines.keyAt(this.next);
			if (this.table.isLive(slot)) {
				continue;
			}
			compared++;
			boolean isLongGone = nowMillis - this.table.sinceMillis(slot) >= goneForMillis;
			if (isLongGone || this.table.isNeverHeard(slot, nowMillis)) {
				found = (found == MembershipTable.NO_SLOT || isBefore(slot, found)) ? slot : found;
			}
		}
		return found;
	}

	private boolean isBefore(int slot, int other) {
		int difference = this.table.heardMillis(slot) - this.table.heardMillis(other);
		return (difference != 0) ? difference < 0
				: this.deadlines.deadlineOf(slot) - this.deadlines.deadlineOf(other) < 0;
	}

}
