package io.gossip.internal.transport;

import java.util.random.RandomGenerator;

import io.gossip.internal.crypto.ConnectionCipher;
import io.gossip.internal.security.NodeKeys;
import io.gossip.internal.security.RejectedPeers;
import org.jspecify.annotations.Nullable;

/**
 * What the connections of a node need for their handshakes.
 *
 * @param keys the shared keys, if there are any
 * @param clusterId the number by which packets identify the cluster
 * @param random the source of the random bytes in a hello
 * @param rejected reports the peers with which a handshake fails
 * @param tls replaces the exchange of hellos, or null if this node has no certificate
 */
record ConnectionSecurity(NodeKeys keys, int clusterId, RandomGenerator random, RejectedPeers rejected,
		@Nullable TlsConnections tls) {

	/** Returns by how many bytes a shared key makes a frame longer. */
	int overheadBytes() {
		return this.keys.isEncrypted() ? ConnectionCipher.OVERHEAD_BYTES : 0;
	}

}
