package io.gossip.internal.crypto;

import javax.crypto.SecretKey;

/**
 * Encrypts and decrypts the frames of one connection. Each direction has its own key, and
 * its frames are numbered from 0, so that a replayed, reordered or modified frame cannot
 * be decrypted.
 */
public final class ConnectionCipher {

	/** The number of bytes by which an encrypted frame is longer than the original. */
	public static final int OVERHEAD_BYTES = PacketCipher.TAG_BYTES;

	private final SecretKey encryptionKey;

	private final SecretKey decryptionKey;

	private final PacketCipher encrypting = new PacketCipher();

	private final PacketCipher decrypting = new PacketCipher();

	private long encrypted;

	private long decrypted;

	ConnectionCipher(SecretKey encryptionKey, SecretKey decryptionKey) {
		this.encryptionKey = encryptionKey;
		this.decryptionKey = decryptionKey;
	}

	/**
	 * Encrypts the next frame.
	 * @param frame the buffer with the frame
	 * @param offset the position of its first byte
	 * @param length the number of its bytes
	 * @param target receives the encrypted frame, from position 0 on. It must be another
	 * array.
	 * @return the length of the encrypted frame
	 */
	public int encrypt(byte[] frame, int offset, int length, byte[] target) {
		return this.encrypting.encrypt(this.encryptionKey, this.encrypted++, frame, offset, length, target, 0);
	}

	/**
	 * Decrypts the next frame. If that fails, the caller must close the connection.
	 * @param frame the buffer with the encrypted frame
	 * @param offset the position of its first byte
	 * @param length the number of its bytes
	 * @param target receives the frame, from position 0 on. It must be another array.
	 * @return the length of the frame, or -1 if it was not encrypted by the peer or is
	 * not the next one
	 */
	public int decrypt(byte[] frame, int offset, int length, byte[] target) {
		return (length <= OVERHEAD_BYTES) ? -1
				: this.decrypting.decrypt(this.decryptionKey, this.decrypted++, frame, offset, length, 0, target);
	}

}
