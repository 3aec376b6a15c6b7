package io.gossip.internal.crypto;

import java.util.List;
import java.util.random.RandomGenerator;

import javax.crypto.SecretKey;

/**
 * Encrypts and authenticates the datagrams of a node. Each encryptor begins a session,
 * which is identified by random bytes and has its own encryption key. The datagrams of a
 * session are numbered from 1, so that no number is used twice with the same key, which
 * would break the encryption.
 * <p>
 * While the cluster changes its shared key, a node sends each datagram once under each
 * key, with the same number. The receiver handles one of these copies.
 */
public final class DatagramEncryptor {

	/**
	 * The first byte of an encrypted datagram. An unencrypted packet begins with its
	 * protocol version, which is lower.
	 */
	public static final int MARK = 0x81;

	/** The number of bytes by which an encrypted datagram is longer than its packet. */
	public static final int OVERHEAD_BYTES = DatagramEncryptor.HEADER_BYTES + PacketCipher.TAG_BYTES;

	static final int KEY_ID_AT = 1;

	static final int SESSION_AT = 3;

	static final int SESSION_BYTES = 12;

	static final int COUNTER_AT = SESSION_AT + SESSION_BYTES;

	static final int HEADER_BYTES = COUNTER_AT + Integer.BYTES;

	/** The highest number of a datagram. After it, a new session begins. */
	static final long MAX_COUNTER = (1L << Integer.SIZE) - 1;

	private final List<ClusterKey> keys;

	private final RandomGenerator random;

	private final SecretKey[] sessionKeys;

	private final PacketCipher[] ciphers;

	private final byte[] session = new byte[SESSION_BYTES];

	private long counter;

	/**
	 * Creates an encryptor. Create it when the node starts, not before: a checkpoint or a
	 * native image that contains a session would use the same session at every start.
	 * @param keys the keys under which each datagram is sent
	 * @param random the source of the random bytes of sessions, secure unless this is a
	 * simulation
	 */
	public DatagramEncryptor(List<ClusterKey> keys, RandomGenerator random) {
		this(keys, random, 0);
	}

	DatagramEncryptor(List<ClusterKey> keys, RandomGenerator random, long counter) {
		this.keys = List.copyOf(keys);
		this.random = random;
		this.sessionKeys = new SecretKey[keys.size()];
		this.ciphers = new PacketCipher[keys.size()];
		for (int i = 0; i < this.ciphers.length; i++) {
			this.ciphers[i] = new PacketCipher();
		}
		drawSession();
		this.counter = counter;
	}

	private void drawSession() {
		for (int i = 0; i < SESSION_BYTES; i += Integer.BYTES) {
			write(this.session, i, this.random.nextInt());
		}
		for (int i = 0; i < this.sessionKeys.length; i++) {
			this.sessionKeys[i] = this.keys.get(i).ofSession(this.session, 0);
		}
		this.counter = 0;
	}

	/** Begins the next datagram. After this, call {@link #encrypt} once for each key. */
	public void next() {
		if (this.counter == MAX_COUNTER) {
			drawSession();
		}
		this.counter++;
	}

	/** Returns the number of copies of each datagram, one for each key. */
	public int copies() {
		return this.ciphers.length;
	}

	/**
	 * Encrypts one copy of the datagram.
	 * @param copy the number of the copy, from 0 on; each may be encrypted only once
	 * @param packet the buffer with the packet
	 * @param offset the position of its first byte
	 * @param length the number of its bytes
	 * @param target receives the datagram, from position 0 on. It must be another array.
	 * @return the length of the datagram
	 */
	public int encrypt(int copy, byte[] packet, int offset, int length, byte[] target) {
		target[0] = (byte) MARK;
		int keyId = this.keys.get(copy).id();
		target[KEY_ID_AT] = (byte) (keyId >>> 8);
		target[KEY_ID_AT + 1] = (byte) keyId;
		System.arraycopy(this.session, 0, target, SESSION_AT, SESSION_BYTES);
		write(target, COUNTER_AT, (int) this.counter);
		return HEADER_BYTES + this.ciphers[copy].encrypt(this.sessionKeys[copy], this.counter, packet, offset, length,
				target, HEADER_BYTES);
	}

	private static void write(byte[] target, int at, int value) {
		for (int i = 0; i < Integer.BYTES; i++) {
			target[at + i] = (byte) (value >>> (24 - 8 * i));
		}
	}

}
