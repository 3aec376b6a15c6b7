package io.gossip.internal.security;

import java.util.List;
import java.util.random.RandomGenerator;

import io.gossip.Address;
import io.gossip.internal.crypto.ClusterKey;
import io.gossip.internal.crypto.DatagramOpener;
import io.gossip.internal.crypto.DatagramSealer;
import io.gossip.internal.crypto.Opening;
import io.gossip.internal.crypto.SealedSources;
import io.gossip.internal.protocol.wire.PacketHeader;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts and decrypts the datagrams of one run of a node, on real sockets and in the
 * simulator. During a key rotation, each datagram is sent under both keys. While a
 * cluster introduces its first key, each is sent encrypted and in plaintext. This class
 * is not thread-safe.
 */
public final class DatagramCipher {

	private final NodeKeys keys;

	private final RandomGenerator random;

	private final DatagramOpener opener;

	private final SealedSources<Address> encryptingSources;

	private @Nullable DatagramSealer sealer;

	/**
	 * Creates the cipher of a run.
	 * @param random the source of the session number
	 * @param membersMax the maximum number of members, which bounds the replay protection
	 */
	public DatagramCipher(NodeKeys keys, RandomGenerator random, int membersMax) {
		this.keys = keys;
		this.random = random;
		this.opener = new DatagramOpener(keys.all(), 2 * membersMax);
		this.encryptingSources = new SealedSources<>(2 * membersMax);
		this.sealer = keys.isSealed() ? new DatagramSealer(keys.all(), random) : null;
	}

	/** Encrypts all further datagrams with a key of the ring. */
	public void encryptWith(ClusterKey key) {
		this.sealer = new DatagramSealer(List.of(key), this.random);
	}

	/** Returns the decrypting side, which knows the last datagram and the sessions. */
	public DatagramOpener opener() {
		return this.opener;
	}

	/**
	 * Begins a datagram, and returns in how many copies it is sent. There is none while a
	 * node with a certificate has not obtained a key yet.
	 */
	public int begin() {
		int plaintext = this.keys.acceptsPlaintext() ? 1 : 0;
		if (this.sealer == null) {
			return plaintext;
		}
		this.sealer.next();
		return this.sealer.copies() + plaintext;
	}

	/**
	 * Writes one copy of the datagram.
	 * @param target has room for {@link DatagramSealer#OVERHEAD_BYTES} more than the
	 * packet
	 * @return the length of the copy
	 */
	public int encrypt(int copy, byte[] buffer, int offset, int length, byte[] target) {
		if (this.sealer == null) {
			System.arraycopy(buffer, offset, target, 0, length);
			return length;
		}
		return (copy < this.sealer.copies()) ? this.sealer.seal(copy, buffer, offset, length, target)
				: PacketHeader.copyWithoutReceiver(buffer, offset, length, target);
	}

	/**
	 * Checks a received datagram. The packet is in the target if the result is
	 * {@link Opening#OPENED}, and is the datagram itself if it is
	 * {@link Opening#PLAINTEXT}.
	 */
	public Opening decrypt(long nowNanos, Address from, byte[] buffer, int offset, int length, byte[] target) {
		Opening opening = this.opener.open(buffer, offset, length, target);
		if (!this.keys.acceptsPlaintext()) {
			return opening;
		}
		if (opening == Opening.OPENED) {
			this.encryptingSources.onSealed(from, nowNanos);
		}
		else if (opening == Opening.NOT_ENCRYPTED) {
			return this.encryptingSources.acceptsPlaintext(from, nowNanos) ? Opening.PLAINTEXT : Opening.SECOND_COPY;
		}
		return opening;
	}

}
