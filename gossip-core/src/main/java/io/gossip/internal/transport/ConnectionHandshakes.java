package io.gossip.internal.transport;

import java.util.random.RandomGenerator;

import io.gossip.Address;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.crypto.ConnectionCipher;
import io.gossip.internal.security.NodeKeys;
import io.gossip.internal.security.PeerIdentity;
import io.gossip.internal.security.RejectedPeers;
import io.gossip.internal.transport.ConnectionHandshake.Progress;
import io.netty.channel.Channel;
import org.jspecify.annotations.Nullable;

/**
 * Begins the connections of a node. With a shared key, both sides agree on a key in a
 * handshake. With certificates, they begin with a TLS handshake instead. Logs the peers
 * with which this fails.
 */
public final class ConnectionHandshakes {

	private final NodeKeys keys;

	private final RandomGenerator random;

	private final RejectedPeers log;

	private final @Nullable TlsConnections certificates;

	/**
	 * @param certificates begins each connection with a TLS handshake, or null if this
	 * node has no certificate
	 */
	public ConnectionHandshakes(NodeKeys keys, RandomGenerator random, RejectedPeers log,
			@Nullable TlsConnections certificates) {
		this.keys = keys;
		this.random = random;
		this.log = log;
		this.certificates = certificates;
	}

	/**
	 * Begins the TLS handshake or the handshake of a connection that was just connected.
	 */
	void begin(Channel channel, TcpConnection connection) {
		if (this.certificates != null) {
			this.certificates.begin(channel, connection);
		}
		else {
			connection.greet();
		}
	}

	ConnectionHandshake begin(boolean isOpener) {
		return new ConnectionHandshake(this.keys, this.random, isOpener, this.keys.isEncrypted());
	}

	/**
	 * Begins the handshake of a second connection to a peer. The peer has declined the
	 * hello of the first one, because it has no key. This node sends no hello this time.
	 */
	ConnectionHandshake beginOpen() {
		return new ConnectionHandshake(this.keys, this.random, true, false);
	}

	boolean isEncrypted() {
		return this.keys.isEncrypted();
	}

	/** Returns by how many bytes encryption makes a frame longer, 0 without a key. */
	int overheadBytes() {
		return this.keys.isEncrypted() ? ConnectionCipher.OVERHEAD_BYTES : 0;
	}

	/** Returns whether this node also speaks to peers that have no key. */
	boolean acceptsPlaintext() {
		return this.keys.acceptsPlaintext();
	}

	/** Logs a peer whose handshake has failed, and returns the reason for the metrics. */
	DropReason refuse(Address peer, ConnectionHandshake handshake, Progress progress, boolean isAsked) {
		if (progress == Progress.UNKNOWN_KEY) {
			this.log.unknownKey(peer, handshake.othersKeyIds(), isAsked);
			return DropReason.UNKNOWN_KEY;
		}
		this.log.notEncrypted(peer, isAsked);
		return DropReason.NOT_ENCRYPTED;
	}

	/** Logs a peer with which the TLS handshake has failed. */
	void refuse(Address peer, RejectedPeers.Problem problem, Throwable cause, boolean isAsked) {
		this.log.notTrusted(peer, problem, cause, isAsked);
	}

	/**
	 * Logs a peer that has sent a packet in the name of a node that its certificate does
	 * not contain.
	 */
	void misnamed(Address peer, PeerIdentity identity) {
		this.log.misnamed(peer, identity);
	}

	/** Logs a peer that has sent a frame that was not encrypted with the agreed key. */
	void forged(Address peer) {
		this.log.forged(peer);
	}

	/** Logs a peer whose certificate gives no access. */
	void notAdmitted(Address peer, String problem) {
		this.log.notAdmitted(peer, problem);
	}

}
