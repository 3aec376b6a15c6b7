package io.gossip.internal.protocol.claim;

import java.time.Duration;
import java.util.BitSet;
import java.util.Map;
import java.util.TreeMap;

import io.gossip.MemberState;
import io.gossip.config.AdvancedSettings;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.membership.ForgottenMembers;
import io.gossip.internal.protocol.membership.MemberTimes;
import io.gossip.internal.protocol.membership.MembershipState;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.membership.Tombstones;
import io.gossip.internal.protocol.membership.UnreachableZones;
import io.gossip.internal.protocol.send.PeerExchange;
import io.gossip.internal.protocol.send.Updates;
import io.gossip.internal.protocol.suspicion.MemberDeadlines;
import io.gossip.internal.protocol.suspicion.SuspicionTracker;
import io.gossip.internal.protocol.wire.RecordCursor;

/**
 * Decides how long failed and left members stay in the table, and which of them are
 * removed first if there are too many. The record of such a member is called its
 * tombstone.
 */
public final class Retention {

	/**
	 * If a tombstone is older than this share of the retention time, a node no longer
	 * accepts it from peers. Without this limit, two nodes that delete a tombstone at
	 * different times could pass it back and forth forever.
	 */
	private static final double ADOPTABLE_SHARE = 0.9;

	/**
	 * If the table is full, a new member may replace a tombstone of at least this age. A
	 * younger one must stay, because the failed member may still refute. If this node has
	 * never heard from the failed member, any age is enough.
	 */
	private static final int GONE_FOR_MILLIS = (int) Duration.ofMinutes(1).toMillis();

	/**
	 * The mean number of nodes that ask a member whether it has really left. They ask,
	 * because an attacker who forges a packet can claim that a member has left.
	 */
	private static final int ASKERS = 8;

	/** The time from the last report that a member has left until these nodes ask it. */
	private static final long ASKED_AFTER_NANOS = Duration.ofSeconds(1).toNanos();

	/** The time that a member which is not in the table has to send its record. */
	private static final long ANSWER_NANOS = Duration.ofSeconds(5).toNanos();

	private static final int MAX_STRANGERS = 4096;

	private final NodeContext node;

	private final MembershipTable table;

	private final MemberTimes times;

	private final UnreachableZones zones;

	private final Tombstones tombstones;

	private final ForgottenMembers forgotten;

	private final MemberDeadlines deadlines;

	private final SuspicionTracker tracker;

	private final Updates updates;

	private final PeerExchange peers;

	/** By slot: whether to ask the member at its next deadline if it has really left. */
	private final BitSet toAsk = new BitSet();

	/** When this node first asked a member that was not in the table for its record. */
	private final Map<Long, Long> askedNanos = new TreeMap<>();

	private final long retentionNanos;

	public Retention(NodeContext node, MembershipState membership, Tombstones tombstones, MemberDeadlines deadlines,
			SuspicionTracker tracker, Updates updates, PeerExchange peers) {
		this.node = node;
		this.table = membership.table();
		this.times = membership.times();
		this.zones = membership.zones();
		this.tombstones = tombstones;
		this.forgotten = new ForgottenMembers(node.config().get(AdvancedSettings.MAX_MEMBERS));
		this.deadlines = deadlines;
		this.tracker = tracker;
		this.updates = updates;
		this.peers = peers;
		this.retentionNanos = node.config().get(AdvancedSettings.RETENTION).toNanos();
	}

	/**
	 * Keeps a failed or left member in the table until the retention time is over.
	 * @param ageNanos how long ago the member failed or left
	 */
	void keep(long nowNanos, int slot, long ageNanos) {
		boolean asks = this.table.state(slot) == MemberState.LEFT && ageNanos == 0
				&& this.node.random().nextInt(Math.max(this.table.liveCount(), 1)) < ASKERS;
		this.toAsk.set(slot, asks);
		this.deadlines.set(slot, nowNanos + (asks ? ASKED_AFTER_NANOS : Math.max(this.retentionNanos - ageNanos, 0)));
		if (this.tombstones.size() > this.node.config().get(AdvancedSettings.MAX_TOMBSTONES)) {
			forgetOne(nowNanos, 0);
		}
	}

	/**
	 * Deletes an old tombstone to make room for a new member in a full table.
	 * @return whether there is room
	 */
	boolean makeRoom(long nowNanos) {
		return forgetOne(nowNanos, GONE_FOR_MILLIS);
	}

	private boolean forgetOne(long nowNanos, int goneForMillis) {
		int slot = this.tombstones.toForget(this.times.millis(nowNanos), goneForMillis);
		if (slot == MembershipTable.NO_SLOT) {
			return false;
		}
		this.node.drop(DropReason.TOMBSTONES_LIMIT);
		this.forgotten.add(this.table.id(slot), this.table.startId(slot), this.table.incarnation(slot));
		forget(slot);
		return true;
	}

	/**
	 * Handles the deadline of a failed or left member. If this node still has to ask the
	 * member whether it has really left, it asks now, and the next deadline removes the
	 * member. Otherwise, this deadline removes it.
	 */
	void onDeadline(long nowNanos, int slot) {
		if (!this.toAsk.get(slot)) {
			forget(slot);
			return;
		}
		boolean isAsked = this.peers.askToRefute(nowNanos, slot);
		this.toAsk.set(slot, !isAsked);
		this.deadlines.set(slot, nowNanos + (isAsked ? this.retentionNanos : ASKED_AFTER_NANOS));
	}

	/** Removes a member from the table. */
	void forget(int slot) {
		this.deadlines.cancel(slot);
		this.tracker.end(slot);
		this.updates.retract(slot);
		this.zones.settle(slot);
		this.table.remove(slot);
	}

	/** Returns whether a received tombstone is young enough to add it to the table. */
	boolean isAdoptable(RecordCursor record) {
		return record.ageMillis() < this.node.config().get(AdvancedSettings.RETENTION).toMillis() * ADOPTABLE_SHARE;
	}

	/**
	 * Remembers the failure of a member that is not in the table, so that outdated
	 * reports cannot add the member as live.
	 */
	void onUnknownFailed(long subject, int startId, int incarnation) {
		this.forgotten.add(subject, startId, incarnation);
	}

	/**
	 * Returns whether a member that is not in the table is known to have failed or left
	 * at the incarnation and instance in its record.
	 */
	boolean isForgotten(RecordCursor record) {
		return this.forgotten.contains(record.subject(), record.startId(), record.incarnation());
	}

	/**
	 * Records a question to a member that is not in the table, and returns whether an
	 * earlier one has had no answer.
	 */
	boolean hasRequestTimedOut(long nowNanos, long subject) {
		if (this.askedNanos.size() == MAX_STRANGERS) {
			this.askedNanos.clear();
		}
		return nowNanos - this.askedNanos.computeIfAbsent(subject, (id) -> nowNanos) >= ANSWER_NANOS;
	}

}
