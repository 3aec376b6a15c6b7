package io.gossip.internal.protocol.claim;

import io.gossip.Address;
import io.gossip.MemberState;
import io.gossip.NodePhase;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.antientropy.SyncSchedule;
import io.gossip.internal.protocol.membership.VersionWindow;
import io.gossip.internal.protocol.send.PeerExchange;
import io.gossip.internal.protocol.wire.PacketHeader;
import io.gossip.internal.protocol.wire.RecordCursor;
import org.jspecify.annotations.Nullable;

/**
 * Handles what peers claim about this node, and refutes wrong claims. If a claim is about
 * another instance with the same identity, this node finds out whether that instance is
 * running. It may be an earlier start of this node, or another process that uses the same
 * name.
 */
public final class SelfClaims {

	private final NodeContext node;

	private final InboundPacket packet;

	private final SelfRecord self;

	private final DuplicateNode duplicate;

	private final PeerExchange peers;

	private final SyncSchedule syncs;

	public SelfClaims(NodeContext node, InboundPacket packet, SelfRecord self, DuplicateNode duplicate,
			PeerExchange peers, SyncSchedule syncs) {
		this.node = node;
		this.packet = packet;
		this.self = self;
		this.duplicate = duplicate;
		this.peers = peers;
		this.syncs = syncs;
	}

	/** Handles a record of this node that a peer sent. */
	void onRecord(PacketHeader header, RecordCursor record) {
		if (record.contradicts(this.self.member())) {
			this.self.outbid(this.packet.nowNanos, record.contentVersion());
		}
		handle(header, record.state(), record.incarnation(), record.startId(), record.contentVersion(),
				record.address());
	}

	/**
	 * Handles a claim about this node that is not a whole record.
	 * @param contentVersion the claimed content version, or zero if there is none
	 */
	public void onClaim(PacketHeader header, MemberState claimed, int incarnation, int startId, int contentVersion) {
		handle(header, claimed, incarnation, startId, contentVersion, null);
	}

	/**
	 * Handles a claim. This node does not exceed a far version. It spreads its record
	 * instead, so that whoever holds that version asks this node.
	 * @param address the address in the record, or null if the claim is not a whole
	 * record
	 */
	private void handle(PacketHeader header, MemberState claimed, int claimedIncarnation, int startId,
			int claimedContent, @Nullable Address address) {
		int incarnation = VersionWindow.isFar(claimedIncarnation, this.self.incarnation()) ? 0 : claimedIncarnation;
		int contentVersion = VersionWindow.isFar(claimedContent, this.self.member().contentVersion()) ? 0
				: claimedContent;
		if (incarnation != claimedIncarnation || contentVersion != claimedContent) {
			this.node.drop(DropReason.IMPLAUSIBLE);
			if (this.node.phase() == NodePhase.JOINED) {
				this.self.announce(this.packet.nowNanos);
			}
		}
		if (claimed == MemberState.LEFT && incarnation >= this.self.incarnation()) {
			this.syncs.onReportedLeft(this.packet.nowNanos);
		}
		if (!this.self.onClaim(this.packet.nowNanos, claimed, incarnation, startId, contentVersion)) {
			return;
		}

		if (address == null) {
			// Request the whole record, because only it contains the address of the other
			// instance.
			this.peers.askFor(this.packet.nowNanos, this.packet.from, this.packet.isFrame, header.sender(),
					this.node.selfId());
		}
		else if (address.equals(this.self.member().address())) {
			// The other instance has the address that this node uses now, so it must be
			// an earlier start that has ended.
			this.self.takeOver(this.packet.nowNanos, startId, incarnation, contentVersion);
		}
		else {
			this.duplicate.check(this.packet.nowNanos, address, startId, incarnation, contentVersion);
		}
	}

}
