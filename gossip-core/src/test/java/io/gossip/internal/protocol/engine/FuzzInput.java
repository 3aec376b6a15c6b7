package io.gossip.internal.protocol.engine;

import io.gossip.internal.protocol.wire.WireLimits;

/**
 * Reads the bytes of a fuzzer as a sequence of choices. After the last byte every choice
 * is zero.
 */
final class FuzzInput {

	private static final int[] VERSIONS = { 0, 1, 2, 3, 4, 100, 1_000, 100_000, WireLimits.MAX_VERSION - 3,
			WireLimits.MAX_VERSION - 2, WireLimits.MAX_VERSION - 1, WireLimits.MAX_VERSION };

	private static final int[] AGES = { 0, 1, 200, 5_000, 60_000, 3_600_000, 24 * 3_600_000 - 1, 80_000_000,
			WireLimits.MAX_AGE_MILLIS - 1, WireLimits.MAX_AGE_MILLIS };

	private final byte[] bytes;

	private int at;

	FuzzInput(byte[] bytes) {
		this.bytes = bytes;
	}

	boolean isAtEnd() {
		return this.at >= this.bytes.length;
	}

	/** Returns a number from 0 to {@code count - 1}. */
	int choice(int count) {
		return octet() % count;
	}

	boolean flag() {
		return (octet() & 1) != 0;
	}

	int octet() {
		return isAtEnd() ? 0 : this.bytes[this.at++] & 0xFF;
	}

	int number() {
		return octet() << 24 | octet() << 16 | octet() << 8 | octet();
	}

	long identity() {
		long value = (long) number() << 32 | (number() & 0xFFFFFFFFL);
		return (value != 0) ? value : 1;
	}

	/** Returns a version that is plausible or at the end of the valid range. */
	int version() {
		return VERSIONS[choice(VERSIONS.length)];
	}

	/** Returns an age in milliseconds that is plausible or far too high. */
	int ageMillis() {
		return AGES[choice(AGES.length)];
	}

	/** Returns the next bytes, or fewer at the end of the input. */
	byte[] octets(int count) {
		byte[] taken = new byte[Math.min(count, this.bytes.length - this.at)];
		System.arraycopy(this.bytes, this.at, taken, 0, taken.length);
		this.at += taken.length;
		return taken;
	}

}
