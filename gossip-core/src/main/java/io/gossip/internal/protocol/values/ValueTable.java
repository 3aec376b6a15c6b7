package io.gossip.internal.protocol.values;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

import io.gossip.internal.protocol.membership.ViewHash;
import org.jspecify.annotations.Nullable;

/**
 * The values of the cluster as one node knows them, with the tombstones of removed ones.
 * Nodes that have received the same entries hold the same table, in whatever order the
 * entries arrived.
 */
final class ValueTable {

	/**
	 * The number of bytes that each entry counts towards the size limit, in addition to
	 * its key and value.
	 */
	private static final int ENTRY_BYTES = 34;

	/**
	 * The key of a tombstone that never expires, and whose timestamp is that of the
	 * latest one that has. No key of an application can be equal to it.
	 */
	static final String HORIZON = "\0";

	/** Within this time, a change should reach all nodes. */
	private static final long SETTLING_NANOS = 2_000_000_000L;

	private final SortedMap<String, ValueEntry> entries = new TreeMap<>();

	private int bytes;

	/** The bytes of the tombstones, which are a part of {@link #bytes}. */
	private int tombstoneBytes;

	private long hash;

	/** When the newest entry was made. */
	private long lastBornNanos;

	/** When to look for expired tombstones again. Valid only if there are tombstones. */
	private long nextExpiryNanos;

	private int tombstones;

	private @Nullable ValueEntry horizon;

	private int revision;

	/** Returns the entry of a key, or null if there is none. */
	@Nullable ValueEntry find(String key) {
		return this.entries.get(key);
	}

	/**
	 * Returns all entries, including tombstones. The horizon comes last, so that a node
	 * which receives them in this order does not take the values for removed ones.
	 */
	List<ValueEntry> entries() {
		List<ValueEntry> all = new ArrayList<>(this.entries.values());
		if (this.horizon != null) {
			all.add(this.horizon);
		}
		return all;
	}

	/** Returns a number that changes whenever an entry is added. */
	int revision() {
		return this.revision;
	}

	/**
	 * Returns whether the table may lack a value because it has forgotten its removal. An
	 * older tombstone does not rule that out, since it may have answered an even older
	 * stale value.
	 */
	boolean mayHaveForgottenRemovalOf(ValueEntry entry) {
		ValueEntry old = find(entry.key);
		return (old == null || old.isRemoved()) && this.horizon != null && entry.timestamp < this.horizon.timestamp;
	}

	/**
	 * Returns the hash of all values, or zero if there are none. Tombstones do not change
	 * it, because nodes forget them at slightly different times.
	 */
	int hash() {
		return ViewHash.fold(this.hash);
	}

	/**
	 * Returns the hash without the values that have changed lately, because other nodes
	 * may not have them yet. This keeps a new value from making the hashes of nodes
	 * differ while it spreads.
	 */
	int settledHash(long nowNanos) {
		long settled = this.hash;
		if (nowNanos - this.lastBornNanos < SETTLING_NANOS) {
			for (ValueEntry entry : this.entries.values()) {
				boolean isYoung = !entry.isRemoved() && nowNanos - entry.bornNanos < SETTLING_NANOS;
				settled ^= isYoung ? entry.hash() : 0;
			}
		}
		return ViewHash.fold(settled);
	}

	/** Returns whether an entry is newer than the one that it would replace. */
	boolean isNews(ValueEntry entry) {
		ValueEntry old = entry.key.equals(HORIZON) ? this.horizon : find(entry.key);
		return old == null || entry.compareTo(old) > 0;
	}

	/**
	 * Returns whether there is room for a new value. A value that is no larger than the
	 * one that it replaces always fits. Tombstones do not count.
	 */
	boolean hasRoomForValue(ValueEntry entry, int bytesMax) {
		ValueEntry old = find(entry.key);
		int growth = size(entry) - ((old == null || old.isRemoved()) ? 0 : size(old));
		return entry.isRemoved() || growth <= 0 || this.bytes - this.tombstoneBytes + growth <= bytesMax;
	}

	/** Forgets the oldest tombstones until the table is no larger than a limit. */
	void trim(int bytesMax) {
		while (this.bytes > bytesMax && this.tombstones > 0) {
			ValueEntry oldest = this.entries.values()
				.stream()
				.filter(ValueEntry::isRemoved)
				.min(Comparator.naturalOrder())
				.orElseThrow();
			this.entries.remove(oldest.key);
			count(oldest, -1);
		}
	}

	private static int size(@Nullable ValueEntry entry) {
		return (entry != null) ? ENTRY_BYTES + entry.contentBytes() : 0;
	}

	/** Adds an entry, which replaces the one with the same key. */
	void put(ValueEntry entry, long retentionNanos) {
		this.revision++;
		if (entry.key.equals(HORIZON)) {
			this.horizon = entry;
			return;
		}
		boolean isNewest = this.entries.isEmpty() || entry.bornNanos - this.lastBornNanos > 0;
		this.lastBornNanos = isNewest ? entry.bornNanos : this.lastBornNanos;
		ValueEntry old = this.entries.put(entry.key, entry);
		count(old, -1);
		count(entry, 1);
		if (entry.isRemoved()) {
			long expiryNanos = entry.bornNanos + retentionNanos;
			boolean isFirst = this.tombstones == 1 || expiryNanos - this.nextExpiryNanos < 0;
			this.nextExpiryNanos = isFirst ? expiryNanos : this.nextExpiryNanos;
		}
	}

	private void count(@Nullable ValueEntry entry, int times) {
		this.bytes += times * size(entry);
		if (entry != null && entry.isRemoved()) {
			this.tombstones += times;
			this.tombstoneBytes += times * size(entry);
		}
		else if (entry != null) {
			this.hash ^= entry.hash();
		}
	}

	/**
	 * Removes the tombstones that are older than the given retention time.
	 * @param horizonMax the timestamp beyond which they do not move the horizon
	 */
	void expire(long nowNanos, long retentionNanos, long horizonMax) {
		if (this.tombstones == 0 || this.nextExpiryNanos - nowNanos > 0) {
			return;
		}
		this.nextExpiryNanos = nowNanos + retentionNanos;
		this.entries.values().removeIf((entry) -> {
			long expiryNanos = entry.bornNanos + retentionNanos;
			boolean isOver = entry.isRemoved() && expiryNanos - nowNanos <= 0;
			if (isOver) {
				count(entry, -1);
				long timestamp = Math.min(entry.timestamp, horizonMax);
				if (this.horizon == null || timestamp > this.horizon.timestamp) {
					put(ValueEntry.of(HORIZON, null, timestamp, entry.writer, "", nowNanos), retentionNanos);
				}
			}
			else if (entry.isRemoved() && expiryNanos - this.nextExpiryNanos < 0) {
				this.nextExpiryNanos = expiryNanos;
			}
			return isOver;
		});
	}

}
