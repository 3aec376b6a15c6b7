package io.gossip.internal.transport;

import java.util.List;
import java.util.random.RandomGenerator;

import io.gossip.internal.security.NodeKeys;
import io.gossip.internal.crypto.ConnectionHello;
import io.gossip.internal.crypto.ConnectionCipher;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * The first messages on a connection. Each side sends a hello with the ids of its keys,
 * and both agree on one key. If this node has no key, there is no handshake, and frames
 * are not encrypted.
 */
final class ConnectionHandshake {

	private final NodeKeys keys;

	private final boolean isOpener;

	/** The hello that this node sends, or null if it sends none. */
	private final byte @Nullable [] own;

	private final byte[] others = new byte[ConnectionHello.BYTES];

	private int othersLength;

	private @Nullable ConnectionCipher cipher;

	/**
	 * Creates the handshake of a new connection.
	 * @param keys the keys of this node
	 * @param random the source of the random bytes in the hello
	 * @param isOpener whether this side has opened the connection
	 * @param isEncrypted whether this node sends a hello; false if the peer has no key
	 */
	ConnectionHandshake(NodeKeys keys, RandomGenerator random, boolean isOpener, boolean isEncrypted) {
		this.keys = keys;
		this.isOpener = isOpener;
		this.own = isEncrypted ? ConnectionHello.of(keys.all(), random) : null;
	}

	/** The progress of a handshake. */
	enum Progress {

		/** The hello of the other side has not arrived completely. */
		WAITING,

		/** Both sides have sent a hello, and they have a key in common. */
		AGREED,

		/** The other side does not send a hello, and this node accepts that. */
		OPEN,

		/** The other side does not send a hello, and this node does not accept that. */
		NOT_ENCRYPTED,

		/** The two sides have no key in common. */
		UNKNOWN_KEY

	}

	/** Returns the hello that this node sends, or null if it sends none. */
	byte @Nullable [] own() {
		return this.own;
	}

	/** Returns the cipher of the frames, or null if they are not encrypted. */
	@Nullable ConnectionCipher encrypt() {
		return this.cipher;
	}

	/** Returns the key ids in the hello of the other side, which must be complete. */
	List<Integer> othersKeyIds() {
		return ConnectionHello.keyIds(this.others);
	}

	/** Reads bytes of the other side's hello. Bytes after it remain in the buffer. */
	Progress read(ByteBuf bytes) {
		byte[] hello = this.own;
		if (hello == null) {
			return Progress.OPEN;
		}
		if (this.othersLength == 0 && bytes.getUnsignedByte(bytes.readerIndex()) != ConnectionHello.MARK) {
			return (this.keys.acceptsPlaintext() && !this.isOpener) ? Progress.OPEN : Progress.NOT_ENCRYPTED;
		}
		int chunk = Math.min(bytes.readableBytes(), ConnectionHello.BYTES - this.othersLength);
		bytes.readBytes(this.others, this.othersLength, chunk);
		this.othersLength += chunk;
		if (this.othersLength < ConnectionHello.BYTES) {
			return Progress.WAITING;
		}
		this.cipher = this.isOpener ? ConnectionHello.agree(this.keys.all(), hello, this.others, true)
				: ConnectionHello.agree(this.keys.all(), this.others, hello, false);
		return (this.cipher != null) ? Progress.AGREED : Progress.UNKNOWN_KEY;
	}

}
