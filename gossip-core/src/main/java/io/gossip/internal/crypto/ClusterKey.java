package io.gossip.internal.crypto;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HexFormat;

import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

/**
 * A shared key, bound to the name of a cluster. Two clusters with the same shared key
 * cannot read each other's packets. {@link #toString} returns the key id, never the key,
 * so that logs do not reveal the key.
 *
 * <p>
 * Only one thread may use an instance at a time.
 */
public final class ClusterKey {

	/** The length of a shared key. */
	public static final int SECRET_BYTES = 32;

	private static final byte[] PURPOSE = "io.gossip.seal.1".getBytes(StandardCharsets.US_ASCII);

	private static final int ID_INPUT = 0;

	private static final int DATAGRAM_INPUT = 1;

	private static final int OPENER_INPUT = 2;

	private static final int ACCEPTOR_INPUT = 3;

	private final Mac mac;

	private final int id;

	private ClusterKey(Mac mac) {
		this.mac = mac;
		byte[] hash = hash(ID_INPUT);
		this.id = (hash[0] & 0xFF) << 8 | (hash[1] & 0xFF);
	}

	/**
	 * Binds a shared key to a cluster.
	 * @param secret the {@link #SECRET_BYTES} bytes of the shared key
	 * @param cluster the name of the cluster
	 */
	public static ClusterKey of(byte[] secret, String cluster) {
		if (secret.length != SECRET_BYTES) {
			throw new IllegalArgumentException("a shared key has " + SECRET_BYTES + " bytes, not " + secret.length);
		}
		Mac extractor = mac(PURPOSE);
		extractor.update(secret);
		extractor.update(cluster.getBytes(StandardCharsets.UTF_8));
		return new ClusterKey(mac(extractor.doFinal()));
	}

	private static Mac mac(byte[] key) {
		try {
			Mac mac = Mac.getInstance("HmacSHA256");
			mac.init(new SecretKeySpec(key, "HmacSHA256"));
			return mac;
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException("every JDK has HmacSHA256", ex);
		}
	}

	/**
	 * Returns the key id, a number of 16 bits. Packets contain it unencrypted, so that
	 * the receiver knows which key it needs.
	 */
	public int id() {
		return this.id;
	}

	/**
	 * Returns the key that encrypts the datagrams of a session. A node begins a new
	 * session when it starts.
	 * @param buffer the buffer with the random bytes that identify the session
	 * @param offset the position of the first of these bytes
	 */
	SecretKey ofSession(byte[] buffer, int offset) {
		return derive(DATAGRAM_INPUT, buffer, offset, DatagramEncryptor.SESSION_BYTES);
	}

	/**
	 * Returns the key that encrypts one direction of a connection.
	 * @param isOpener whether the side that opened the connection sends in this direction
	 * @param hellos the first bytes that the two sides have sent, see
	 * {@link ConnectionHello}. Those of the opener come first
	 */
	SecretKey ofConnection(boolean isOpener, byte[] hellos) {
		return derive(isOpener ? OPENER_INPUT : ACCEPTOR_INPUT, hellos, 0, hellos.length);
	}

	private SecretKey derive(int input, byte[] buffer, int offset, int length) {
		this.mac.update((byte) input);
		this.mac.update(buffer, offset, length);
		return new SecretKeySpec(this.mac.doFinal(), "AES");
	}

	private byte[] hash(int input) {
		this.mac.update((byte) input);
		return this.mac.doFinal();
	}

	/** Returns a key id as people see it: four hexadecimal digits. */
	public static String text(int keyId) {
		return HexFormat.of().toHexDigits((short) keyId);
	}

	@Override
	public String toString() {
		return text(this.id);
	}

	/**
	 * Derives the key of a cluster from a secret in Base64.
	 * @throws IllegalArgumentException if the text is not Base64
	 */
	public static ClusterKey parse(String secret, String cluster) {
		return of(decode(secret), cluster);
	}

	/**
	 * Decodes a secret, ignoring the line break with which files often end.
	 * @throws IllegalArgumentException if the text is not Base64
	 */
	public static byte[] decode(String secret) {
		return Base64.getDecoder().decode(secret.strip());
	}

}
