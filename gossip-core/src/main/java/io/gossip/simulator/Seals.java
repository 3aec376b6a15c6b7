package io.gossip.simulator;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

import io.gossip.config.SecuritySettings;
import io.gossip.diagnostics.DropReason;
import io.gossip.diagnostics.ProtocolObserver;
import io.gossip.internal.protocol.wire.PacketHeader;
import io.gossip.internal.crypto.ClusterKey;
import io.gossip.internal.crypto.DatagramOpener;
import io.gossip.internal.crypto.DatagramSealer;
import io.gossip.internal.crypto.Opening;
import io.gossip.internal.crypto.SealedSources;
import io.gossip.simulator.internal.network.PacketSlab;
import io.gossip.simulator.internal.network.SeededRandom;
import org.jspecify.annotations.Nullable;

/**
 * Seals (encrypts) and opens the datagrams of all nodes, with the code that runs on real
 * sockets. All random bytes come from the random seed of the simulation, so a seed gives
 * the same run everywhere. If the settings switch sealing off, a key only makes datagrams
 * longer.
 */
final class Seals {

	/**
	 * The maximum number of nodes with the option {@code --seal real}. With more nodes,
	 * the encryption would take too long.
	 */
	static final int NODES_MAX = 100;

	/** A key for simulations. It is public, so it protects nothing. */
	static final String KEY = Base64.getEncoder()
		.encodeToString("a key for simulations, not yours".getBytes(StandardCharsets.US_ASCII));

	private final SimulationSettings settings;

	private final long seed;

	private final PacketSlab packets;

	private final List<@Nullable Start> starts = new ArrayList<>();

	private final byte[] scratch = new byte[1 << 14];

	Seals(SimulationSettings settings, PacketSlab packets, long seed) {
		this.settings = settings;
		this.packets = packets;
		this.seed = seed;
	}

	/**
	 * The objects that seal and open the datagrams of a node, from one start to its stop.
	 *
	 * @param epoch the value of {@link SimulatedNode#epoch()} between this start and the
	 * stop
	 * @param overheadBytes how much longer the seal makes a datagram
	 * @param sealer seals datagrams, null if the node has no key
	 * @param opener opens datagrams
	 * @param speaksOpen whether the node also sends and accepts open datagrams, which
	 * have no seal
	 * @param sealedSources the hosts that have recently sent sealed datagrams
	 */
	private record Start(int epoch, int overheadBytes, @Nullable DatagramSealer sealer, DatagramOpener opener,
			boolean speaksOpen, SealedSources<Integer> sealedSources) {
	}

	private Start startOf(SimulatedNode node) {
		while (this.starts.size() <= node.index()) {
			this.starts.add(null);
		}
		Start known = this.starts.get(node.index());
		if (known != null && known.epoch == node.epoch()) {
			return known;
		}
		SecuritySettings security = this.settings.security().apply(node.name());
		List<ClusterKey> keys = security.keys(this.settings.config().node().cluster());
		long session = SeededRandom.derive(this.seed, (long) node.epoch() << 32 | node.index());
		int sourcesMax = 2 * this.settings.config().limits().maxMembers();
		Start fresh = new Start(node.epoch(), security.datagramOverheadBytes(),
				keys.isEmpty() ? null : new DatagramSealer(keys, new SeededRandom(session)),
				new DatagramOpener(keys, sourcesMax), keys.isEmpty() || security.acceptPlaintext(),
				new SealedSources<>(sourcesMax));
		this.starts.set(node.index(), fresh);
		return fresh;
	}

	/** Returns how much longer the seal makes a datagram of the node. */
	int overheadBytes(SimulatedNode from) {
		return this.settings.encryptsDatagrams() ? startOf(from).overheadBytes
				: this.settings.config().security().datagramOverheadBytes();
	}

	/**
	 * Begins a datagram, and returns in how many copies the node sends it. There are
	 * several while the cluster changes its key.
	 */
	int begin(SimulatedNode from) {
		DatagramSealer sealer = this.settings.encryptsDatagrams() ? startOf(from).sealer : null;
		if (sealer == null) {
			return 1;
		}
		sealer.next();
		return sealer.copies() + (startOf(from).speaksOpen ? 1 : 0);
	}

	/**
	 * Stores one copy of the datagram and returns its handle. The first copies are
	 * sealed, one with each key of the node. If the node also sends open datagrams, the
	 * last copy is not sealed.
	 */
	int store(SimulatedNode from, int copy, byte[] buffer, int offset, int length) {
		DatagramSealer sealer = this.settings.encryptsDatagrams() ? startOf(from).sealer : null;
		if (sealer == null) {
			return this.packets.store(buffer, offset, length);
		}
		int bytes = (copy < sealer.copies()) ? sealer.seal(copy, buffer, offset, length, this.scratch)
				: PacketHeader.copyWithoutReceiver(buffer, offset, length, this.scratch);
		return this.packets.store(this.scratch, 0, bytes);
	}

	/**
	 * Opens a datagram that has arrived.
	 * @param source the number of the host that has sent it
	 * @param packet the handle of the datagram, which is released unless this method
	 * returns it
	 * @param observer receives the reason if the datagram is refused
	 * @return the handle of the packet, {@link PacketSlab#NONE} if it is refused or the
	 * node has opened another copy of it
	 */
	int open(long nowNanos, SimulatedNode to, int source, int packet, ProtocolObserver observer) {
		if (!this.settings.encryptsDatagrams()) {
			return packet;
		}
		Start start = startOf(to);
		Opening opening = start.opener.open(this.packets.bytes(packet), 0, this.packets.length(packet), this.scratch);
		if (opening == Opening.NOT_ENCRYPTED && start.speaksOpen
				&& start.sealedSources.acceptsPlaintext(source, nowNanos)) {
			return packet;
		}
		this.packets.release(packet);
		if (opening == Opening.OPENED) {
			start.sealedSources.onSealed(source, nowNanos);
			return this.packets.store(this.scratch, 0, start.opener.length());
		}
		if (opening != Opening.SECOND_COPY) {
			observer.onDropped(DropReason.valueOf(opening.name()));
		}
		return PacketSlab.NONE;
	}

}
