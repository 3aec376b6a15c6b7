package io.gossip.internal.protocol.membership;

import java.util.Arrays;
import java.util.Objects;
import java.util.function.IntConsumer;

import io.gossip.Zone;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the zones of the members from 1 on. A zone keeps its number for as long as it
 * has a record. Number 0 means no zone. Zones beyond the limit also get number 0. Their
 * members are treated as if they had no zone: if a partition separates them from this
 * node, they are declared failed one by one.
 */
public final class ZoneIndex {

	/** The number of {@link Zone#NONE}, and of zones beyond the limit. */
	public static final int NONE = 0;

	/** The maximum number of zones, so that invented zones cannot fill the memory. */
	public static final int MAX_ZONES = 255;

	private @Nullable Zone[] zones = new Zone[4];

	private long[] hashes = new long[4];

	/** The number of records in each zone. A number without records is free. */
	private int[] records = new int[4];

	/** The highest number that has been used. */
	private int count;

	private int used;

	private IntConsumer onRelease = (number) -> {
	};

	/**
	 * Sets who forgets all that is known about a zone whose last record is gone, because
	 * another zone may get its number. The name is still known during the call.
	 */
	public void onRelease(IntConsumer listener) {
		this.onRelease = listener;
	}

	/**
	 * Counts a record in a zone, and returns the number of the zone. A new zone gets the
	 * lowest free number, if there is one.
	 */
	public int acquire(Zone zone) {
		if (zone.name().isEmpty()) {
			return NONE;
		}
		int index = indexOf(zone);
		if (index < 0) {
			if (isFull()) {
				return NONE;
			}
			index = takeFreeIndex();
			this.zones[index] = zone;
			this.hashes[index] = hash(zone.name());
		}
		this.records[index]++;
		return index + 1;
	}

	private int takeFreeIndex() {
		if (this.used++ < this.count) {
			return indexOf(null);
		}
		if (this.count == this.zones.length) {
			this.zones = Arrays.copyOf(this.zones, this.count * 2);
			this.hashes = Arrays.copyOf(this.hashes, this.count * 2);
			this.records = Arrays.copyOf(this.records, this.count * 2);
		}
		return this.count++;
	}

	private int indexOf(@Nullable Zone zone) {
		for (int i = 0; i < this.count; i++) {
			if (Objects.equals(zone, this.zones[i])) {
				return i;
			}
		}
		return -1;
	}

	/** Reverses {@link #acquire}, and frees the number if that was the last record. */
	void release(int number) {
		if (number != NONE && --this.records[number - 1] == 0) {
			this.onRelease.accept(number);
			this.zones[number - 1] = null;
			this.used--;
		}
	}

	boolean isFull() {
		return this.used == MAX_ZONES;
	}

	/** Returns whether a zone has no number because there are too many zones. */
	public boolean isBeyondLimit(Zone zone) {
		return isFull() && !zone.name().isEmpty() && indexOf(zone) < 0;
	}

	private static long hash(String name) {
		long hash = 0;
		for (int i = 0; i < name.length(); i++) {
			hash = ViewHash.mix(hash + name.charAt(i) + 1);
		}
		return hash;
	}

	/** Returns the highest number that has been used. Lower ones may be free. */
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
			if (this.hashes[i] == hash && this.zones[i] != null) {
				return i + 1;
			}
		}
		return NONE;
	}

}
