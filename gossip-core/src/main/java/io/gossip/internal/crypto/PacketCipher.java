package io.gossip.internal.crypto;

import java.security.GeneralSecurityException;

import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;

/**
 * AES-256-GCM with a counter as the nonce. The cipher object is reused for all packets.
 */
final class PacketCipher {

	static final int TAG_BYTES = 16;

	private static final int NONCE_BYTES = 12;

	private final Cipher cipher;

	private final byte[] nonce = new byte[NONCE_BYTES];

	PacketCipher() {
		try {
			this.cipher = Cipher.getInstance("AES/GCM/NoPadding");
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException("every JDK has AES/GCM", ex);
		}
	}

	/**
	 * Encrypts a packet and adds the tag.
	 * @param key the key; no other packet may be encrypted with this key and this counter
	 * @param counter the number of the packet
	 * @param source the packet
	 * @param offset the position of its first byte
	 * @param length the number of its bytes
	 * @param target receives the result. It already begins with unencrypted bytes, which
	 * the tag protects as well
	 * @param plainBytes the number of these unencrypted bytes, after which the result
	 * begins
	 * @return the number of bytes written
	 */
	int encrypt(SecretKey key, long counter, byte[] source, int offset, int length, byte[] target, int plainBytes) {
		try {
			begin(Cipher.ENCRYPT_MODE, key, counter);
			this.cipher.updateAAD(target, 0, plainBytes);
			return this.cipher.doFinal(source, offset, length, target, plainBytes);
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException("a packet cannot be encrypted: " + ex, ex);
		}
	}

	/**
	 * Checks the tag of a packet and decrypts it.
	 * @param key the key
	 * @param counter the number of the packet
	 * @param source the buffer with the unencrypted bytes, the encrypted packet and the
	 * tag
	 * @param offset the position of the first byte
	 * @param length the number of bytes
	 * @param plainBytes the number of unencrypted bytes at the beginning
	 * @param target receives the packet, from position 0 on. It must be another array,
	 * which has room for the packet.
	 * @return the length of the packet, or -1 if the tag is wrong
	 */
	int decrypt(SecretKey key, long counter, byte[] source, int offset, int length, int plainBytes, byte[] target) {
		try {
			begin(Cipher.DECRYPT_MODE, key, counter);
			this.cipher.updateAAD(source, offset, plainBytes);
			return this.cipher.doFinal(source, offset + plainBytes, length - plainBytes, target, 0);
		}
		catch (AEADBadTagException ex) {
			return -1;
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException("a packet cannot be decrypted: " + ex, ex);
		}
	}

	private void begin(int mode, SecretKey key, long counter) throws GeneralSecurityException {
		for (int i = 0; i < Long.BYTES; i++) {
			this.nonce[NONCE_BYTES - 1 - i] = (byte) (counter >>> (8 * i));
		}
		this.cipher.init(mode, key, new GCMParameterSpec(8 * TAG_BYTES, this.nonce));
	}

}
