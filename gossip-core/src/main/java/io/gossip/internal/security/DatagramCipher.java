package io.gossip.internal.security;

import java.util.random.RandomGenerator;

import io.gossip.Address;
import io.gossip.internal.crypto.DatagramDecryptor;
import io.gossip.internal.crypto.DatagramEncryptor;
import io.gossip.internal.crypto.DecryptResult;
import io.gossip.internal.crypto.EncryptingSources;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts and decrypts the datagrams of one running node, on real sockets and in the
 * simulator. During a key rotation, each datagram is sent under both keys. While a
 * cluster introduces its first key, each is sent encrypted and in plaintext. This class
 * is not thread-safe.
 */
public final class DatagramCipher {

	private final NodeKeys keys;

	private final DatagramDecryptor decryptor;

	private final EncryptingSources<Address> encryptingSources;

	private final @Nullable DatagramEncryptor encryptor;

	/**
	 * Creates the cipher of a running node.
	 * @param random the source of the session number
	 * @param maxMembers the maximum number of members, which bounds the replay protection
	 */
	public DatagramCipher(NodeKeys keys, RandomGenerator random, int maxMembers) {
		this.keys = keys;
		this.decryptor = new DatagramDecryptor(keys.all(), 2 * maxMembers);
		this.encryptingSources = new EncryptingSources<>(2 * maxMembers);
		this.encryptor = keys.isEncrypted() ? new DatagramEncryptor(keys.all(), random) : null;
	}

	/** Returns the decrypting side, which knows the last datagram and the sessions. */
	public DatagramDecryptor decryptor() {
		return this.decryptor;
	}

	/** Begins a datagram, and returns in how many copies it is sent. */
	public int begin() {
		int plaintext = this.keys.acceptsPlaintext() ? 1 : 0;
		if (this.encryptor == null) {
			return plaintext;
		}
		this.encryptor.next();
		return this.encryptor.copies() + plaintext;
	}

	/**
	 * Writes one copy of the datagram.
	 * @param target has room for {@link DatagramEncryptor#OVERHEAD_BYTES} more than the
	 * packet
	 * @return the length of the copy
	 */
	public int encrypt(int copy, byte[] buffer, int offset, int length, byte[] target) {
		if (this.encryptor == null || copy == this.encryptor.copies()) {
			System.arraycopy(buffer, offset, target, 0, length);
			return length;
		}
		return this.encryptor.encrypt(copy, buffer, offset, length, target);
	}

	/**
	 * Checks a received datagram. The packet is in the target if the result is
	 * {@link DecryptResult#DECRYPTED}, and is the datagram itself if it is
	 * {@link DecryptResult#PLAINTEXT}.
	 */
	public DecryptResult decrypt(long nowNanos, Address from, byte[] buffer, int offset, int length, byte[] target) {
		DecryptResult result = this.decryptor.decrypt(buffer, offset, length, target);
		if (!this.keys.acceptsPlaintext()) {
			return result;
		}
		if (result == DecryptResult.DECRYPTED) {
			this.encryptingSources.onEncrypted(from, nowNanos);
		}
		else if (result == DecryptResult.NOT_ENCRYPTED) {
			return this.encryptingSources.acceptsPlaintext(from, nowNanos) ? DecryptResult.PLAINTEXT
					: DecryptResult.SECOND_COPY;
		}
		return result;
	}

}
