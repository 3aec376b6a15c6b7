package io.gossip.internal.crypto;

import javax.crypto.SecretKey;

/**
 * Encrypts (seals) and decrypts (opens) the frames of one stream. Each direction has its
 * own key, and its frames are numbered from 0, so that a replayed, reordered or modified
 * frame cannot be opened.
 */
public final class StreamSeal {

	/** The number of bytes by which a sealed frame is longer than the original. */
	public static final int OVERHEAD_BYTES = PacketCipher.TAG_BYTES;

	private final SecretKey sealingKey;

	private final SecretKey openingKey;

	private final PacketCipher sealing = new PacketCipher();

	private final PacketCipher opening = new PacketCipher();

	private long sealed;

	private long opened;

	StreamSeal(SecretKey sealingKey, SecretKey openingKey) {
		this.sealingKey = sealingKey;
		this.openingKey = openingKey;
	}

	/**
	 * Seals the next frame.
	 * @param frame the buffer with the frame
	 * @param offset the position of its first byte
	 * @param length the number of its bytes
	 * @param target receives the sealed frame, from position 0 on. It must be another
	 * array.
	 * @return the length of the sealed frame
	 */
	public int seal(byte[] frame, int offset, int length, byte[] target) {
		return this.sealing.encrypt(this.sealingKey, this.sealed++, frame, offset, length, target, 0);
	}

	/**
	 * Opens the next frame. If that fails, the caller must close the stream.
	 * @param frame the buffer with the sealed frame
	 * @param offset the position of its first byte
	 * @param length the number of its bytes
	 * @param target receives the frame, from position 0 on. It must be another array.
	 * @return the length of the frame, or -1 if it was not sealed by the peer or is not
	 * the next one
	 */
	public int open(byte[] frame, int offset, int length, byte[] target) {
		return (length <= OVERHEAD_BYTES) ? -1
				: this.opening.decrypt(this.openingKey, this.opened++, frame, offset, length, 0, target);
	}

}
