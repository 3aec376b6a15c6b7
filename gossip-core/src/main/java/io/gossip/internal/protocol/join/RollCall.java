package io.gossip.internal.protocol.join;

import java.util.BitSet;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;

import io.gossip.internal.protocol.membership.MemberFacts;
import io.gossip.internal.protocol.membership.MemberTimes;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.membership.ScatteredSlots;
import io.gossip.internal.protocol.send.PeerExchange;

/**
 * Pings many members, one group (batch) after the other, and finds out which of them are
 * silent. The first batch is a random sample of the members.
 */
final class RollCall {

	/** The maximum number of members in a batch. */
	private static final int BATCH = 128;

	private final MembershipTable table;

	private final MemberTimes times;

	private final PeerExchange peers;

	private IntPredicate wanted = (slot) -> false;

	/**
	 * The slots (rows) that the member table had when the first batch began, in random
	 * order.
	 */
	private ScatteredSlots slots = new ScatteredSlots(0, 0, 1);

	/** The number of slots that all batches have covered so far. */
	private int looked;

	/** The slots of the members in the last batch. */
	private final BitSet batch = new BitSet();

	private int asked;

	private boolean isFirst;

	private long askedNanos;

	RollCall(MemberFacts facts, PeerExchange peers) {
		this.table = facts.table();
		this.times = facts.times();
		this.peers = peers;
	}

	/**
	 * Prepares to ping members. {@link #askNext} then sends the pings.
	 * @param order the slots of the member table in random order
	 * @param isWanted tells whether to ping the member in a slot
	 */
	void begin(ScatteredSlots order, IntPredicate isWanted) {
		this.wanted = (slot) -> slot != MembershipTable.SELF && this.table.isUsed(slot) && isWanted.test(slot);
		this.slots = order;
		this.looked = 0;
	}

	/** Pings the members of the next batch. */
	void askNext(long nowNanos) {
		this.askedNanos = nowNanos;
		this.isFirst = this.looked == 0;
		this.batch.clear();
		for (this.asked = 0; this.looked < this.slots.slots() && this.asked < BATCH; this.looked++) {
			int slot = this.slots.at(this.looked);
			if (this.wanted.test(slot)) {
				this.batch.set(slot);
				this.peers.askDoubted(slot);
				this.asked++;
			}
		}
	}

	/** Returns whether the last batch was the first one. */
	boolean isFirst() {
		return this.isFirst;
	}

	/** Returns whether all batches were pinged. */
	boolean isComplete() {
		return this.looked >= this.slots.slots();
	}

	/** Returns when the last batch was first pinged. */
	long askedNanos() {
		return this.askedNanos;
	}

	/** Returns the number of members in the last batch. */
	int asked() {
		return this.asked;
	}

	/**
	 * Finds the members of the last batch that have sent nothing since the batch was
	 * first pinged.
	 * @param action receives the slot of each such member
	 * @return their number
	 */
	int silent(long nowNanos, IntConsumer action) {
		int silent = 0;
		// The times of received packets are rounded to milliseconds. Add one, so that an
		// answer within the first millisecond counts.
		long agoNanosMax = nowNanos - this.askedNanos + 1_000_000;
		for (int slot = this.batch.nextSetBit(0); slot >= 0; slot = this.batch.nextSetBit(slot + 1)) {
			if (this.wanted.test(slot) && this.times.heardAgoNanos(nowNanos, slot) > agoNanosMax) {
				action.accept(slot);
				silent++;
			}
		}
		return silent;
	}

}
