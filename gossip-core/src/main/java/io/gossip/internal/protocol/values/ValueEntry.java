package io.gossip.internal.protocol.values;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import io.gossip.internal.protocol.membership.ViewHash;
import io.gossip.internal.protocol.wire.WireLimits;
import io.gossip.internal.protocol.wire.WireReader;
import io.gossip.internal.protocol.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/**
 * A value of the cluster with its version, or the tombstone of a removed value. Of two
 * entries with the same key, all nodes keep the greater one, see {@link #compareTo}.
 */
final class ValueEntry implements Comparable<ValueEntry> {

	private static final byte REMOVED = 0;

	private static final byte SET = 1;

	/** The prime of the FNV-1a hash function for 64 bits. */
	private static final long FNV_PRIME = 0x100000001B3L;

	private static final long MILLI_NANOS = 1_000_000L;

	final String key;

	final int version;

	/** The identity of the member that has made this change. */
	final long writer;

	/** When the change was made. */
	final long bornNanos;

	/**
	 * The encoded entry: the state (removed or set), the length of the key, the key and
	 * the value.
	 */
	final byte[] body;

	private ValueEntry(int version, long writer, long bornNanos, byte[] body) {
		this.version = version;
		this.writer = writer;
		this.bornNanos = bornNanos;
		this.body = body;
		this.key = new String(body, 2, body[1], StandardCharsets.UTF_8);
	}

	/** Creates the entry of a value, or a tombstone if the value is null. */
	static ValueEntry of(String key, @Nullable String value, int version, long writer, long bornNanos) {
		byte[] name = key.getBytes(StandardCharsets.UTF_8);
		byte[] content = (value != null) ? value.getBytes(StandardCharsets.UTF_8) : new byte[0];
		byte[] body = new byte[2 + name.length + content.length];
		body[0] = (value != null) ? SET : REMOVED;
		body[1] = (byte) name.length;
		System.arraycopy(name, 0, body, 2, name.length);
		System.arraycopy(content, 0, body, 2 + name.length, content.length);
		return new ValueEntry(version, writer, bornNanos, body);
	}

	/** Writes the body of a message that tells other nodes of an entry. */
	static void write(WireWriter writer, long origin, int version, int ageMillis, byte[] body) {
		writer.writeLong(origin).writeVarint(version).writeVarint(ageMillis).writeBytes(body);
	}

	/**
	 * Checks the body of a received message. If the body is malformed, the reader is
	 * marked as failed.
	 */
	static void check(WireReader reader) {
		long writer = reader.readLong();
		int version = reader.readVarint(WireLimits.VERSION_MAX);
		reader.readVarint(WireLimits.AGE_MILLIS_MAX);
		int state = reader.readByte();
		int keyBytes = reader.skipText(1, WireLimits.VALUE_KEY_BYTES_MAX);
		int valueBytesMax = (state == SET) ? WireLimits.VALUE_BYTES_MAX - keyBytes : 0;
		reader.skipText(reader.remaining(), 0, valueBytesMax);
		if (writer == 0 || version == 0 || state > SET) {
			reader.fail();
		}
	}

	/** Reads the body of a message that was checked. */
	static ValueEntry read(long nowNanos, WireReader reader) {
		long writer = reader.readLong();
		int version = reader.readVarint(WireLimits.VERSION_MAX);
		int ageMillis = reader.readVarint(WireLimits.AGE_MILLIS_MAX);
		return new ValueEntry(version, writer, nowNanos - ageMillis * MILLI_NANOS, reader.readRest());
	}

	boolean isRemoved() {
		return this.body[0] == REMOVED;
	}

	/** Returns the value, null if it was removed. */
	@Nullable String value() {
		int start = 2 + this.body[1];
		return isRemoved() ? null : new String(this.body, start, this.body.length - start, StandardCharsets.UTF_8);
	}

	/**
	 * Returns the hash of this entry without its age, which differs a little between
	 * nodes.
	 */
	long hash() {
		long hash = ViewHash.mix(this.writer) ^ this.version;
		for (byte each : this.body) {
			hash = (hash ^ each) * FNV_PRIME;
		}
		return ViewHash.mix(hash);
	}

	/**
	 * Compares the versions, then the writers. A writer may use a version twice if it has
	 * restarted in between, so the content decides last.
	 */
	@Override
	public int compareTo(ValueEntry other) {
		if (this.version != other.version) {
			return Integer.compare(this.version, other.version);
		}
		return (this.writer != other.writer) ? Long.compareUnsigned(this.writer, other.writer)
				: Arrays.compareUnsigned(this.body, other.body);
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof ValueEntry entry && this.key.equals(entry.key) && compareTo(entry) == 0;
	}

	@Override
	public int hashCode() {
		return (int) hash();
	}

	@Override
	public String toString() {
		return this.key + "=" + value() + " (version " + this.version + ")";
	}

}
