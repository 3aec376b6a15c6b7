package io.gossip.internal.transport;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;

import io.gossip.Address;
import io.gossip.internal.crypto.ConnectionCipher;
import io.gossip.internal.crypto.ConnectionHello;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * The exchange of hellos with which every connection without TLS begins. With a shared
 * key, the two sides agree on a key, and otherwise they compare their clusters.
 *
 * <p>
 * Peers choose the addresses to which this node connects, and much of what its frames
 * contain. A hello contains nothing that they can choose, so they cannot use this node to
 * send commands to a database, for example.
 */
final class ConnectionHandshake {

	/** The first byte of a hello without a key. */
	private static final byte PLAINTEXT = (byte) 0x80;

	/** The second byte of a hello without a key has one of these three values. */
	private static final byte REQUEST = 0;

	private static final byte ACCEPTED = 1;

	private static final byte DECLINED = 2;

	private final ConnectionSecurity security;

	private final Address peer;

	private final boolean isOpener;

	private final Consumer<byte[]> sender;

	private final ByteBuffer received = ByteBuffer.allocate(ConnectionHello.BYTES);

	private byte[] sent = {};

	private @Nullable ConnectionCipher cipher;

	private boolean isComplete;

	ConnectionHandshake(ConnectionSecurity security, Address peer, boolean isOpener, Consumer<byte[]> sender) {
		this.security = security;
		this.peer = peer;
		this.isOpener = isOpener;
		this.sender = sender;
	}

	/** Sends the first hello, if this side has opened the connection. */
	void begin() {
		if (this.isOpener) {
			send(hasKey() ? keyedHello() : plaintextHello(REQUEST));
		}
	}

	/** Returns whether frames may follow. */
	boolean isComplete() {
		return this.isComplete;
	}

	/** Returns the cipher of the frames, or null if they are not encrypted. */
	@Nullable ConnectionCipher cipher() {
		return this.cipher;
	}

	/**
	 * Reads the hellos of the peer, and answers them. Later bytes remain in the buffer.
	 * @return why the connection must end, or null
	 */
	@Nullable CloseReason read(ByteBuf bytes) {
		CloseReason failure = null;
		while (bytes.isReadable() && !this.isComplete && failure == null) {
			this.received.put(bytes.readByte());
			byte mark = this.received.get(0);
			if (mark != PLAINTEXT && mark != (byte) ConnectionHello.MARK) {
				failure = onJunk();
			}
			else if (!this.received.hasRemaining()) {
				byte[] hello = this.received.clear().array();
				failure = this.isOpener ? onAnswer(hello) : onRequest(hello);
			}
		}
		return failure;
	}

	private @Nullable CloseReason onRequest(byte[] hello) {
		boolean isKeyed = hello[0] != PLAINTEXT;
		if (isKeyed && !hasKey()) {
			// While a cluster gets its first key, the peer now asks again without it.
			send(plaintextHello(DECLINED));
			return null;
		}
		if (isKeyed || !this.security.keys().acceptsPlaintext()) {
			// Answer even without a common key, so that the peer can log both key ids.
			send(keyedHello());
			return isKeyed ? agree(hello) : notEncrypted();
		}
		this.isComplete = Arrays.equals(hello, plaintextHello(REQUEST));
		send(plaintextHello(this.isComplete ? ACCEPTED : DECLINED));
		return this.isComplete ? null : CloseReason.OTHER_CLUSTER;
	}

	private @Nullable CloseReason onAnswer(byte[] hello) {
		if (Arrays.equals(hello, this.sent)) {
			return onJunk();
		}
		if (hello[0] != PLAINTEXT) {
			return agree(hello);
		}
		if (!this.security.keys().acceptsPlaintext()) {
			return notEncrypted();
		}
		if (this.sent[0] != PLAINTEXT) {
			send(plaintextHello(REQUEST));
			return null;
		}
		this.isComplete = Arrays.equals(hello, plaintextHello(ACCEPTED));
		if (this.isComplete) {
			return null;
		}
		this.security.rejected().otherCluster(this.peer);
		return CloseReason.OTHER_CLUSTER;
	}

	private @Nullable CloseReason agree(byte[] hello) {
		if (this.sent[0] != PLAINTEXT) {
			this.cipher = ConnectionHello.agree(this.security.keys().all(), this.isOpener ? this.sent : hello,
					this.isOpener ? hello : this.sent, this.isOpener);
		}
		this.isComplete = this.cipher != null;
		if (this.isComplete) {
			return null;
		}
		if (ConnectionHello.isLocal(hello)) {
			this.security.rejected().otherSecret(this.peer, this.isOpener);
		}
		else {
			this.security.rejected().unknownKey(this.peer, ConnectionHello.keyIds(hello), this.isOpener);
		}
		return CloseReason.UNKNOWN_KEY;
	}

	private CloseReason notEncrypted() {
		this.security.rejected().notEncrypted(this.peer, this.isOpener);
		return CloseReason.NOT_ENCRYPTED;
	}

	private CloseReason onJunk() {
		if (this.isOpener) {
			this.security.rejected().noHello(this.peer);
		}
		else {
			// A TLS client learns from any answer that there is a node without TLS here,
			// rather than a proxy that hangs up.
			send(plaintextHello(DECLINED));
		}
		return CloseReason.NO_HELLO;
	}

	private boolean hasKey() {
		return this.security.keys().isEncrypted();
	}

	private byte[] keyedHello() {
		byte[] hello = ConnectionHello.of(this.security.keys().all(), this.security.random());
		return this.security.keys().isLocal() ? ConnectionHello.markLocal(hello) : hello;
	}

	/** A peer that is declined does not learn the number of this cluster. */
	private byte[] plaintextHello(byte kind) {
		return ByteBuffer.allocate(ConnectionHello.BYTES)
			.put(PLAINTEXT)
			.put(kind)
			.putInt((kind != DECLINED) ? this.security.clusterId() : 0)
			.array();
	}

	private void send(byte[] hello) {
		this.sent = hello;
		this.sender.accept(hello);
	}

}
