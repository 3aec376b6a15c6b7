package io.gossip.internal.protocol.suspicion;

import io.gossip.internal.protocol.DeadlineHeap;
import io.gossip.internal.protocol.Timer;
import io.gossip.internal.protocol.membership.MembershipTable;

/**
 * Knows when the next step of each suspicion is due and when each tombstone expires, and
 * arms the timer for the earliest of these deadlines.
 */
public final class MemberDeadlines {

	private final DeadlineHeap heap;

	private final Timer timer;

	public MemberDeadlines(DeadlineHeap heap, Timer timer) {
		this.heap = heap;
		this.timer = timer;
	}

	public void set(int slot, long deadlineNanos) {
		this.heap.set(slot, deadlineNanos);
		arm();
	}

	public void cancel(int slot) {
		this.heap.cancel(slot);
		arm();
	}

	long of(int slot) {
		return this.heap.deadlineOf(slot);
	}

	/**
	 * Returns the slot of a member whose deadline has passed, or
	 * {@link MembershipTable#NO_SLOT} if there is none.
	 */
	public int firstDue(long nowNanos) {
		return (!this.heap.isEmpty() && this.heap.firstDeadline() - nowNanos <= 0) ? this.heap.firstKey()
				: MembershipTable.NO_SLOT;
	}

	/**
	 * Arms the timer for the earliest deadline. If that has passed, the timer fires a
	 * nanosecond later, so that a node with many deadlines in the past handles other
	 * inputs in between.
	 */
	public void armAfter(long nowNanos) {
		if (firstDue(nowNanos) == MembershipTable.NO_SLOT) {
			arm();
		}
		else {
			this.timer.arm(nowNanos + 1);
		}
	}

	/** Arms the timer for the earliest deadline. */
	public void arm() {
		if (this.heap.isEmpty()) {
			this.timer.disarm();
		}
		else {
			this.timer.arm(this.heap.firstDeadline());
		}
	}

}
