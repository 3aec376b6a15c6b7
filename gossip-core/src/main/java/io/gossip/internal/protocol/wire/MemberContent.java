package io.gossip.internal.protocol.wire;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.SortedMap;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.internal.protocol.MemberRecord;

/**
 * Encodes the part of a record that a member publishes about itself: address, name, zone
 * and metadata.
 */
final class MemberContent {

	private MemberContent() {
	}

	static int length(Member member) {
		return WireWriter.varintLength(member.contentVersion()) + 2 + 1 + (member.address().isIpv4() ? 4 : 16) + 2 + 1
				+ bytes(member.name()) + 1 + bytes(member.zone().name()) + metadataLength(member.metadata()) + 1
				+ extensionsLength((MemberRecord) member);
	}

	private static int extensionsLength(MemberRecord record) {
		int pause = record.toleratedPauseMillis();
		int predecessors = record.predecessors().size();
		return ((pause != MemberRecord.USUAL_PAUSE_MILLIS) ? 2 + WireWriter.varintLength(pause) : 0)
				+ ((predecessors > 0) ? 2 + Integer.BYTES * predecessors : 0)
				+ ((record.keyId() != MemberRecord.NO_KEY) ? 2 + Short.BYTES : 0);
	}

	static int metadataLength(SortedMap<String, String> metadata) {
		int bytes = WireWriter.varintLength(metadata.size());
		if (!metadata.isEmpty()) {
			for (Map.Entry<String, String> entry : metadata.entrySet()) {
				bytes += 1 + bytes(entry.getKey()) + 2 + bytes(entry.getValue());
			}
		}
		return bytes;
	}

	private static int bytes(String text) {
		return text.getBytes(StandardCharsets.UTF_8).length;
	}

	/**
	 * Writes the content of a record. The age of the content is only written if the
	 * content and the state differ in age.
	 */
	static void write(WireWriter writer, Member member, int contentAgeMillis, int ageMillis) {
		writer.writeVarint(member.contentVersion());
		MemberRecord record = (MemberRecord) member;
		writer.writeByte(record.protocolMin()).writeByte(record.protocolMax());
		writeAddress(writer, member.address());
		writer.writeText(member.name(), 1).writeText(member.zone().name(), 1);
		writeMetadata(writer, member.metadata());
		int ageBytes = WireWriter.varintLength(contentAgeMillis);
		writer.writeVarint(extensionsLength(record) + ((contentAgeMillis != ageMillis) ? 2 + ageBytes : 0));
		if (contentAgeMillis != ageMillis) {
			writer.writeByte(WireLimits.EXTENSION_AGE).writeByte(ageBytes).writeVarint(contentAgeMillis);
		}
		int pause = record.toleratedPauseMillis();
		if (pause != MemberRecord.USUAL_PAUSE_MILLIS) {
			writer.writeByte(WireLimits.EXTENSION_TOLERATED_PAUSE).writeByte(WireWriter.varintLength(pause));
			writer.writeVarint(pause);
		}
		if (!record.predecessors().isEmpty()) {
			writer.writeByte(WireLimits.EXTENSION_PREDECESSORS).writeByte(Integer.BYTES * record.predecessors().size());
			record.predecessors().forEach(writer::writeInt);
		}
		if (record.keyId() != MemberRecord.NO_KEY) {
			writer.writeByte(WireLimits.EXTENSION_KEY_ID).writeByte(Short.BYTES).writeShort(record.keyId());
		}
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

	private static void writeMetadata(WireWriter writer, SortedMap<String, String> metadata) {
		writer.writeVarint(metadata.size());
		if (!metadata.isEmpty()) {
			for (Map.Entry<String, String> entry : metadata.entrySet()) {
				writer.writeText(entry.getKey(), 1).writeText(entry.getValue(), 2);
			}
		}
	}

}
