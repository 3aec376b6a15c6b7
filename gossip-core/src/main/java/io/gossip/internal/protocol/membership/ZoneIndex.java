package io.gossip.internal.protocol.membership;

import java.util.Arrays;

import io.gossip.Zone;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the zones of the members from 1 on, in the order in which they were first seen.
 * Number 0 means no zone. Zones beyond the limit also get number 0. Their members are
 * treated as if they had no zone: if a partition separates them from this node, they are
 * declared failed one by one.
 */
public final class ZoneIndex {

	/** The number of {@link Zone#NONE}, and of zones beyond the limit. */
	public static final int NONE = 0;

	/** The maximum number of zones, so that invented zones cannot fill the memory. */
	public static final int ZONES_MAX = 255;

	private @Nullable Zone[] zones = new Zone[4];

	private long[] hashes = new long[4];

	private int count;

	/**
	 * Returns the number of a zone. A new zone gets the next number, if there is one
	 * left.
	 */
	public int of(Zone zone) {
		if (zone.name().isEmpty()) {
			return NONE;
		}
		for (int i = 0; i < this.count; i++) {
			if (zone.equals(this.zones[i])) {
				return i + 1;
			}
		}
		if (this.count == ZONES_MAX) {
			return NONE;
		}
		if (this.count == this.zones.length) {
			this.zones = Arrays.copyOf(this.zones, this.count * 2);
			this.hashes = Arrays.copyOf(this.hashes, this.count * 2);
		}
		this.zones[this.count] = zone;
		this.hashes[this.count] = hash(zone.name());
		return ++this.count;
	}

	/** Returns whether a zone has no number because there are too many zones. */
	public boolean isBeyondLimit(Zone zone) {
		return this.count == ZONES_MAX && !zone.name().isEmpty() && of(zone) == NONE;
	}

	private static long hash(String name) {
		long hash = 0;
		for (int i = 0; i < name.length(); i++) {
			hash = ViewHash.mix(hash + name.charAt(i) + 1);
		}
		return hash;
	}

	/** Returns the number of numbered zones, which is also the highest number. */
	public int count() {
		return this.count;
	}

	/**
	 * Returns the zone with a number, or {@link Zone#NONE} if no zone has this number.
	 */
	public Zone zone(int number) {
		Zone zone = (number > 0 && number <= this.count) ? this.zones[number - 1] : null;
		return (zone != null) ? zone : Zone.NONE;
	}

	/** Returns the hash that identifies a zone in packets. */
	public long hash(int number) {
		return this.hashes[number - 1];
	}

	/** Returns the number of the zone with a hash, or {@link #NONE} if it is unknown. */
	public int ofHash(long hash) {
		for (int i = 0; i < this.count; i++) {
			if (this.hashes[i] == hash) {
				return i + 1;
			}
		}
		return NONE;
	}

}
