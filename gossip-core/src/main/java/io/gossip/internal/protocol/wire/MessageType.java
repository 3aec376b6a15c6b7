package io.gossip.internal.protocol.wire;

import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * The types of messages in a packet. The code of a type is one byte and never changes its
 * meaning.
 */
public enum MessageType {

	/** Asks the receiver for an ACK. */
	PING(1),

	/** Answers a PING. */
	ACK(2),

	/** Asks a helper to ping a member. */
	PING_REQUEST(3),

	/** Tells the asking node that the helper has no answer from the member yet. */
	NACK(4),

	/** Tells the asking node that the helper has got an answer from the member. */
	RELAYED_ACK(5),

	/** Carries the state of a member. */
	LIVENESS(6),

	/** Carries the state and the content of a member. */
	RECORD(7),

	/** Asks for the records of some members. */
	RECORD_REQUEST(8),

	/** Tells the receiver which state and version numbers the sender has for it. */
	CORRECTION(9),

	/** Asks a member for the records of all members that it knows. */
	JOIN(10),

	/** Marks the records in this packet as the answer to a JOIN. */
	SNAPSHOT(11),

	/**
	 * Carries sixteen hashes of one level of the digest tree, a tree of hashes over the
	 * live members. Two nodes compare these trees to find differences between their
	 * tables.
	 */
	DIGEST(12),

	/** Carries the salt of the hashes in the rest of the packet. */
	SALT(13),

	/** Announces that a member has content that is too large for a datagram. */
	NOTICE(14),

	/** Asks when the receiver last heard directly from a member. */
	WITNESS_REQUEST(15),

	/** Says how long ago the sender last heard directly from a member. */
	WITNESS(16),

	/** Says that the sender cannot reach any member of a zone. */
	ZONE_UNREACHABLE(17),

	/** Says that a member is suspected, and on what evidence. */
	ACCUSATION(18),

	/** Announces that a member will pause, for example for a heap dump. */
	PAUSE(19),

	/** Carries an application message to all members. */
	BROADCAST(20),

	/** Carries an application message to the receiver. It is sent on connections only. */
	DIRECT(21),

	/** Carries the record hashes of all members in some leaves of the digest tree. */
	LEAVES(22),

	/** Carries the version numbers that the sender has for a member. */
	VERSIONS(23),

	/**
	 * Tells a joiner to ask other members. The records of some follow in this packet if
	 * the joiner knows only few.
	 */
	BUSY(24),

	/** Asks for the records that have certain hashes. */
	HASH_REQUEST(25),

	/** Tests one transport. The answer is an ECHO on the same transport. */
	ECHO(29),

	/** Marks a frame that stands in for a datagram, because UDP does not pass. */
	TUNNELED(30),

	/** Asks the receiver to send an ECHO to the sender's advertised address. */
	CALL_BACK(31),

	/** Confirms a CALL_BACK, and says from which address it has come. */
	SEEN_AT(32),

	/** Keeps an idle connection open. It has no answer. */
	KEEPALIVE(33),

	/** Tells the receiver that the sender cannot connect to it. */
	CANNOT_CONNECT(34);

	/**
	 * Carries cluster values. A {@link MessageReader} reads this and the next two codes.
	 */
	public static final int VALUES = 26;

	/** Compares the cluster values of two nodes. */
	public static final int VALUE_SYNC = 27;

	/** Carries the readings of shared gauges. */
	public static final int READINGS = 28;

	private static final @Nullable MessageType[] BY_CODE = byCode();

	private final int code;

	MessageType(int code) {
		this.code = code;
	}

	/** Returns the code of this type in packets. */
	public int code() {
		return this.code;
	}

	/**
	 * Returns the type with a code.
	 * @param code the code, 0 to 255
	 * @return the type, or null if only a later protocol version knows the code
	 */
	public static @Nullable MessageType ofCode(int code) {
		return (code < BY_CODE.length) ? BY_CODE[code] : null;
	}

	private static @Nullable MessageType[] byCode() {
		int highest = Arrays.stream(values()).mapToInt(MessageType::code).max().orElseThrow();
		@Nullable MessageType[] types = new MessageType[highest + 1];
		for (MessageType type : values()) {
			types[type.code] = type;
		}
		return types;
	}

}
