package io.gossip.internal.protocol.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/**
 * The header of a packet, 31 to 43 bytes. The decoder reuses one instance for all
 * packets.
 */
public final class PacketHeader {

	/** The flag for a header that includes the sender's view hash. */
	static final int FLAG_VIEW_HASH = 1;

	/**
	 * The flag for a correction. The receiver must not answer it with another correction.
	 */
	static final int FLAG_CORRECTION = 2;

	/**
	 * The flag for a packet of a sync or an answer to a joiner. Its claims about other
	 * members may be old, so the receiver must check them.
	 */
	static final int FLAG_SECOND_HAND = 4;

	/**
	 * The flag for the ping of an observer, a member that pings the receiver once per
	 * probe cycle.
	 */
	static final int FLAG_OBSERVER = 16;

	/**
	 * The position of the lowest of three bits in the flags of an observer's ping. They
	 * are the number of the ring in which the sender observes the receiver.
	 */
	static final int RING_POSITION = 5;

	/**
	 * The position of the lowest of four bits in the flags of an ACK. They tell an
	 * observer whether to ping earlier or later next time.
	 */
	static final int SHIFT_POSITION = 4;

	/**
	 * The flag for a push: new updates that the sender sends at once to its successors in
	 * the rings. Such a packet contains no ping, so it can use the same bit as
	 * {@link #FLAG_OBSERVER}.
	 */
	static final int FLAG_PUSH = FLAG_OBSERVER;

	/** The position of the flags in a packet. Unknown flags are ignored. */
	static final int FLAGS_OFFSET = 1;

	/** The position of the cluster's number in a packet. */
	static final int CLUSTER_OFFSET = 2;

	/** The position of the receiver's identity in a packet. */
	static final int DESTINATION_OFFSET = 6;

	/** The position of the sender's identity in a packet. */
	private static final int SENDER_OFFSET = 14;

	/** The position of the receiver's start id in a packet. */
	static final int RECEIVER_OFFSET = 26;

	/** The length of the part of the header that is the same in all protocol versions. */
	static final int INVARIANT_BYTES = 30;

	int version;

	int flags;

	int clusterId;

	long destination;

	long sender;

	int startId;

	int incarnation;

	int receiver;

	long viewHash;

	/** Reads the fields that no protocol version may move or redefine. */
	void readInvariants(WireReader reader) {
		this.version = reader.readByte();
		this.flags = reader.readByte();
		this.clusterId = reader.readInt();
		this.destination = reader.readLong();
		this.sender = reader.readLong();
		this.startId = reader.readInt();
		this.receiver = reader.readInt();
	}

	void readRest(WireReader reader) {
		this.incarnation = reader.readVarint(WireLimits.MAX_VERSION);
		this.viewHash = hasViewHash() ? reader.readLong() : 0;
	}

	/** Returns the protocol version of the packet. */
	public int version() {
		return this.version;
	}

	/** Returns whether the header includes the sender's view hash. */
	public boolean hasViewHash() {
		return (this.flags & FLAG_VIEW_HASH) != 0;
	}

	/**
	 * Returns the identity of the sender of an encoded packet, or 0 if the packet is
	 * shorter than a header.
	 */
	public static long senderOf(byte[] packet, int offset, int length) {
		return (length > INVARIANT_BYTES) ? BigEndian.get(packet, offset + SENDER_OFFSET, Long.BYTES) : 0;
	}

	/**
	 * Returns the CRC-32C of the cluster's name in an encoded packet, or 0 if the packet
	 * is shorter than a header.
	 */
	public static int clusterIdOf(byte[] packet, int offset, int length) {
		return (length > INVARIANT_BYTES) ? (int) BigEndian.get(packet, offset + CLUSTER_OFFSET, Integer.BYTES) : 0;
	}

	/**
	 * Returns the intended receiver of the encoded packet at position 0 of a buffer, or
	 * 0.
	 */
	public static long destinationOf(ByteBuffer packet) {
		return packet.getLong(DESTINATION_OFFSET);
	}

	/** Returns whether the encoded packet at position 0 of a buffer is a correction. */
	public static boolean isCorrection(ByteBuffer packet) {
		return (packet.get(FLAGS_OFFSET) & FLAG_CORRECTION) != 0;
	}

	/** Returns whether this packet is a correction. */
	public boolean isCorrection() {
		return (this.flags & FLAG_CORRECTION) != 0;
	}

	/**
	 * Returns whether this packet is part of a sync or answers a joiner, so that its
	 * claims about other members must be checked.
	 */
	public boolean isSecondHand() {
		return (this.flags & FLAG_SECOND_HAND) != 0;
	}

	/**
	 * Returns whether the sender pushed the updates in this packet: it sent them at once
	 * to its successors in the rings, in which each node orders all members. Pushes carry
	 * no view hash. In packets with one, the same bit has another meaning.
	 */
	public boolean isPush() {
		return !hasViewHash() && (this.flags & FLAG_PUSH) != 0;
	}

	/**
	 * Returns whether the ping in this packet comes from an observer, one of the few
	 * members that ping this node regularly. The ACK tells an observer when to ping next.
	 */
	public boolean isFromObserver() {
		return (this.flags & FLAG_OBSERVER) != 0;
	}

	/**
	 * Returns the number of the ring in which the sender of a ping observes this node, 0
	 * to 7. Call it only if the ping comes from an observer.
	 */
	public int ring() {
		return (this.flags >>> RING_POSITION) & 7;
	}

	/**
	 * Returns the code with which a member tells its observer when to ping next, 0 to 15.
	 */
	public int shift() {
		return (this.flags >>> SHIFT_POSITION) & 15;
	}

	/** Returns the CRC-32C of the cluster's name. */
	public int clusterId() {
		return this.clusterId;
	}

	/**
	 * Returns the number by which packets identify a cluster: the CRC-32C of its name.
	 */
	public static int clusterIdOf(String clusterName) {
		CRC32C crc = new CRC32C();
		crc.update(clusterName.getBytes(StandardCharsets.UTF_8));
		return (int) crc.getValue();
	}

	/**
	 * Returns the identity of the intended receiver, or zero if the sender does not know
	 * it.
	 */
	public long destination() {
		return this.destination;
	}

	/** Returns the identity of the sender, which is never zero. */
	public long sender() {
		return this.sender;
	}

	/** Returns the sender's instance. */
	public int startId() {
		return this.startId;
	}

	/** Returns the start of the receiver for which the packet is meant, or zero. */
	public int receiverStartId() {
		return this.receiver;
	}

	/** Returns the sender's incarnation. */
	public int incarnation() {
		return this.incarnation;
	}

	/** Returns the sender's view hash, or zero if the header has none. */
	public long viewHash() {
		return this.viewHash;
	}

}
