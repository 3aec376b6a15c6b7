package io.gossip.internal.protocol.wire;

import java.time.Duration;

import io.gossip.MemberState;

/** The limits of the wire format. Both the sender and the receiver enforce them. */
public final class WireLimits {

	/**
	 * The highest protocol version of this build, at most 127. Before you raise it, read
	 * "Versions and compatibility" in PROTOCOL.md.
	 */
	public static final int PROTOCOL_VERSION = 1;

	/** The lowest protocol version of this build. */
	public static final int MIN_PROTOCOL_VERSION = 1;

	/** The maximum length of a node's name in bytes of UTF-8. */
	public static final int MAX_NAME_BYTES = 128;

	/** The maximum length of a zone's name in bytes of UTF-8. */
	public static final int MAX_ZONE_BYTES = 64;

	/**
	 * The maximum size of a member's encoded metadata in bytes: at most 6 KB of labels,
	 * and the 4 KB that are kept for the library's entries.
	 */
	public static final int MAX_METADATA_BYTES = 10_240;

	/** The maximum number of metadata entries of a member: 256 labels and 32 others. */
	public static final int MAX_METADATA_ENTRIES = 288;

	/** The maximum length of a metadata key in bytes of UTF-8. */
	public static final int MAX_METADATA_KEY_BYTES = 255;

	/**
	 * The maximum incarnation or content version in a packet. It is a little lower than
	 * the maximum of an {@code int}, so that a member that raises its own version above a
	 * false claim causes no overflow.
	 */
	public static final int MAX_VERSION = Integer.MAX_VALUE - 1024;

	/**
	 * The maximum age of an update in milliseconds (24 days). Older updates are sent with
	 * this age.
	 */
	public static final int MAX_AGE_MILLIS = (int) Duration.ofDays(24).toMillis();

	/**
	 * The maximum size of the extensions, which are optional fields at the end of a
	 * record. It leaves room for a signature, and lets two records fit the smallest
	 * frame.
	 */
	static final int MAX_EXTENSIONS_BYTES = 1024;

	/** The code of the record extension that contains the member's tolerated pause. */
	static final int EXTENSION_TOLERATED_PAUSE = 1;

	/**
	 * The code of the record extension that lists the instances that a member has
	 * replaced.
	 */
	static final int EXTENSION_PREDECESSORS = 2;

	/** The code of the record extension with the id of the member's shared key. */
	static final int EXTENSION_KEY_ID = 3;

	/** The longest tolerated pause that a node honors, whatever a record says. */
	public static final int MAX_TOLERATED_PAUSE_MILLIS = (int) Duration.ofMinutes(10).toMillis();

	/** The maximum number of replaced instances that a record lists. */
	public static final int MAX_PREDECESSORS = 4;

	/** The maximum length of a topic in bytes of UTF-8. */
	public static final int MAX_TOPIC_BYTES = 64;

	/**
	 * The maximum size of a broadcast's topic and payload in bytes. With this size a
	 * broadcast fits the smallest allowed datagram.
	 */
	public static final int MAX_BROADCAST_BYTES = 448;

	/** The maximum length of the key of a cluster value in bytes of UTF-8. */
	public static final int MAX_VALUE_KEY_BYTES = 127;

	/**
	 * The maximum size of the key and the text of a cluster value in bytes. A change that
	 * does not fit a datagram spreads by anti-entropy.
	 */
	public static final int MAX_VALUE_BYTES = 448;

	/**
	 * The number of bytes in a frame that are reserved for everything but the topic and
	 * payload of a direct message.
	 */
	public static final int DIRECT_OVERHEAD_BYTES = 64;

	/**
	 * The maximum number of messages in a packet. The receiver drops a packet with more.
	 */
	public static final int MAX_MESSAGES = 4096;

	/** The number of hashes in a DIGEST. */
	public static final int DIGEST_WIDTH = 16;

	private WireLimits() {
	}

	/** Returns whether messages with this state include the accuser. */
	static boolean hasAccuser(MemberState state) {
		return state == MemberState.SUSPECT || state == MemberState.FAILED;
	}

	/**
	 * Returns the age of an update as it is written, rounded to the nearest millisecond.
	 */
	public static int ageMillis(long nowNanos, long bornNanos) {
		// If every node rounded down, an update would look younger with each hop.
		long millis = (nowNanos - bornNanos + 500_000) / 1_000_000;
		return Math.clamp(millis, 0, MAX_AGE_MILLIS);
	}

}
