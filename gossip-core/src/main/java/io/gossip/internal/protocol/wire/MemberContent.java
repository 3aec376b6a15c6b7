package io.gossip.internal.protocol.wire;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;

import io.gossip.Address;
import io.gossip.NodeId;
import io.gossip.Zone;

/**
 * What a member publishes about itself, as the bytes that it has written. Nodes keep,
 * hash and forward these bytes unchanged, including extensions that they do not know.
 */
public final class MemberContent {

	/** More than all fields of a fixed or small size take together. */
	private static final int MAX_FIXED_BYTES = 128;

	private final byte[] bytes;

	private final long digestHigh;

	private final long digestLow;

	/** Keeps the array, which must not change afterwards. */
	MemberContent(NodeId id, int startId, byte[] bytes) {
		MessageDigest sha256 = sha256();
		sha256.update(ByteBuffer.allocate(Long.BYTES + Integer.BYTES).putLong(id.value()).putInt(startId).array());
		ByteBuffer digest = ByteBuffer.wrap(sha256.digest(bytes));
		this.bytes = bytes;
		this.digestHigh = digest.getLong();
		this.digestLow = digest.getLong();
	}

	private static MessageDigest sha256() {
		try {
			return MessageDigest.getInstance("SHA-256");
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("every JDK has SHA-256", ex);
		}
	}

	/** Returns the first 64 bits of the SHA-256 of the identity, start id and content. */
	public long digestHigh() {
		return this.digestHigh;
	}

	/** Returns the next 64 bits of that digest. */
	public long digestLow() {
		return this.digestLow;
	}

	byte[] bytes() {
		return this.bytes;
	}

	/** Encodes the fields of a {@link MemberRecord}. */
	@SuppressWarnings("checkstyle:ParameterNumber")
	static byte[] encode(int version, VersionRange protocol, Address address, String name, Zone zone,
			SortedMap<String, String> metadata, int pauseMillis, List<Integer> predecessors, int keyId) {
		WireWriter extensions = writer(MAX_FIXED_BYTES);
		if (pauseMillis != MemberRecord.USUAL_PAUSE_MILLIS) {
			extensions.begin(WireLimits.EXTENSION_TOLERATED_PAUSE).writeVarint(pauseMillis).end();
		}
		if (!predecessors.isEmpty()) {
			extensions.begin(WireLimits.EXTENSION_PREDECESSORS);
			predecessors.forEach(extensions::writeInt);
			extensions.end();
		}
		if (keyId != MemberRecord.NO_KEY) {
			extensions.begin(WireLimits.EXTENSION_KEY_ID).writeShort(keyId).end();
		}
		// A character takes at most three bytes, and so do the lengths of an entry.
		int chars = name.length() + zone.name().length()
				+ metadata.entrySet()
					.stream()
					.mapToInt((entry) -> 1 + entry.getKey().length() + entry.getValue().length())
					.sum();
		WireWriter writer = writer(MAX_FIXED_BYTES + 3 * chars);
		writer.writeVarint(version).writeByte(protocol.lowest()).writeByte(protocol.highest());
		writeAddress(writer, address);
		writer.writeText(name, 1).writeText(zone.name(), 1).writeVarint(metadata.size());
		metadata.forEach((key, value) -> writer.writeText(key, 1).writeText(value, 2));
		return written(writer.writeVarint(extensions.length()).writeBytes(written(extensions)));
	}

	private static WireWriter writer(int maxBytes) {
		WireWriter writer = new WireWriter(new byte[maxBytes]);
		writer.start(maxBytes);
		return writer;
	}

	private static byte[] written(WireWriter writer) {
		return Arrays.copyOf(writer.buffer(), writer.length());
	}

	static void writeAddress(WireWriter writer, Address address) {
		writer.writeByte(address.isIpv4() ? 4 : 16);
		if (address.isIpv4()) {
			writer.writeInt((int) address.low());
		}
		else {
			writer.writeLong(address.high()).writeLong(address.low());
		}
		writer.writeShort(address.port());
	}

	/**
	 * Reads an address. The reader fails if nobody can be reached there, or if an IPv4
	 * address is in its IPv6 form.
	 */
	static Address readAddress(WireReader reader) {
		int octets = reader.readByte();
		Address address = (octets == 4) ? Address.ofIpv4(reader.readInt(), reader.readShort())
				: new Address(reader.readLong(), reader.readLong(), reader.readShort());
		if (octets != (address.isIpv4() ? 4 : 16) || address.isWildcard() || address.port() == 0) {
			reader.fail();
		}
		return address;
	}

}
