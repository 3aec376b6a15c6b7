package io.gossip.internal.crypto;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;

/**
 * The random keys with which nodes that have certificates encrypt their datagrams. The
 * nodes create, exchange and renew these keys by themselves, so the settings need no
 * shared key.
 *
 * <p>
 * A key is used once it has had the time to spread, and after as long again it ends the
 * older ones. Only age ranks the keys. No claimed age is less than zero, so a key that is
 * created later supersedes any other.
 */
public final class KeyRing {

	/** The maximum number of keys. */
	public static final int KEYS_MAX = 4;

	private static final int ENTRY_BYTES = Integer.BYTES + ClusterKey.SECRET_BYTES;

	/** The maximum length of an encoded ring. */
	public static final int BYTES_MAX = 1 + KEYS_MAX * ENTRY_BYTES;

	private static final long MILLI_NANOS = 1_000_000;

	private final String cluster;

	private final RandomGenerator random;

	private final long lifetimeNanos;

	private final long spreadNanos;

	/** The keys, newest first. */
	private List<Entry> entries = List.of();

	/** When a replacement of all keys was last demanded, or null if never. */
	private @Nullable Long compromisedNanos;

	/**
	 * Creates an empty ring.
	 * @param cluster the name of the cluster
	 * @param random the source of the random bytes of keys, secure unless this is a test
	 * @param lifetimeNanos the age of the newest key at which a member creates another
	 * one
	 * @param spreadNanos how long a new key spreads before it is used
	 */
	public KeyRing(String cluster, RandomGenerator random, long lifetimeNanos, long spreadNanos) {
		this.cluster = cluster;
		this.random = random;
		this.lifetimeNanos = lifetimeNanos;
		this.spreadNanos = spreadNanos;
	}

	private record Entry(ByteBuffer secret, ClusterKey key, long bornNanos) {
	}

	/** Returns whether this node has no key yet. */
	public boolean isEmpty() {
		return this.entries.isEmpty();
	}

	/** Returns the keys with which this node decrypts datagrams, newest first. */
	public List<ClusterKey> keys() {
		return this.entries.stream().map(Entry::key).toList();
	}

	/**
	 * Returns the key with which this node encrypts datagrams: the newest one that has
	 * spread. If none has, it is the oldest one. Returns null if the ring is empty.
	 */
	public @Nullable ClusterKey encrypting(long nowNanos) {
		return this.entries.stream()
			.filter((entry) -> nowNanos - entry.bornNanos >= this.spreadNanos)
			.findFirst()
			.map(Entry::key)
			.orElse(isEmpty() ? null : this.entries.get(this.entries.size() - 1).key);
	}

	/** Returns whether there is a new key that this node should tell other members. */
	public boolean isSpreading(long nowNanos) {
		return !isEmpty() && nowNanos - this.entries.get(0).bornNanos < this.spreadNanos;
	}

	/** Records that somebody who has lost access may know the present keys. */
	public void compromise(long nowNanos) {
		this.compromisedNanos = nowNanos;
	}

	/**
	 * Returns whether a member should create another key. It is never due while the
	 * newest is spreading.
	 */
	public boolean isDue(long nowNanos) {
		if (isEmpty()) {
			return false;
		}
		long bornNanos = this.entries.get(0).bornNanos;
		Long compromised = this.compromisedNanos;
		// An attacker may have told each node another age, so look at all keys that will
		// stay.
		boolean isCompromised = compromised != null && this.entries.stream()
			.anyMatch((entry) -> entry.bornNanos - compromised <= 0 && bornNanos - entry.bornNanos <= this.spreadNanos);
		return nowNanos - bornNanos >= (isCompromised ? this.spreadNanos : this.lifetimeNanos);
	}

	/** Creates a new random key. */
	public void draw(long nowNanos) {
		byte[] secret = new byte[ClusterKey.SECRET_BYTES];
		ClusterKey key;
		do {
			this.random.nextBytes(secret);
			key = ClusterKey.of(secret, this.cluster);
		}
		while (keys().stream().map(ClusterKey::id).toList().contains(key.id()));
		List<Entry> all = new ArrayList<>(this.entries);
		all.add(new Entry(ByteBuffer.wrap(secret), key, nowNanos));
		keep(nowNanos, all);
	}

	/** Forgets the keys that a newer one has ended. */
	public void expire(long nowNanos) {
		if (this.entries.size() > 1) {
			keep(nowNanos, new ArrayList<>(this.entries));
		}
	}

	/**
	 * Keys of about the same age do not end each other, because nodes may disagree on
	 * their order.
	 */
	private void keep(long nowNanos, List<Entry> all) {
		all.sort(Comparator.comparingLong((entry) -> nowNanos - entry.bornNanos));
		all.stream()
			.filter((entry) -> nowNanos - entry.bornNanos >= 2 * this.spreadNanos)
			.findFirst()
			.ifPresent((settled) -> all.removeIf((entry) -> settled.bornNanos - entry.bornNanos > this.spreadNanos));
		this.entries = List.copyOf(all.subList(0, Math.min(all.size(), KEYS_MAX)));
	}

	/** Writes the keys with their ages. */
	public void write(long nowNanos, ByteBuffer target) {
		target.put((byte) this.entries.size());
		for (Entry entry : this.entries) {
			long ageMillis = (nowNanos - entry.bornNanos) / MILLI_NANOS;
			target.putInt((int) Math.min(ageMillis, Integer.MAX_VALUE)).put(entry.secret.duplicate());
		}
	}

	/** Returns whether the rest of a buffer is an encoded ring. */
	public static boolean isRing(ByteBuffer source) {
		int count = source.hasRemaining() ? source.get(source.position()) : -1;
		return count >= 0 && count <= KEYS_MAX && source.remaining() == 1 + count * ENTRY_BYTES;
	}

	/**
	 * Adds the keys of another member. A key that this node has keeps its age.
	 * @param source the encoded ring of the member
	 * @return whether the other member lacks a key of this ring
	 */
	public boolean merge(long nowNanos, ByteBuffer source) {
		List<Entry> all = new ArrayList<>(this.entries);
		List<ByteBuffer> told = new ArrayList<>();
		for (int left = source.get(); left > 0; left--) {
			long bornNanos = nowNanos - Math.max(0, source.getInt()) * MILLI_NANOS;
			ByteBuffer secret = ByteBuffer.allocate(ClusterKey.SECRET_BYTES);
			source.get(secret.array());
			if (all.stream().noneMatch((entry) -> entry.secret.equals(secret))) {
				ClusterKey key = ClusterKey.of(secret.array(), this.cluster);
				if (all.stream().anyMatch((entry) -> entry.key.id() == key.id())) {
					// A datagram names its key by the id alone.
					compromise(nowNanos);
				}
				all.add(new Entry(secret, key, bornNanos));
			}
			told.add(secret);
		}
		keep(nowNanos, all);
		return this.entries.stream().anyMatch((entry) -> !told.contains(entry.secret));
	}

}
