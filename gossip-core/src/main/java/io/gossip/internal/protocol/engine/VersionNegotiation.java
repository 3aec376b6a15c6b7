package io.gossip.internal.protocol.engine;

import io.gossip.Address;
import io.gossip.internal.protocol.Finding;
import io.gossip.internal.protocol.UnreachableReason;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.send.RateLimiter;
import io.gossip.internal.protocol.wire.PacketHeader;
import io.gossip.internal.protocol.wire.VersionNotice;
import io.gossip.internal.protocol.wire.VersionRange;
import org.jspecify.annotations.Nullable;

/**
 * Handles the packets whose protocol version this node cannot read. It answers them with
 * a {@link VersionNotice}, so that the sender either changes to a common version or can
 * tell its operator that there is none.
 */
final class VersionNegotiation {

	private static final long SECOND_NANOS = 1_000_000_000L;

	private static final int NOTICES_PER_SECOND = 100;

	private final EngineParts parts;

	private final RateLimiter notices = new RateLimiter(SECOND_NANOS, NOTICES_PER_SECOND);

	VersionNegotiation(EngineParts parts) {
		this.parts = parts;
	}

	/**
	 * Handles a packet that is addressed to this node, and of which only the invariant
	 * part of the header is known.
	 * @param versions the sender's versions if the packet is a notice
	 */
	void onPacket(long now, Address source, boolean overConnection, PacketHeader header,
			@Nullable VersionRange versions) {
		if (versions == null) {
			// Notices by datagram are rate-limited, because the source address may be
			// forged. A peer on a connection has proven its address and is waiting for
			// the answer, so it always gets one.
			if (overConnection || this.notices.tryAcquire(now, header.sender())) {
				this.parts.outbox.sendVersionNotice(source, overConnection, header, false);
			}
		}
		else if (versions.overlaps(this.parts.versions.own())) {
			onCompatible(now, source, overConnection, header, versions);
		}
		else {
			onIncompatible(now, source, overConnection, header, versions);
		}
	}

	private void onCompatible(long now, Address source, boolean overConnection, PacketHeader header,
			VersionRange versions) {
		this.parts.versions.onNotice(header.sender(), versions);
		if (overConnection && this.parts.join.isAsking(source)) {
			this.parts.join.onBusy(now, source);
		}
		else if (overConnection && header.sender() == this.parts.node.selfId()) {
			this.parts.duplicate.pingOverConnection();
		}
		else {
			// The record from which this node chose the version is missing or outdated.
			this.parts.peers.askFor(now, source, overConnection, header.sender(), header.sender());
		}
	}

	private void onIncompatible(long now, Address source, boolean overConnection, PacketHeader header,
			VersionRange versions) {
		int slot = this.parts.table.slotOf(header.sender());
		Address peer = (slot != MembershipTable.NO_SLOT) ? this.parts.table.member(slot).address() : source;
		this.parts.node.report(new Finding.IncompatiblePeer(peer, versions.lowest(), versions.highest()));
		if (header.isCorrection()) {
			return;
		}
		// The peer has seen only the version of this node's last packet. Send it the
		// whole range, so that it can report the incompatibility too.
		if (this.notices.tryAcquire(now, header.sender())) {
			this.parts.outbox.sendVersionNotice(source, overConnection, header, true);
		}
		if (overConnection) {
			this.parts.join.onUnreachable(now, source, UnreachableReason.REFUSED);
		}
	}

}
