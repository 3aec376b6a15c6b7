package io.gossip.internal.runtime;

import java.util.List;
import java.util.random.RandomGenerator;

import io.gossip.Address;
import io.gossip.internal.security.NodeKeys;
import io.gossip.internal.transport.DatagramEndpoint;
import io.gossip.internal.transport.LoopLocal;
import io.gossip.diagnostics.TrafficClass;
import io.gossip.internal.protocol.wire.PacketHeader;
import io.gossip.internal.crypto.ClusterKey;
import io.gossip.internal.crypto.DatagramSealer;
import org.jspecify.annotations.Nullable;

/**
 * Seals (encrypts and authenticates) the datagrams of a node, and sends them. While the
 * cluster changes its key, each datagram is sent under the new and the old key. While it
 * introduces its first key, each is sent with and without a seal. In a cluster without a
 * key, datagrams are sent as they are.
 */
final class SealedDatagrams {

	private final DatagramEndpoint datagrams;

	private final LoopLocal local;

	private final RandomGenerator random;

	private final boolean sendsOpen;

	private @Nullable DatagramSealer sealer;

	SealedDatagrams(DatagramEndpoint datagrams, LoopLocal local, NodeKeys keys, RandomGenerator random) {
		this.datagrams = datagrams;
		this.local = local;
		this.random = random;
		this.sealer = keys.isSealed() ? new DatagramSealer(keys.all(), random) : null;
		this.sendsOpen = keys.acceptsPlaintext();
	}

	/** Seals all further datagrams with the given key. */
	void use(ClusterKey key) {
		this.sealer = new DatagramSealer(List.of(key), this.random);
	}

	void send(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
		if (this.sealer == null) {
			// A node with a certificate first has to exchange keys with another node.
			// Until then, it sends no datagrams.
			if (this.sendsOpen) {
				this.datagrams.send(to, trafficClass, buffer, offset, length);
			}
			return;
		}
		byte[] target = this.local.sealScratch(length + DatagramSealer.OVERHEAD_BYTES);
		this.sealer.next();
		for (int copy = 0; copy < this.sealer.copies(); copy++) {
			this.datagrams.send(to, trafficClass, target, 0, this.sealer.seal(copy, buffer, offset, length, target));
		}
		if (this.sendsOpen) {
			this.datagrams.send(to, trafficClass, target, 0,
					PacketHeader.copyWithoutReceiver(buffer, offset, length, target));
		}
	}

	void flush() {
		this.datagrams.flush();
	}

	void close() {
		this.datagrams.close();
	}

}
