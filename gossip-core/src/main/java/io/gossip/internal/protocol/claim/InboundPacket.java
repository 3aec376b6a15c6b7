package io.gossip.internal.protocol.claim;

import io.gossip.Address;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.counters.UpdateSource;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.membership.MemberTimes;
import io.gossip.internal.protocol.membership.MembershipState;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.membership.RecentAges;
import io.gossip.internal.protocol.probe.RoundTripTimes;
import io.gossip.internal.protocol.wire.MessageType;
import io.gossip.internal.protocol.wire.PacketHeader;

/**
 * The packet that this node is handling: how it arrived, and what kind of packet it is.
 * The kind becomes known while its messages are read.
 */
public final class InboundPacket {

	private final NodeContext node;

	private final MembershipTable table;

	private final MemberTimes times;

	private final RoundTripTimes roundTrips;

	public long nowNanos;

	public Address from;

	public boolean isFrame;

	/**
	 * Whether the packet contains a joiner's request for a snapshot, the records of all
	 * members.
	 */
	public boolean isJoin;

	/** One bit for each type of request that was accepted from this packet. */
	private int taken;

	/** Whether the packet belongs to a snapshot. */
	public boolean isSnapshot;

	/**
	 * Whether the packet is a BUSY answer: the sender has no time for this joiner, and
	 * may name other members to ask.
	 */
	public boolean isReferral;

	/**
	 * Whether to ignore updates and application messages in the rest of the packet. This
	 * is so if the packet answers a request that this node did not send, or contains a
	 * request to join that this node does not accept.
	 */
	public boolean isVoid;

	/**
	 * Whether the packet answers a question of this node. Its sender therefore hears this
	 * node.
	 */
	public boolean isAnswer;

	/** Whether another process with this node's identity sent the packet. */
	public boolean isDuplicate;

	private final RecentAges ages = new RecentAges();

	/** The estimated transit time of the packet, negative if it was not estimated yet. */
	private long transitNanos;

	public InboundPacket(NodeContext node, MembershipState membership, RoundTripTimes roundTrips, Address from) {
		this.node = node;
		this.table = membership.table();
		this.times = membership.times();
		this.roundTrips = roundTrips;
		this.from = from;
	}

	public void begin(long now, Address source, boolean overConnection, PacketHeader header) {
		this.nowNanos = now;
		this.from = source;
		this.isFrame = overConnection;
		this.transitNanos = -1;
		this.isJoin = false;
		this.taken = 0;
		this.isSnapshot = false;
		this.isReferral = false;
		this.isVoid = false;
		this.isAnswer = false;
		this.isDuplicate = header.sender() == this.node.selfId();
	}

	/**
	 * Returns whether to ignore updates and application messages in the rest of the
	 * packet. See {@link #isVoid} and {@link #isDuplicate} for the reasons.
	 */
	public boolean isIgnored() {
		return this.isDuplicate || this.isVoid;
	}

	/**
	 * Returns whether to handle a request of a type that a correct node sends at most
	 * once in a packet. Only the first one is handled, because an attacker could send
	 * many to cause a flood of answers.
	 */
	public boolean takes(MessageType question) {
		int type = 1 << question.ordinal();
		boolean isFirst = (this.taken & type) == 0;
		this.taken |= type;
		if (!isFirst) {
			this.node.drop(DropReason.RATE_LIMIT);
		}
		return isFirst;
	}

	/** Returns how the updates in this packet have reached this node. */
	private UpdateSource source(PacketHeader header) {
		if (this.isSnapshot || this.isReferral) {
			return UpdateSource.SNAPSHOT;
		}
		if (header.isSecondHand()) {
			return UpdateSource.SYNC;
		}
		if (this.isFrame) {
			return UpdateSource.CONNECTION;
		}
		return header.isPush() ? UpdateSource.PUSH : UpdateSource.RUMOR;
	}

	/**
	 * Records that this packet has brought a new update, and how old the update is. If
	 * the update is older than this start of the node, the time since the start is
	 * reported.
	 * @param madeNanos when the update was made
	 */
	void reportNew(PacketHeader header, long madeNanos) {
		long ageNanos = Math.min(this.nowNanos - madeNanos, this.times.runningNanos(this.nowNanos));
		UpdateSource source = source(header);
		this.node.counters().countUpdate(source, ageNanos);
		if (source != UpdateSource.SNAPSHOT) {
			this.ages.add(ageNanos);
		}
	}

	/** Returns the ages of the last updates, except for those from snapshots. */
	public RecentAges ages() {
		return this.ages;
	}

	/**
	 * Returns when an update was made. This is estimated from its age in the packet, and
	 * half of the mean round trip to the sender's zone.
	 */
	public long bornNanos(PacketHeader header, int ageMillis) {
		if (this.transitNanos < 0) {
			int slot = this.table.slotOf(header.sender());
			this.transitNanos = (slot == MembershipTable.NO_SLOT) ? 0
					: this.roundTrips.usualNanos(this.table.zone(slot)) / 2;
		}
		return this.nowNanos - ageMillis * 1_000_000L - this.transitNanos;
	}

}
