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
 * shared key. Each new key has a higher number, and the ring holds the four keys with the
 * highest numbers.
 *
 * <p>
 * A node uses a new key only after the key has had time to spread, so that no datagram is
 * lost. A node never uses a key that no other member has, unless it is the only one. So
 * the members continue with the old key if they cannot exchange a new one, for example
 * because all certificates have expired.
 */
public final class KeyRing {

	/** The maximum number of keys. */
	public static final int KEYS_MAX = 4;

	private static final int ENTRY_BYTES = 2 * Integer.BYTES + ClusterKey.SECRET_BYTES;

	/** The maximum length of an encoded ring. */
	public static final int BYTES_MAX = 1 + KEYS_MAX * ENTRY_BYTES;

	private static final long MILLI_NANOS = 1_000_000;

	private final String cluster;

	private final RandomGenerator random;

	private final long lifetimeNanos;

	private final long spreadNanos;

	/** The keys, newest first. This order is the same on all nodes. */
	private List<Entry> entries = List.of();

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

	/**
	 * A key of the ring.
	 *
	 * @param number the number, one more than that of the newest key before it. Keys that
	 * were created at the same time may have equal numbers
	 * @param secret the 32 random bytes
	 * @param key the key that is made of these bytes
	 * @param bornNanos when a member created the key
	 * @param isShared whether another member is known to have the key
	 * @param sharedNanos since when another member is known to have the key. Valid only
	 * if {@code isShared} is true.
	 */
	private record Entry(int number, ByteBuffer secret, ClusterKey key, long bornNanos, boolean isShared,
			long sharedNanos) {

		boolean hasSpread(long nowNanos, long spreadNanos) {
			return this.isShared && nowNanos - this.sharedNanos >= spreadNanos;
		}

		int keyId() {
			return this.key.id();
		}

	}

	/** Returns whether this node has no key yet. */
	public boolean isEmpty() {
		return this.entries.isEmpty();
	}

	/** Returns the keys with which this node opens datagrams, newest first. */
	public List<ClusterKey> keys() {
		return this.entries.stream().map(Entry::key).toList();
	}

	/**
	 * Returns the key with which this node seals datagrams: the newest one that has
	 * spread. If none has, it is the oldest one. Returns null if the ring is empty.
	 */
	public @Nullable ClusterKey sealing(long nowNanos) {
		return this.entries.stream()
			.filter((entry) -> entry.hasSpread(nowNanos, this.spreadNanos))
			.findFirst()
			.map(Entry::key)
			.orElse(isEmpty() ? null : this.entries.get(this.entries.size() - 1).key);
	}

	/** Returns whether there is a new key that this node should tell other members. */
	public boolean isSpreading(long nowNanos) {
		return this.entries.stream().anyMatch((entry) -> !entry.hasSpread(nowNanos, this.spreadNanos));
	}

	/**
	 * Returns whether the newest key is so old that a member should create another one.
	 * The result is false if no other member has the newest key, because nobody would
	 * receive another one either.
	 */
	public boolean isOld(long nowNanos) {
		return !isEmpty() && this.entries.get(0).isShared
				&& nowNanos - this.entries.get(0).bornNanos >= this.lifetimeNanos;
	}

	/** Creates a new random key. */
	public void draw(long nowNanos) {
		byte[] secret = new byte[ClusterKey.SECRET_BYTES];
		ClusterKey key = next(secret);
		while (find(key.id()) != null) {
			key = next(secret);
		}
		int number = isEmpty() ? 1 : (int) Math.min(this.entries.get(0).number + 1L, Integer.MAX_VALUE);
		List<Entry> all = new ArrayList<>(this.entries);
		all.add(new Entry(number, ByteBuffer.wrap(secret), key, nowNanos, false, 0));
		keep(all);
	}

	private ClusterKey next(byte[] secret) {
		this.random.nextBytes(secret);
		return ClusterKey.of(secret, this.cluster);
	}

	private @Nullable Entry find(int keyId) {
		return this.entries.stream().filter((entry) -> entry.keyId() == keyId).findFirst().orElse(null);
	}

	private void keep(List<Entry> all) {
		all.sort(Comparator.comparingInt(Entry::number).thenComparingInt(Entry::keyId).reversed());
		this.entries = List.copyOf(all.subList(0, Math.min(all.size(), KEYS_MAX)));
	}

	/** Writes the keys with their numbers and ages. */
	public void write(long nowNanos, ByteBuffer target) {
		target.put((byte) this.entries.size());
		for (Entry entry : this.entries) {
			long ageMillis = (nowNanos - entry.bornNanos) / MILLI_NANOS;
			target.putInt(entry.number)
				.putInt((int) Math.min(ageMillis, Integer.MAX_VALUE))
				.put(entry.secret.duplicate());
		}
	}

	/** Returns whether the rest of a buffer is an encoded ring. */
	public static boolean isRing(ByteBuffer source) {
		int count = source.hasRemaining() ? source.get(source.position()) : -1;
		return count >= 0 && count <= KEYS_MAX && source.remaining() == 1 + count * ENTRY_BYTES;
	}

	/**
	 * Adds the keys of another member. If both members have created a new key at the same
	 * time, one is enough. This node then forgets its own one, unless another member
	 * already has it.
	 * @param source the encoded ring of the member
	 * @return whether the other member lacks a key of this ring
	 */
	public boolean merge(long nowNanos, ByteBuffer source) {
		int count = source.get();
		List<Entry> all = new ArrayList<>(this.entries);
		List<Integer> told = new ArrayList<>();
		int highest = 0;
		for (int i = 0; i < count; i++) {
			int number = source.getInt();
			long bornNanos = nowNanos - Math.max(0, source.getInt()) * MILLI_NANOS;
			byte[] secret = new byte[ClusterKey.SECRET_BYTES];
			source.get(secret);
			highest = Math.max(highest, number);
			Entry known = this.entries.stream()
				.filter((entry) -> entry.secret.equals(ByteBuffer.wrap(secret)))
				.findFirst()
				.orElse(null);
			if (known == null) {
				// If this node has no keys yet, the received ones come from a running
				// cluster. They have spread there since they were created, so this node
				// need not wait again before it uses them.
				known = new Entry(number, ByteBuffer.wrap(secret), ClusterKey.of(secret, this.cluster), bornNanos, true,
						isEmpty() ? bornNanos : nowNanos);
				all.add(known);
			}
			else if (!known.isShared) {
				all.set(all.indexOf(known),
						new Entry(number, known.secret, known.key, known.bornNanos, true, nowNanos));
			}
			told.add(known.keyId());
		}
		int newest = highest;
		all.removeIf((entry) -> !entry.isShared && entry.number <= newest);
		keep(all);
		return this.entries.stream().anyMatch((entry) -> !told.contains(entry.keyId()));
	}

}
