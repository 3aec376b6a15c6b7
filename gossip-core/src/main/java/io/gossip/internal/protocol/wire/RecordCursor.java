package io.gossip.internal.protocol.wire;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.Zone;

/**
 * Reads a member's record directly from a packet. The state and the version numbers are
 * read at once. The content is decoded only on request, because most received records are
 * already known. The cursor is valid until the handler returns.
 */
public final class RecordCursor {

	private final WireReader content = new WireReader();

	private long subject;

	private MemberState state = MemberState.ALIVE;

	private int incarnation;

	private int startId;

	private int ageMillis;

	private long accuser;

	private int contentAgeMillis;

	private int contentVersion;

	/** The position of the content in the packet, which begins with its version. */
	private int versionOffset;

	/** The position and the length of the rest of the content. */
	private int contentOffset;

	private int contentBytes;

	/** Checks a whole record. The reader must end where the record ends. */
	void validate(WireReader reader) {
		readVersions(reader);
		int minProtocol = reader.readByte();
		int maxProtocol = reader.readByte();
		if (minProtocol == 0 || minProtocol > maxProtocol) {
			reader.fail();
		}
		MemberContent.readAddress(reader);
		reader.skipName(1, WireLimits.MAX_NAME_BYTES);
		reader.skipName(0, WireLimits.MAX_ZONE_BYTES);
		validateMetadata(reader);
		if (reader.readVarint(WireLimits.MAX_EXTENSIONS_BYTES) != reader.remaining()) {
			reader.fail();
		}
		while (reader.remaining() > 0) {
			reader.skip(1);
			reader.skip(reader.readVarint(WireLimits.MAX_EXTENSIONS_BYTES));
		}
	}

	/** Reads the state and the version numbers of a record that has been validated. */
	void open(WireReader reader) {
		readVersions(reader);
		this.contentOffset = reader.position();
		this.contentBytes = reader.remaining();
		this.content.wrap(reader.buffer(), this.contentOffset, this.contentBytes);
		reader.skip(reader.remaining());
	}

	void release() {
		this.content.release();
	}

	private void readVersions(WireReader reader) {
		this.subject = reader.readLong();
		int ordinal = reader.readByte();
		if (ordinal > MemberState.LEFT.ordinal() || this.subject == 0) {
			reader.fail();
			ordinal = 0;
		}
		this.state = MemberState.of(ordinal);
		this.incarnation = reader.readVarint(WireLimits.MAX_VERSION);
		this.startId = reader.readInt();
		this.ageMillis = reader.readVarint(WireLimits.MAX_AGE_MILLIS);
		this.accuser = WireLimits.hasAccuser(this.state) ? reader.readLong() : 0;

		this.contentAgeMillis = reader.readVarint(WireLimits.MAX_AGE_MILLIS);
		this.versionOffset = reader.position();
		this.contentVersion = reader.readVarint(WireLimits.MAX_VERSION);
	}

	private static void validateMetadata(WireReader reader) {
		int entries = reader.readVarint(WireLimits.MAX_METADATA_ENTRIES);
		int start = reader.position();
		for (int i = 0; i < entries && !reader.isFailed(); i++) {
			reader.skipName(1, WireLimits.MAX_METADATA_KEY_BYTES);
			reader.skipText(reader.readShort(), 0, WireLimits.MAX_METADATA_BYTES);
		}
		if (reader.position() - start > WireLimits.MAX_METADATA_BYTES) {
			reader.fail();
		}
	}

	/**
	 * Decodes the content: address, name, zone and metadata. This method may be called
	 * several times.
	 */
	public Member decodeMember() {
		WireReader reader = this.content;
		reader.wrap(reader.buffer(), this.contentOffset, this.contentBytes);
		int minProtocol = reader.readByte();
		int maxProtocol = reader.readByte();
		Address address = MemberContent.readAddress(reader);
		String name = reader.readText();
		String zone = reader.readText();
		SortedMap<String, String> metadata = decodeMetadata(reader);
		NodeId id = new NodeId(this.subject);
		byte[] bytes = Arrays.copyOfRange(reader.buffer(), this.versionOffset, this.contentOffset + this.contentBytes);
		return new MemberRecord(id, this.startId, name, address, zone.isEmpty() ? Zone.NONE : new Zone(zone), metadata,
				this.contentVersion, minProtocol, maxProtocol, toleratedPauseMillis(), predecessors(), keyId(),
				new MemberContent(id, this.startId, bytes));
	}

	/** Returns whether this record has the identity, start id and content of a member. */
	public boolean isCopyOf(Member member) {
		byte[] bytes = ((MemberRecord) member).content().bytes();
		return member.id().value() == this.subject && member.startId() == this.startId && Arrays.equals(bytes, 0,
				bytes.length, this.content.buffer(), this.versionOffset, this.contentOffset + this.contentBytes);
	}

	/**
	 * Returns whether this record has the versions of a member but other content, so that
	 * at least one of the two is forged.
	 */
	public boolean contradicts(Member member) {
		return member.startId() == this.startId && member.contentVersion() == this.contentVersion && !isCopyOf(member);
	}

	private int toleratedPauseMillis() {
		if (findExtension(WireLimits.EXTENSION_TOLERATED_PAUSE) == 0) {
			return MemberRecord.USUAL_PAUSE_MILLIS;
		}
		int millis = this.content.readVarint(WireLimits.MAX_AGE_MILLIS);
		return this.content.isFailed() ? MemberRecord.USUAL_PAUSE_MILLIS
				: Math.min(millis, WireLimits.MAX_TOLERATED_PAUSE_MILLIS);
	}

	/** Decodes the earlier instances of the member that this one has replaced. */
	public List<Integer> predecessors() {
		int count = Math.min(findExtension(WireLimits.EXTENSION_PREDECESSORS) / Integer.BYTES,
				WireLimits.MAX_PREDECESSORS);
		return IntStream.range(0, count).mapToObj((i) -> this.content.readInt()).toList();
	}

	private int keyId() {
		return (findExtension(WireLimits.EXTENSION_KEY_ID) == Short.BYTES) ? this.content.readShort()
				: MemberRecord.NO_KEY;
	}

	/** Decodes only the address. */
	public Address address() {
		WireReader reader = this.content;
		reader.wrap(reader.buffer(), this.contentOffset, this.contentBytes);
		reader.skip(2);
		return MemberContent.readAddress(reader);
	}

	private static SortedMap<String, String> decodeMetadata(WireReader reader) {
		int entries = reader.readVarint(WireLimits.MAX_METADATA_ENTRIES);
		if (entries == 0) {
			return Collections.emptySortedMap();
		}
		SortedMap<String, String> metadata = new TreeMap<>();
		for (int i = 0; i < entries; i++) {
			String key = reader.readText();
			metadata.put(key, reader.readText(reader.readShort()));
		}
		return Collections.unmodifiableSortedMap(metadata);
	}

	/**
	 * Moves the reader to the value of an extension, and returns its length, or 0 if
	 * there is none.
	 */
	private int findExtension(int wanted) {
		WireReader reader = this.content;
		reader.wrap(reader.buffer(), this.contentOffset, this.contentBytes);
		reader.skip(2);
		reader.skip(reader.readByte() + 2);
		reader.skip(reader.readByte());
		reader.skip(reader.readByte());
		for (int left = reader.readVarint(WireLimits.MAX_METADATA_ENTRIES); left > 0; left--) {
			reader.skip(reader.readByte());
			reader.skip(reader.readShort());
		}
		reader.readVarint(WireLimits.MAX_EXTENSIONS_BYTES);
		while (reader.remaining() > 0) {
			int code = reader.readByte();
			int length = reader.readVarint(WireLimits.MAX_EXTENSIONS_BYTES);
			if (code == wanted) {
				return length;
			}
			reader.skip(length);
		}
		return 0;
	}

	/** Returns the identity of the member. */
	public long subject() {
		return this.subject;
	}

	/** Returns the state of the member. */
	public MemberState state() {
		return this.state;
	}

	/** Returns the incarnation that the state belongs to. */
	public int incarnation() {
		return this.incarnation;
	}

	/** Returns the instance that the record is about. */
	public int startId() {
		return this.startId;
	}

	/** Returns the age of the state in milliseconds. */
	public int ageMillis() {
		return this.ageMillis;
	}

	/**
	 * Returns the first accuser of the member, or zero if it is unknown or if nobody
	 * accused the member.
	 */
	public long accuser() {
		return this.accuser;
	}

	/** Returns the age of the content in milliseconds. */
	public int contentAgeMillis() {
		return this.contentAgeMillis;
	}

	/** Returns the version of the content. */
	public int contentVersion() {
		return this.contentVersion;
	}

}
