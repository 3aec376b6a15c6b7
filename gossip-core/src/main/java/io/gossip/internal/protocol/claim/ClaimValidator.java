package io.gossip.internal.protocol.claim;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.antientropy.Sync;
import io.gossip.internal.protocol.membership.MembershipState;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.membership.Precedence;
import io.gossip.internal.protocol.membership.UnreachableZones;
import io.gossip.internal.protocol.membership.VersionWindow;
import io.gossip.internal.protocol.probe.FailureDetector;
import io.gossip.internal.protocol.send.PeerExchange;
import io.gossip.internal.protocol.wire.PacketHeader;
import io.gossip.internal.protocol.wire.RecordCursor;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this node believes what a peer claims about another member. If this
 * node doubts that a member has failed, it asks the member itself, if it can. A live
 * member then refutes.
 */
public final class ClaimValidator {

	private final NodeContext node;

	private final MembershipTable table;

	private final UnreachableZones zones;

	private final InboundPacket packet;

	private final StateClaims claims;

	private final HeldMembers held;

	private final PeerExchange peers;

	private final FailureDetector detector;

	private final Sync sync;

	public ClaimValidator(NodeContext node, MembershipState membership, InboundPacket packet, StateClaims claims,
			HeldMembers held, PeerExchange peers, FailureDetector detector, Sync sync) {
		this.node = node;
		this.table = membership.table();
		this.zones = membership.zones();
		this.packet = packet;
		this.claims = claims;
		this.held = held;
		this.peers = peers;
		this.detector = detector;
		this.sync = sync;
	}

	/** Returns whether this node believes a claim about the state of a known member. */
	boolean believes(PacketHeader header, int slot, MemberState claimed, int incarnation, long accuser) {
		if (VersionWindow.isFar(incarnation, this.table.incarnation(slot))) {
			askTheMember(this.table.id(slot), this.table.member(slot).address());
			return false;
		}
		return believesFailure(header, slot, claimed, incarnation, accuser);
	}

	/**
	 * Returns whether a record is dropped because its identity does not follow from its
	 * name. A certificate vouches for an identity, but revocations and people go by the
	 * name.
	 */
	boolean isMisnamed(RecordCursor record, int slot) {
		GossipConfig config = this.node.config();
		if (config.sslContext().isEmpty()) {
			return false;
		}
		String name = record.decodeMember().name();
		boolean isMisnamed = (slot != MembershipTable.NO_SLOT) ? !name.equals(this.table.member(slot).name())
				: NodeId.ofName(config.get(Settings.CLUSTER), name).value() != record.subject();
		if (isMisnamed) {
			this.node.drop(DropReason.NOT_TRUSTED);
		}
		return isMisnamed;
	}

	/**
	 * Returns whether the versions of a record cannot be compared with those in the
	 * table.
	 */
	boolean isFar(RecordCursor record, int slot) {
		return VersionWindow.isFar(record.incarnation(), this.table.incarnation(slot))
				|| VersionWindow.isFar(record.contentVersion(), this.table.member(slot).contentVersion());
	}

	/**
	 * Returns whether this node believes the versions and the address in the record of a
	 * known member. It believes far versions only if the member itself has sent the
	 * record over a connection. The same applies to another address, because a forged one
	 * would cut the member off.
	 */
	boolean believesContent(PacketHeader header, RecordCursor record, int slot) {
		if (!isFar(record, slot) && !isMoved(record, this.table.member(slot))) {
			return true;
		}
		Address address = record.address();
		if (this.packet.isFrame && header.sender() == record.subject() && this.packet.from.equals(address)) {
			return true;
		}
		if (!isFar(record, slot) && this.table.isLive(slot)) {
			// If the new address is forged, only the old one leads to somebody who can
			// correct the record.
			this.peers.sendCopies(this.packet.nowNanos, slot, record.decodeMember());
		}
		askTheMember(record.subject(), address);
		return false;
	}

	/** Returns whether a newer record of the same instance has another address. */
	private static boolean isMoved(RecordCursor record, Member held) {
		return record.startId() == held.startId() && record.contentVersion() > held.contentVersion()
				&& !record.address().equals(held.address());
	}

	/**
	 * Asks a member for its record over a connection. An attacker who can only send
	 * datagrams cannot forge the answer.
	 */
	private void askTheMember(long subject, Address address) {
		this.node.drop(DropReason.IMPLAUSIBLE);
		this.peers.requestRecordFromSubject(this.packet.nowNanos, address, subject);
	}

	/**
	 * Returns whether this node believes a claim. It believes all claims except some
	 * reports that a live member has failed. It doubts such a report if it comes from a
	 * sync, or if the member had no time to refute yet. It also doubts the report if the
	 * sender does not seem to hear this node, because this node may then have missed the
	 * refutation.
	 */
	boolean believesFailure(PacketHeader header, int slot, MemberState claimed, int incarnation, long accuser) {
		if (claimed != MemberState.FAILED || !this.table.isLive(slot) || (!header.isSecondHand()
				&& isHeardBySender(header.sender()) && this.claims.isFailureDue(this.packet.nowNanos, slot))) {
			return true;
		}
		if (Precedence.compare(incarnation, claimed, this.table, slot) > 0) {
			verifyFailure(header, slot, incarnation, accuser);
		}
		return false;
	}

	/**
	 * Returns whether the sender of the packet seems to hear this node. If it is suspect
	 * or failed, it may hear nobody, and so has missed all refutations.
	 */
	private boolean isHeardBySender(long sender) {
		int slot = this.table.slotOf(sender);
		boolean isSuspect = slot != MembershipTable.NO_SLOT && this.table.state(slot) != MemberState.ALIVE;
		return this.packet.isAnswer || (!isSuspect && this.detector.isHeard());
	}

	private void verifyFailure(PacketHeader header, int slot, int incarnation, long accuser) {
		long nowNanos = this.packet.nowNanos;
		if (header.isSecondHand() && this.zones.defers(slot, MemberState.FAILED)) {
			// This node cannot ask the member, because its zone is unreachable. Adopt the
			// incarnation of the report, but not the failure, and tell the sender so.
			if (incarnation > this.table.incarnation(slot)) {
				this.held.hold(nowNanos, slot, incarnation);
			}
			replyWithKnownState(header, slot);
			return;
		}
		// A suspect needs no extra packet, because each ping tells it of the suspicion.
		boolean isTold = this.table.state(slot) == MemberState.ALIVE
				&& this.peers.tellOfFailure(nowNanos, slot, incarnation, header.sender());
		if (!header.isSecondHand()) {
			this.claims.onEarlyFailure(nowNanos, slot, incarnation, accuser, header.sender());
		}
		else if (this.table.state(slot) == MemberState.SUSPECT) {
			this.claims.onFailedElsewhere(nowNanos, slot, header.sender());
		}
		else if (isTold && this.sync.mayAsk()) {
			this.peers.askWitness(nowNanos, slot);
		}
	}

	/**
	 * Handles a claim that is older than the state that this node holds. If the claim
	 * says that a failed member is live, the peer may be right. If the failure may be a
	 * consequence of a network partition, this node reverts it. Otherwise, this node
	 * pings the member, which answers if it is alive.
	 */
	void onOutdated(int slot, MemberState claimed, int incarnation) {
		if (!claimed.isLive() || this.table.state(slot) != MemberState.FAILED
				|| incarnation != this.table.incarnation(slot)) {
			return;
		}
		// While a failure spreads, the suspicion that led to it still reaches many nodes.
		if (!this.held.reclaim(this.packet.nowNanos, slot)
				&& (claimed == MemberState.ALIVE || this.peers.isChosenToPing())) {
			this.peers.askToRefute(this.packet.nowNanos, slot);
		}
	}

	/**
	 * Handles a claim about an instance other than the one in the table. It changes
	 * nothing, but suggests that the one in the table has been replaced.
	 */
	void onStateOfOtherInstance(PacketHeader header, int slot, MemberState claimed, int startId) {
		if (this.table.member(slot).predecessors().contains(startId)) {
			return;
		}
		if (claimed == MemberState.ALIVE) {
			this.peers.askFor(this.packet.nowNanos, this.packet.from, this.packet.isFrame, header.sender(),
					this.table.id(slot));
		}
		else if (!claimed.isLive() && this.table.isLive(slot) && this.node.lifecycle().isTakingPart()) {
			this.detector.probe(this.packet.nowNanos, slot);
		}
	}

	/**
	 * Handles the record of another instance that does not replace the one in the table.
	 * If that instance is running, it must learn which one to replace. A joiner learns it
	 * from its snapshot.
	 */
	void onRecordOfOtherInstance(PacketHeader header, int slot, RecordCursor record) {
		if (!record.state().isLive()) {
			onStateOfOtherInstance(header, slot, record.state(), record.startId());
		}
		else if (record.subject() == header.sender()) {
			if (!this.packet.isJoin) {
				this.peers.correct(this.packet.nowNanos, this.packet.from, this.packet.isFrame, slot);
			}
		}
		else {
			if (!this.table.member(slot).predecessors().contains(record.startId())) {
				this.peers.sendKnownRecord(this.packet.nowNanos, record.address(), slot);
			}
			if (header.isSecondHand() && !this.table.isLive(slot)) {
				replyWithKnownState(header, slot);
			}
		}
	}

	/** Tells the sender of the packet which state this node holds for another member. */
	void replyWithKnownState(PacketHeader header, int slot) {
		Address address = addressForAnswer(header);
		if (address != null && slot != this.table.slotOf(header.sender())) {
			this.sync.open(address, header.sender());
			this.sync.sendLiveness(slot);
		}
	}

	/**
	 * Tells the sender of the packet that a member has failed, although this node no
	 * longer has its record. This node does not remember whether the member has left
	 * instead.
	 */
	void tellForgotten(PacketHeader header, RecordCursor record) {
		Address address = addressForAnswer(header);
		if (address != null) {
			this.peers.tellForgotten(this.packet.nowNanos, address, header.sender(), record);
		}
	}

	/**
	 * Returns where to send an answer about another member, or null if there should be
	 * none. The answer is a datagram. If the packet came over a connection, the answer
	 * must go to the address in the sender's record.
	 */
	private @Nullable Address addressForAnswer(PacketHeader header) {
		int reporter = this.table.slotOf(header.sender());
		if (reporter == MembershipTable.NO_SLOT || this.packet.isSnapshot || this.packet.isReferral) {
			return null;
		}
		return this.packet.isFrame ? this.table.member(reporter).address() : this.packet.from;
	}

}
