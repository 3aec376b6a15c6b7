package io.gossip.internal.protocol.wire;

import java.util.ArrayList;
import java.util.List;

import io.gossip.MemberState;
import io.gossip.internal.counters.DropReason;
import org.jspecify.annotations.Nullable;

/**
 * Decodes packets and passes their messages to a handler. {@link #open} reads the header,
 * {@link #validate} checks every message and {@link #dispatch} calls the handler. The
 * handler is therefore never called for an invalid packet.
 */
public final class PacketDecoder {

	/** The handler that is used while a packet is validated. It ignores all messages. */
	private static final MessageHandler CHECK = new MessageHandler() {
	};

	private final VersionRange versions;

	private final PacketHeader header;

	private final WireReader packet;

	private final WireReader message;

	private final RecordCursor record;

	/** The readers of all messages that are not a {@link MessageType}. */
	private final List<MessageReader> readers = new ArrayList<>();

	/** Whether the packet has a JOIN, but not the record of its sender. */
	private boolean isJoinWithoutRecord;

	private boolean needsOwnRecord;

	private boolean isTunneled;

	private int messagesAt;

	private int messagesLength;

	/** Creates a decoder with objects of its own. */
	public PacketDecoder() {
		this(new PacketScratch(0), VersionRange.CURRENT);
	}

	/** Creates a decoder for some versions, with objects that it shares with others. */
	public PacketDecoder(PacketScratch scratch, VersionRange versions) {
		this.versions = versions;
		this.header = scratch.header;
		this.packet = scratch.packet;
		this.message = scratch.message;
		this.record = scratch.record;
	}

	/** Adds the reader of a kind of message that is not a {@link MessageType}. */
	public void add(MessageReader reader) {
		if (MessageType.ofCode(reader.code()) != null || readerOf(reader.code()) != null) {
			throw new IllegalArgumentException("the message code " + reader.code() + " is in use");
		}
		this.readers.add(reader);
	}

	private @Nullable MessageReader readerOf(int code) {
		for (int i = 0; i < this.readers.size(); i++) {
			if (this.readers.get(i).code() == code) {
				return this.readers.get(i);
			}
		}
		return null;
	}

	/**
	 * Opens a packet and reads its header.
	 * @param buffer the packet; it must not change until {@link #release}
	 * @param offset the position of its first byte
	 * @param length the number of its bytes
	 * @return the reason why the header is invalid, or null if it is valid
	 */
	public @Nullable DropReason open(byte[] buffer, int offset, int length) {
		this.packet.wrap(buffer, offset, length);
		this.header.readInvariants(this.packet);
		if (length > 0 && !this.versions.contains(this.header.version)) {
			return DropReason.VERSION;
		}
		this.header.readRest(this.packet);
		if (this.packet.isFailed()) {
			return DropReason.TRUNCATED;
		}
		if (this.header.sender == 0) {
			return DropReason.MALFORMED;
		}
		this.messagesAt = this.packet.position();
		this.messagesLength = this.packet.remaining();
		return null;
	}

	/** Returns the header of the open packet. */
	public PacketHeader header() {
		return this.header;
	}

	/**
	 * Checks every message of the open packet.
	 * @return the reason why the packet is invalid, or null if it is valid
	 */
	public @Nullable DropReason validate() {
		int messages = 0;
		this.needsOwnRecord = false;
		boolean hasOwnRecord = false;
		this.isTunneled = false;
		while (this.packet.remaining() > 0) {
			int code = this.packet.readByte();
			int length = this.packet.readVarint(1 << 20);
			if (this.packet.isFailed() || length > this.packet.remaining()) {
				return DropReason.TRUNCATED;
			}
			if (++messages > WireLimits.MAX_MESSAGES) {
				return DropReason.MALFORMED;
			}
			this.message.wrap(this.packet.buffer(), this.packet.position(), length);
			MessageType type = MessageType.ofCode(code);
			MessageReader reader = (type != null) ? null : readerOf(code);
			if (type != null) {
				read(type, CHECK);
			}
			else if (reader != null) {
				reader.check(this.message);
			}
			else {
				this.message.skip(length);
			}
			if (this.message.isFailed() || this.message.remaining() > 0) {
				return DropReason.MALFORMED;
			}
			this.isTunneled |= type == MessageType.TUNNELED;
			hasOwnRecord |= type == MessageType.RECORD && this.record.subject() == this.header.sender;
			this.packet.skip(length);
		}
		this.isJoinWithoutRecord = this.needsOwnRecord && !hasOwnRecord;
		return (messages > 0) ? null : DropReason.TRUNCATED;
	}

	/**
	 * Returns whether the validated packet has a JOIN that lacks the required record of
	 * its sender, so that the caller must drop it. A request for one share needs none.
	 */
	public boolean isJoinWithoutRecord() {
		return this.isJoinWithoutRecord;
	}

	/** Returns whether the validated packet stands in for a datagram. */
	public boolean isTunneled() {
		return this.isTunneled;
	}

	/**
	 * Calls the handler for every message of the open packet. The packet must have been
	 * validated.
	 */
	public void dispatch(MessageHandler handler) {
		this.packet.wrap(this.packet.buffer(), this.messagesAt, this.messagesLength);
		while (this.packet.remaining() > 0) {
			int code = this.packet.readByte();
			MessageType type = MessageType.ofCode(code);
			int length = this.packet.readVarint(1 << 20);
			this.message.wrap(this.packet.buffer(), this.packet.position(), length);
			if (type != null) {
				read(type, handler);
			}
			else {
				MessageReader reader = readerOf(code);
				if (reader != null) {
					handler.onOther(this.header, reader, this.message);
				}
			}
			this.packet.skip(length);
		}
	}

	/** Releases the buffer of the open packet. */
	public void release() {
		this.packet.release();
		this.message.release();
		this.record.release();
	}

	/**
	 * Reads a message and passes it to the handler. If the message is invalid, the reader
	 * is marked as failed.
	 */
	private void read(MessageType type, MessageHandler handler) {
		WireReader reader = this.message;
		switch (type) {
			case PING -> handler.onPing(this.header, reader.readInt());
			case ACK -> handler.onAck(this.header, reader.readInt());
			case PING_REQUEST -> handler.onPingRequest(this.header, reader.readInt(), identity(), age());
			case NACK -> handler.onNack(this.header, reader.readInt(), identity());
			case RELAYED_ACK -> handler.onRelayedAck(this.header, reader.readInt(), identity());
			case WITNESS_REQUEST -> handler.onWitnessRequest(this.header, identity());
			case WITNESS -> handler.onWitness(this.header, identity(), age());
			case ZONE_UNREACHABLE -> handler.onZoneUnreachableClaim(this.header, reader.readLong());
			case ECHO -> handler.onEcho(this.header, reader.readInt(), flag());
			case TUNNELED -> require(reader.remaining() == 0);
			case KEEPALIVE -> reader.skip(reader.remaining());
			case CALL_BACK -> handler.onCallBack(this.header, reader.readInt(), MemberContent.readAddress(reader));
			case SEEN_AT -> handler.onSeenAt(this.header, reader.readInt(), MemberContent.readAddress(reader));
			case CANNOT_CONNECT -> handler.onCannotConnect(this.header);
			case LIVENESS -> readLiveness(handler);
			case ACCUSATION -> handler.onAccusation(this.header, identity(), version(), reader.readInt(), age(),
					reader.readLong(), age(), flag());
			case PAUSE -> handler.onPause(this.header, identity(), version(), reader.readInt(), version(), age());
			case BROADCAST -> readBroadcast(handler);
			case DIRECT -> {
				checkBody(handler, Integer.MAX_VALUE - 1);
				handler.onDirect(this.header, reader);
			}
			case RECORD -> readRecord(handler);
			case RECORD_REQUEST -> {
				require(reader.remaining() > 0);
				while (reader.remaining() > 0) {
					handler.onRecordRequest(this.header, identity());
				}
			}
			case CORRECTION -> handler.onCorrection(this.header, state(), version(), reader.readInt(), version());
			case NOTICE -> handler.onNotice(this.header, identity(), reader.readInt(), version());
			case JOIN -> handler.onJoin(this.header, reader.readInt(), flag(), version(), requestedShare());
			case BUSY -> handler.onBusy(this.header, reader.readInt());
			case SNAPSHOT -> handler.onSnapshot(this.header, reader.readInt(), flag(), SnapshotShare.read(reader));
			case SALT -> handler.onSalt(this.header, reader.readInt());
			case DIGEST -> {
				int level = reader.readByte();
				int prefix = reader.readByte();
				require(level <= 1 && prefix < ((level == 0) ? 1 : WireLimits.DIGEST_WIDTH)
						&& reader.remaining() == WireLimits.DIGEST_WIDTH * Integer.BYTES);
				handler.onDigest(this.header, level, prefix, reader);
				reader.skip(reader.remaining());
			}
			case LEAVES -> {
				int prefix = reader.readByte();
				int leaves = reader.readShort();
				boolean pulls = flag();
				require(prefix < WireLimits.DIGEST_WIDTH && leaves != 0 && reader.remaining() % Integer.BYTES == 0);
				handler.onLeaves(this.header, prefix, leaves, pulls, reader);
				reader.skip(reader.remaining());
			}
			case VERSIONS ->
				handler.onVersions(this.header, identity(), state(), version(), reader.readInt(), version());
			case HASH_REQUEST -> {
				require(reader.remaining() > 0 && reader.remaining() % Integer.BYTES == 0);
				while (reader.remaining() > 0) {
					handler.onHashRequest(this.header, reader.readInt());
				}
			}
		}
	}

	private void readLiveness(MessageHandler handler) {
		long subject = identity();
		MemberState state = state();
		int incarnation = version();
		int startId = this.message.readInt();
		int ageMillis = age();
		long accuser = WireLimits.hasAccuser(state) ? this.message.readLong() : 0;
		handler.onLiveness(this.header, subject, state, incarnation, startId, ageMillis, accuser);
	}

	private void readBroadcast(MessageHandler handler) {
		long origin = identity();
		int startId = this.message.readInt();
		int sequence = version();
		int ageMillis = age();
		checkBody(handler, WireLimits.MAX_BROADCAST_BYTES);
		handler.onBroadcast(this.header, origin, startId, sequence, ageMillis, this.message);
	}

	private void readRecord(MessageHandler handler) {
		if (handler == CHECK) {
			this.record.validate(this.message);
		}
		else {
			this.record.open(this.message);
			handler.onRecord(this.header, this.record);
		}
	}

	/**
	 * Checks the body of an application message while the packet is validated. Later, the
	 * handler reads the body itself.
	 */
	private void checkBody(MessageHandler handler, int maxBytes) {
		if (handler == CHECK) {
			MessageBody.validate(this.message, maxBytes);
		}
	}

	private void require(boolean isValid) {
		if (!isValid) {
			this.message.fail();
		}
	}

	private long identity() {
		long identity = this.message.readLong();
		require(identity != 0);
		return identity;
	}

	private int version() {
		return this.message.readVarint(WireLimits.MAX_VERSION);
	}

	private int age() {
		return this.message.readVarint(WireLimits.MAX_AGE_MILLIS);
	}

	private MemberState state() {
		int ordinal = this.message.readByte();
		require(ordinal <= MemberState.LEFT.ordinal());
		return MemberState.of(Math.min(ordinal, MemberState.LEFT.ordinal()));
	}

	private SnapshotShare requestedShare() {
		SnapshotShare share = SnapshotShare.read(this.message);
		this.needsOwnRecord |= !share.isPart();
		return share;
	}

	private boolean flag() {
		int value = this.message.readByte();
		require(value <= 1);
		return value != 0;
	}

}
