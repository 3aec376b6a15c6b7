package io.gossip.internal.protocol.wire;

import org.jspecify.annotations.Nullable;

/**
 * The answer to a packet whose protocol version the receiver cannot read, like the
 * version negotiation packet of QUIC (RFC 8999). Its layout must never change, because it
 * passes between nodes that have nothing else in common: the
 * {@link PacketHeader#readInvariants invariant part of a header} with version 0, then the
 * sender's lowest and highest version. It is never longer than the packet that it
 * answers.
 */
public final class VersionNotice {

	static final int VERSION = 0;

	static final int BYTES = PacketHeader.INVARIANT_BYTES + 2;

	private VersionNotice() {
	}

	/** Returns whether a packet is long enough to be a notice or to deserve one. */
	public static boolean fits(int length) {
		return length >= BYTES;
	}

	/**
	 * Reads the range in a packet that {@link #fits}, and ignores any bytes after it.
	 * @return the sender's versions, or null if the packet is not a valid notice
	 */
	public static @Nullable VersionRange read(byte[] packet, int offset) {
		int lowest = packet[offset + PacketHeader.INVARIANT_BYTES];
		int highest = packet[offset + PacketHeader.INVARIANT_BYTES + 1];
		boolean isValid = packet[offset] == VERSION && lowest > 0 && lowest <= highest;
		return isValid ? new VersionRange(lowest, highest) : null;
	}

}
