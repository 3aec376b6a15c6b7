package io.gossip.internal.protocol.claim;

import java.time.Duration;
import java.util.function.LongConsumer;

import io.gossip.Address;
import io.gossip.MemberState;
import io.gossip.internal.counters.Counter;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.send.PeerExchange;
import io.gossip.internal.protocol.wire.PacketHeader;
import io.gossip.internal.protocol.wire.RecordCursor;

/**
 * Handles the claims about members in received packets. A claim is what the packet says
 * about the state or the record of a member. This class checks each claim, updates the
 * member table with it, and corrects senders whose claims are outdated.
 */
public final class InboundClaims {

	/** Within this time, every node hears of a member that has joined or returned. */
	private static final int MAX_NEWS_MILLIS = (int) Duration.ofMinutes(1).toMillis();

	private final NodeContext node;

	private final MembershipTable table;

	private final InboundPacket packet;

	private final ClaimValidator validator;

	private final SelfClaims selfClaims;

	private final StateClaims stateClaims;

	private final RecordClaims recordClaims;

	private final Retention retention;

	private final PeerExchange peers;

	private final LongConsumer onReferral;

	/**
	 * @param onReferral called with the identity of each member that a busy peer names,
	 * so that this node can ask it for a snapshot
	 */
	@SuppressWarnings("checkstyle:ParameterNumber")
	public InboundClaims(NodeContext node, MembershipTable table, InboundPacket packet, ClaimValidator validator,
			SelfClaims selfClaims, StateClaims stateClaims, RecordClaims recordClaims, Retention retention,
			PeerExchange peers, LongConsumer onReferral) {
		this.node = node;
		this.table = table;
		this.packet = packet;
		this.validator = validator;
		this.selfClaims = selfClaims;
		this.stateClaims = stateClaims;
		this.recordClaims = recordClaims;
		this.retention = retention;
		this.peers = peers;
		this.onReferral = onReferral;
	}

	/**
	 * Handles a claim about the state of a member.
	 * @param named the accuser that the packet names, or zero if there is none
	 * @param silentMillis for how long a suspect is known to be silent
	 * @param hasCrashed whether there is evidence that a suspect has crashed
	 */
	@SuppressWarnings("checkstyle:ParameterNumber")
	public void onState(PacketHeader header, long subject, MemberState claimed, int incarnation, int startId,
			int ageMillis, long named, int silentMillis, boolean hasCrashed) {
		if (this.packet.isIgnored()) {
			return;
		}
		if (subject == this.node.selfId()) {
			this.selfClaims.onClaim(header, claimed, incarnation, startId, 0);
			return;
		}
		int slot = this.table.slotOf(subject);
		if (slot == MembershipTable.NO_SLOT) {
			onStateOfUnknown(header, subject, claimed, incarnation, startId);
			return;
		}
		if (startId != this.table.startId(slot)) {
			this.validator.onStateOfOtherInstance(header, slot, claimed, startId);
			return;
		}
		// A lying member could invent an accuser for each accusation, and so evade the
		// limit for each accuser.
		boolean isInvented = named != 0 && this.table.slotOf(named) == MembershipTable.NO_SLOT;
		long accuser = isInvented ? header.sender() : named;
		if (!this.validator.believes(header, slot, claimed, incarnation, accuser)) {
			return;
		}
		long nowNanos = this.packet.nowNanos;
		long bornNanos = this.packet.bornNanos(header, ageMillis);
		int order = (claimed == MemberState.SUSPECT)
				? this.stateClaims.accuse(nowNanos, slot, incarnation, accuser, bornNanos,
						nowNanos - silentMillis * 1_000_000L, hasCrashed)
				: this.stateClaims.merge(nowNanos, slot, claimed, incarnation, accuser, bornNanos,
						/* isNews= */ true);
		count(header, order > 0, bornNanos);
		if (order < 0) {
			this.validator.onOutdated(slot, claimed, incarnation);
		}
	}

	private void onStateOfUnknown(PacketHeader header, long subject, MemberState claimed, int incarnation,
			int startId) {
		// Ignore a suspicion of an unknown member, because an attacker may have invented
		// the member. If the member exists, it refutes, and this node learns of it from
		// the refutation.
		if (claimed == MemberState.ALIVE) {
			this.peers.askFor(this.packet.nowNanos, this.packet.from, this.packet.isFrame, header.sender(), subject);
		}
		else if (claimed == MemberState.FAILED) {
			this.retention.onUnknownFailed(subject, startId, incarnation);
		}
	}

	/** Handles the whole record of a member. */
	public void onRecord(PacketHeader header, RecordCursor record) {
		if (this.packet.isIgnored()) {
			return;
		}
		if (record.subject() == this.node.selfId()) {
			this.selfClaims.onRecord(header, record);
			return;
		}
		int slot = this.table.slotOf(record.subject());
		boolean isKnown = slot != MembershipTable.NO_SLOT;
		if (this.validator.isMisnamed(record, slot)) {
			return;
		}
		if (isKnown && this.table.isLive(slot) && record.contradicts(this.table.member(slot))) {
			this.peers.sendCopies(this.packet.nowNanos, slot, record.decodeMember());
		}
		if (isKnown && !this.validator.believesContent(header, record, slot)) {
			return;
		}
		if (isKnown && this.validator.isFar(record, slot)) {
			if (record.state().isLive()) {
				Address previous = this.table.member(slot).address();
				this.recordClaims.replace(this.packet.nowNanos, slot, record, this.packet.nowNanos,
						this.packet.nowNanos, true);
				if (!previous.equals(record.address())) {
					// If the record is forged, the real member must hear of it.
					this.peers.sendKnownRecord(this.packet.nowNanos, previous, slot);
				}
			}
			return;
		}
		if (isKnown ? !believesRecord(header, record, slot) : shouldIgnore(header, record)) {
			return;
		}
		long bornNanos = this.packet.bornNanos(header, record.ageMillis());
		boolean isNewContent = !isKnown || record.startId() != this.table.startId(slot)
				|| this.recordClaims.compareContent(record, slot) > 0;
		long contentNanos = isNewContent ? this.packet.bornNanos(header, record.contentAgeMillis()) : bornNanos;
		boolean changed = this.recordClaims.merge(this.packet.nowNanos, record, bornNanos, contentNanos,
				shouldDisseminate(header));
		// If the member is new to this node, its state may be newer than its content.
		// Report the age of the newer one.
		boolean isNewerState = !isKnown && bornNanos - contentNanos > 0;
		count(header, changed, isNewerState ? bornNanos : contentNanos);
		if (this.packet.isReferral) {
			this.onReferral.accept(record.subject());
		}
		if (!changed && isKnown) {
			onOutdatedRecord(header, record, slot);
		}
	}

	/**
	 * Returns whether to ignore a peer's record of a member that is not in the table. A
	 * member that this node has forgotten, or should have heard of long ago, has probably
	 * ended without the peer noticing. This node then asks the member itself. If it has
	 * forgotten the member or gets no answer, it tells the peer that the member has
	 * failed.
	 */
	private boolean shouldIgnore(PacketHeader header, RecordCursor record) {
		if (header.sender() == record.subject()) {
			return false;
		}
		boolean isForgotten = this.retention.isForgotten(record);
		if (!record.state().isLive()) {
			return isForgotten;
		}
		int ageMillis = (record.state() == MemberState.ALIVE) ? record.ageMillis() : record.contentAgeMillis();
		if (!isForgotten && (ageMillis < MAX_NEWS_MILLIS || this.packet.isSnapshot || this.packet.isReferral)) {
			return false;
		}
		boolean isAsked = this.peers.askStranger(this.packet.nowNanos, record);
		if (isForgotten || (isAsked && this.retention.hasRequestTimedOut(this.packet.nowNanos, record.subject()))) {
			this.validator.tellForgotten(header, record);
		}
		return true;
	}

	private boolean believesRecord(PacketHeader header, RecordCursor record, int slot) {
		if (record.startId() == this.table.startId(slot)) {
			return this.validator.believesFailure(header, slot, record.state(), record.incarnation(), record.accuser());
		}
		boolean isSuccessor = this.recordClaims.isSuccessor(record, slot);
		if (!isSuccessor) {
			this.validator.onRecordOfOtherInstance(header, slot, record);
		}
		return isSuccessor;
	}

	private void onOutdatedRecord(PacketHeader header, RecordCursor record, int slot) {
		this.validator.onOutdated(slot, record.state(), record.incarnation());
		if (header.isSecondHand() && record.state().isLive() && !this.table.isLive(slot)) {
			this.validator.replyWithKnownState(header, slot);
		}
		boolean isOwnRecord = record.subject() == header.sender();
		if (isOwnRecord && this.recordClaims.compareContent(record, slot) < 0 && !header.isCorrection()
				&& !this.packet.isJoin) {
			this.peers.correct(this.packet.nowNanos, this.packet.from, this.packet.isFrame, slot);
		}
	}

	/**
	 * Returns whether to tell other members if a record in this packet is new to this
	 * node. This node also passes on what it learns from a sync, because other members
	 * have probably missed it too. It does not do so for the records that it receives
	 * when it joins.
	 */
	private boolean shouldDisseminate(PacketHeader header) {
		return !header.isSecondHand() || (!this.packet.isSnapshot && !this.packet.isReferral);
	}

	/**
	 * Counts whether a received update was new. A known record from a sync does not count
	 * as a duplicate, because a sync always sends some records that do not differ.
	 */
	private void count(PacketHeader header, boolean isNew, long madeNanos) {
		if (isNew) {
			this.packet.reportNew(header, madeNanos);
		}
		else if (!header.isSecondHand()) {
			this.node.count(Counter.RUMORS_DUPLICATE);
		}
	}

}
