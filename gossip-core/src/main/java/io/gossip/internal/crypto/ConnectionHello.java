package io.gossip.internal.crypto;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;

/**
 * The first bytes that each side of an encrypted connection sends: a mark, the ids of its
 * keys, and fresh random bytes. The side that opened the connection speaks first.
 */
public final class ConnectionHello {

	/** The length of a hello. */
	public static final int BYTES = 37;

	/** The first byte of a hello with keys. */
	public static final int MARK = DatagramEncryptor.MARK;

	private static final int MAX_KEYS = 2;

	/** Replaces the first random bytes if the only key is that of a user's secret. */
	private static final byte[] LOCAL = "user".getBytes(StandardCharsets.US_ASCII);

	private static final int RANDOM_AT = 1 + 2 * MAX_KEYS;

	private ConnectionHello() {
	}

	/**
	 * Creates the hello of one side of a new connection.
	 * @param keys the one or two keys of this side
	 * @param random the source of the random bytes
	 */
	public static byte[] of(List<ClusterKey> keys, RandomGenerator random) {
		byte[] hello = new byte[BYTES];
		random.nextBytes(hello);
		hello[0] = (byte) MARK;
		for (int i = 0; i < MAX_KEYS; i++) {
			// A side with one key names it twice.
			int id = keys.get(Math.min(i, keys.size() - 1)).id();
			hello[1 + 2 * i] = (byte) (id >>> 8);
			hello[2 + 2 * i] = (byte) id;
		}
		return hello;
	}

	/** Marks a hello as that of a node without a configured key, and returns it. */
	public static byte[] markLocal(byte[] hello) {
		System.arraycopy(LOCAL, 0, hello, RANDOM_AT, LOCAL.length);
		return hello;
	}

	/** Returns whether a hello has that mark, which only chooses a message. */
	public static boolean isLocal(byte[] hello) {
		return Arrays.equals(hello, RANDOM_AT, RANDOM_AT + LOCAL.length, LOCAL, 0, LOCAL.length);
	}

	/** Returns the key ids in a hello. */
	public static List<Integer> keyIds(byte[] hello) {
		int first = DatagramDecryptor.keyId(hello, 0);
		int second = DatagramDecryptor.keyId(hello, 2);
		return (first == second) ? List.of(first) : List.of(first, second);
	}

	/**
	 * Derives the cipher for the frames of a connection, from the hellos of both sides.
	 * @param keys the keys of this side
	 * @param opener the hello of the side that opened the connection
	 * @param acceptor the hello of the other side
	 * @param isOpener whether this side opened the connection
	 * @return the cipher, or null if the sides have no key in common
	 */
	public static @Nullable ConnectionCipher agree(List<ClusterKey> keys, byte[] opener, byte[] acceptor,
			boolean isOpener) {
		List<Integer> others = keyIds(acceptor);
		for (int id : keyIds(opener)) {
			for (ClusterKey key : keys) {
				if (key.id() == id && others.contains(id)) {
					byte[] hellos = Arrays.copyOf(opener, 2 * BYTES);
					System.arraycopy(acceptor, 0, hellos, BYTES, BYTES);
					return new ConnectionCipher(key.ofConnection(isOpener, hellos),
							key.ofConnection(!isOpener, hellos));
				}
			}
		}
		return null;
	}

}
