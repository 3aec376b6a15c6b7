package io.gossip.internal.crypto;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import javax.crypto.SecretKey;

import org.jspecify.annotations.Nullable;

/**
 * Checks and decrypts encrypted datagrams. A sender numbers the datagrams of each
 * session, see {@link DatagramEncryptor}. This class remembers the latest sessions, and
 * decrypts none of their datagrams twice. It remembers nothing of a datagram whose
 * authentication tag is wrong.
 */
public final class DatagramDecryptor {

	private final List<ClusterKey> keys;

	private final int maxSessions;

	/** Null without keys, which spares the start the loading of the ciphers. */
	private final @Nullable PacketCipher cipher;

	private final Map<SessionId, Session> sessions = new HashMap<>();

	private long decrypted;

	private int length;

	/**
	 * Creates a decryptor.
	 * @param keys the keys that this node has
	 * @param maxSessions the maximum number of remembered sessions. If there are more,
	 * those that have been idle the longest are forgotten.
	 */
	public DatagramDecryptor(List<ClusterKey> keys, int maxSessions) {
		this.keys = List.copyOf(keys);
		this.maxSessions = maxSessions;
		this.cipher = keys.isEmpty() ? null : new PacketCipher();
	}

	/** The 12 random bytes that identify a session of a sender. */
	private record SessionId(long high, int low) {
	}

	/** What this node remembers of a session. */
	private static final class Session {

		private final ReplayWindow window = new ReplayWindow();

		/**
		 * How many datagrams of all sessions this node had decrypted after the last one
		 * of this session. The session with the lowest number has been idle the longest.
		 */
		private long lastOpened;

		/** The key that decrypted the last datagram of this session. */
		private @Nullable ClusterKey key;

		/** The key that is derived from {@link #key} for this session. */
		private @Nullable SecretKey derived;

	}

	/**
	 * Decrypts a datagram. The checks that need no cryptography come first, so that most
	 * invalid datagrams cost little time.
	 * @param buffer the buffer with the datagram
	 * @param offset the position of its first byte
	 * @param bytes the number of its bytes
	 * @param target receives the packet, from position 0 on. It must be another array, at
	 * least as long as the datagram.
	 * @return whether the datagram was decrypted, or why not
	 */
	public DecryptResult decrypt(byte[] buffer, int offset, int bytes, byte[] target) {
		if (bytes == 0 || (buffer[offset] & 0xFF) != DatagramEncryptor.MARK) {
			return DecryptResult.NOT_ENCRYPTED;
		}
		if (bytes <= DatagramEncryptor.OVERHEAD_BYTES) {
			return DecryptResult.TRUNCATED;
		}
		ClusterKey key = find(keyId(buffer, offset));
		if (key == null) {
			return DecryptResult.UNKNOWN_KEY;
		}
		SessionId id = sessionId(buffer, offset + DatagramEncryptor.SESSION_AT);
		long counter = read(buffer, offset + DatagramEncryptor.COUNTER_AT) & 0xFFFFFFFFL;
		Session known = this.sessions.get(id);
		if (known != null && !known.window.isFresh(counter)) {
			return key.equals(known.key) ? DecryptResult.REPLAYED : DecryptResult.SECOND_COPY;
		}
		Session session = (known != null) ? known : new Session();
		SecretKey derived = key.equals(session.key) ? session.derived : null;
		if (derived == null) {
			derived = key.ofSession(buffer, offset + DatagramEncryptor.SESSION_AT);
		}
		int packetBytes = Objects.requireNonNull(this.cipher)
			.decrypt(derived, counter, buffer, offset, bytes, DatagramEncryptor.HEADER_BYTES, target);
		if (packetBytes < 0) {
			return DecryptResult.FORGED;
		}
		session.key = key;
		session.derived = derived;
		session.window.mark(counter);
		session.lastOpened = ++this.decrypted;
		if (known == null) {
			remember(id, session);
		}
		this.length = packetBytes;
		return DecryptResult.DECRYPTED;
	}

	/**
	 * Adds a session. If there are too many, the tenth of them that has been idle the
	 * longest is forgotten. With one at a time, a member that invents sessions could keep
	 * this node busy.
	 */
	private void remember(SessionId id, Session session) {
		if (this.sessions.size() >= this.maxSessions) {
			long[] lastOpened = this.sessions.values()
				.stream()
				.mapToLong((known) -> known.lastOpened)
				.sorted()
				.toArray();
			long idle = lastOpened[lastOpened.length / 10];
			this.sessions.values().removeIf((known) -> known.lastOpened <= idle);
		}
		this.sessions.put(id, session);
	}

	private @Nullable ClusterKey find(int keyId) {
		for (int i = 0; i < this.keys.size(); i++) {
			if (this.keys.get(i).id() == keyId) {
				return this.keys.get(i);
			}
		}
		return null;
	}

	/** Returns the key id in a datagram that is marked as encrypted and not truncated. */
	public static int keyId(byte[] buffer, int offset) {
		return (buffer[offset + DatagramEncryptor.KEY_ID_AT] & 0xFF) << 8
				| (buffer[offset + DatagramEncryptor.KEY_ID_AT + 1] & 0xFF);
	}

	private static SessionId sessionId(byte[] buffer, int at) {
		long high = (long) read(buffer, at) << 32;
		return new SessionId(high | (read(buffer, at + 4) & 0xFFFFFFFFL), read(buffer, at + 8));
	}

	private static int read(byte[] buffer, int at) {
		return (buffer[at] & 0xFF) << 24 | (buffer[at + 1] & 0xFF) << 16 | (buffer[at + 2] & 0xFF) << 8
				| (buffer[at + 3] & 0xFF);
	}

	/** Returns the length of the packet that was decrypted last. */
	public int length() {
		return this.length;
	}

	/** Returns the number of remembered sessions. */
	public int sessions() {
		return this.sessions.size();
	}

}
