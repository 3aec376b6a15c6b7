package io.gossip.simulator.internal.network;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

import io.gossip.Address;
import io.gossip.config.AdvancedSettings;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.crypto.ConnectionCipher;
import io.gossip.internal.crypto.DatagramEncryptor;
import io.gossip.internal.crypto.DecryptResult;
import io.gossip.internal.security.DatagramCipher;
import io.gossip.internal.security.NodeKeys;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts and decrypts the datagrams of all nodes, with the code that runs on real
 * sockets. All random bytes come from the random seed of the simulation, so a seed gives
 * the same run everywhere. If the settings turn real encryption off, a key only makes
 * datagrams longer.
 */
public final class NetworkEncryption {

	/**
	 * The maximum number of nodes with the option {@code --encrypt real}. With more
	 * nodes, the encryption would take too long.
	 */
	public static final int MAX_NODES = 100;

	/** A key for simulations. It is public, so it protects nothing. */
	public static final String KEY = Base64.getEncoder()
		.encodeToString("a key for simulations, not yours".getBytes(StandardCharsets.US_ASCII));

	/** Whether datagrams are really encrypted, rather than only counted as longer. */
	private final boolean isReal;

	private final long seed;

	private final PacketSlab packets;

	private final List<@Nullable Start> starts = new ArrayList<>();

	private final byte[] scratch = new byte[1 << 14];

	public NetworkEncryption(boolean isReal, PacketSlab packets, long seed) {
		this.isReal = isReal;
		this.packets = packets;
		this.seed = seed;
	}

	private Start startOf(NetworkNode node) {
		while (this.starts.size() <= node.index()) {
			this.starts.add(null);
		}
		Start known = this.starts.get(node.index());
		if (known == null || known.epoch != node.epoch()) {
			long session = SeededRandom.derive(this.seed, (long) node.epoch() << 32 | node.index());
			known = new Start(node.epoch(), new DatagramCipher(NodeKeys.of(node.config()), new SeededRandom(session),
					node.config().get(AdvancedSettings.MAX_MEMBERS)));
			this.starts.set(node.index(), known);
		}
		return known;
	}

	/** Returns how much longer encryption makes a datagram of the node. */
	int overheadBytes(NetworkNode from) {
		return from.isEncrypted() ? DatagramEncryptor.OVERHEAD_BYTES : 0;
	}

	/** Returns how much longer encryption makes a frame of the node. */
	public static int frameOverheadBytes(NetworkNode from) {
		return from.isEncrypted() ? ConnectionCipher.OVERHEAD_BYTES : 0;
	}

	/** Begins a datagram, and returns in how many copies the node sends it. */
	int begin(NetworkNode from) {
		return this.isReal ? startOf(from).cipher.begin() : 1;
	}

	/** Stores one copy of the datagram and returns its handle. */
	int store(NetworkNode from, int copy, byte[] buffer, int offset, int length) {
		return this.isReal
				? this.packets.store(this.scratch, 0,
						startOf(from).cipher.encrypt(copy, buffer, offset, length, this.scratch))
				: this.packets.store(buffer, offset, length);
	}

	/**
	 * Decrypts a datagram that has arrived.
	 * @param packet the handle of the datagram, which is released unless it is returned
	 * @param counters the counters of the receiver, in case the datagram is rejected
	 * @return the handle of the packet, or {@link PacketSlab#NONE} if it is rejected or a
	 * second copy
	 */
	int decrypt(long nowNanos, NetworkNode to, Address source, int packet, Counters counters) {
		if (!this.isReal) {
			return packet;
		}
		DatagramCipher cipher = startOf(to).cipher;
		DecryptResult result = cipher.decrypt(nowNanos, source, this.packets.bytes(packet), 0,
				this.packets.length(packet), this.scratch);
		if (result == DecryptResult.PLAINTEXT) {
			return packet;
		}
		this.packets.release(packet);
		if (result == DecryptResult.DECRYPTED) {
			return this.packets.store(this.scratch, 0, cipher.decryptor().length());
		}
		if (result != DecryptResult.SECOND_COPY) {
			counters.countDrop(DropReason.valueOf(result.name()));
		}
		return PacketSlab.NONE;
	}

	/** The cipher of one process, which the epoch of its node identifies. */
	private record Start(int epoch, DatagramCipher cipher) {
	}

}
