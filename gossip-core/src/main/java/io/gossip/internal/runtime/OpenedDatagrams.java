package io.gossip.internal.runtime;

import java.util.List;
import java.util.function.LongSupplier;

import io.gossip.Address;
import io.gossip.internal.security.NodeKeys;
import io.gossip.internal.security.RejectedPeers;
import io.gossip.internal.transport.Inbound;
import io.gossip.internal.transport.LoopLocal;
import io.gossip.diagnostics.DropReason;
import io.gossip.internal.protocol.UnreachableReason;
import io.gossip.internal.crypto.ClusterKey;
import io.gossip.internal.crypto.DatagramOpener;
import io.gossip.internal.crypto.Opening;
import io.gossip.internal.crypto.SealedSources;
import org.jspecify.annotations.Nullable;

/**
 * Decrypts the sealed datagrams that a node receives, checks them, and passes on the
 * packets. It drops datagrams that fail a check. If a node with a certificate does not
 * know the key, it also asks the sender for its keys. Datagrams without a seal pass only
 * if the settings allow them.
 *
 * <p>
 * Frames arrive here already decrypted, and pass unchanged. Only frames about keys go to
 * the {@link RingExchange}.
 */
final class OpenedDatagrams implements Inbound {

	private final Inbound next;

	private final LoopLocal local;

	private final NodeKeys keys;

	private final DatagramOpener opener;

	private final RejectedPeers log;

	private final KeyChange change;

	private final LongSupplier clockNanos;

	/**
	 * The addresses that have recently sent sealed datagrams. While the cluster
	 * introduces a key, its members send each datagram with and without a seal. This node
	 * ignores the copies without a seal from these addresses.
	 */
	private final SealedSources<Address> sealedSources;

	private final @Nullable RingExchange ring;

	private volatile int sessions;

	OpenedDatagrams(Inbound next, LoopLocal local, NodeKeys keys, RejectedPeers log, KeyChange change,
			LongSupplier clockNanos, int membersMax, @Nullable RingExchange ring) {
		this.next = next;
		this.local = local;
		this.keys = keys;
		this.log = log;
		this.change = change;
		this.clockNanos = clockNanos;
		this.ring = ring;
		this.sealedSources = new SealedSources<>(2 * membersMax);
		this.opener = new DatagramOpener(keys.all(), 2 * membersMax);
	}

	/**
	 * Replaces the keys that open datagrams. Only nodes with a certificate do this,
	 * because they draw new keys while they run.
	 */
	void use(List<ClusterKey> newKeys) {
		this.opener.use(newKeys);
	}

	@Override
	public void onDatagram(Address from, byte[] buffer, int offset, int length) {
		byte[] target = this.local.openScratch(length);
		Opening opening = this.opener.open(buffer, offset, length, target);
		switch (opening) {
			case OPENED -> onOpened(from, target);
			case SECOND_COPY -> {
				// While the cluster changes its key, each datagram comes in two copies,
				// one for each key. This node has already handled the other copy.
			}
			case NOT_ENCRYPTED -> onOpen(from, buffer, offset, length);
			default -> {
				this.next.onDropped(DropReason.valueOf(opening.name()));
				if (opening == Opening.UNKNOWN_KEY && this.ring != null) {
					this.ring.onUnknownKey(this.clockNanos.getAsLong(), from);
				}
				else if (opening == Opening.UNKNOWN_KEY && this.log.isStranger(from)) {
					this.log.unknownKey(from, List.of(DatagramOpener.keyId(buffer, offset)), false);
				}
				else if (opening == Opening.FORGED) {
					this.log.forged(from);
				}
			}
		}
	}

	private void onOpened(Address from, byte[] packet) {
		this.log.understood(from);
		if (this.sessions != this.opener.sessions()) {
			this.sessions = this.opener.sessions();
		}
		if (this.keys.isChanging()) {
			this.change.onHeard(packet, this.opener.length(), this.opener.isUnderFirstKey());
		}
		if (this.keys.acceptsPlaintext()) {
			this.sealedSources.onSealed(from, this.clockNanos.getAsLong());
		}
		this.next.onDatagram(from, packet, 0, this.opener.length());
	}

	private void onOpen(Address from, byte[] buffer, int offset, int length) {
		if (!this.keys.acceptsPlaintext()) {
			this.next.onDropped(DropReason.NOT_ENCRYPTED);
			if (this.log.isStranger(from)) {
				this.log.notSealed(from);
			}
			return;
		}
		this.log.understood(from);
		if (!this.keys.isSealed() || this.sealedSources.acceptsPlaintext(from, this.clockNanos.getAsLong())) {
			this.next.onDatagram(from, buffer, offset, length);
		}
	}

	/**
	 * Returns how many sessions this node remembers. Each start of another node is a
	 * session. If a datagram of such a session is repeated, this node refuses it. Any
	 * thread may call this method.
	 */
	int sessions() {
		return this.sessions;
	}

	@Override
	public void onFrame(Address from, byte[] buffer, int offset, int length) {
		if (this.ring == null || !RingExchange.isAboutKeys(buffer, offset)) {
			this.next.onFrame(from, buffer, offset, length);
		}
		else if (!this.ring.onFrame(this.clockNanos.getAsLong(), from, buffer, offset, length)) {
			this.next.onDropped(DropReason.MALFORMED);
		}
	}

	@Override
	public void onUnreachable(Address to, UnreachableReason why) {
		this.next.onUnreachable(to, why);
	}

	@Override
	public void onWritable(boolean writable) {
		this.next.onWritable(writable);
	}

	@Override
	public void onDropped(DropReason reason) {
		this.next.onDropped(reason);
	}

}
