package io.gossip.internal.protocol.wire;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.SortedMap;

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
		return 4 + WireWriter.varintLength(member.contentVersion()) + 2 + 1 + (member.address().isIpv4() ? 4 : 16) + 2
				+ 1 + bytes(member.name()) + 1 + bytes(member.zone().name()) + metadataLength(member.metadata()) + 1;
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
		writer.writeInt(member.instance()).writeVarint(member.contentVersion());
		MemberRecord record = (MemberRecord) member;
		writer.writeByte(record.protocolMin()).writeByte(record.protocolMax());
		writeAddress(writer, member);
		writer.writeText(member.name(), 1).writeText(member.zone().name(), 1);
		writeMetadata(writer, member.metadata());
		// The record ends with its extensions, which are optional fields. Their total
		// length comes first. The age of the content is the only extension so far.
		if (contentAgeMillis == ageMillis) {
			writer.writeVarint(0);
		}
		else {
			int length = WireWriter.varintLength(contentAgeMillis);
			writer.writeVarint(2 + length).writeByte(WireLimits.EXTENSION_AGE);
			writer.writeByte(length).writeVarint(contentAgeMillis);
		}
	}

	private static void writeAddress(WireWriter writer, Member member) {
		boolean isIpv4 = member.address().isIpv4();
		writer.writeByte(isIpv4 ? 4 : 16);
		if (isIpv4) {
			writer.writeInt((int) member.address().low());
		}
		else {
			writer.writeLong(member.address().high());
			writer.writeLong(member.address().low());
		}
		writer.writeShort(member.address().port());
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
