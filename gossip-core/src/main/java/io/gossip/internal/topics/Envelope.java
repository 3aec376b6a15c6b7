package io.gossip.internal.topics;

import java.nio.ByteBuffer;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * The header that topics put before a payload.
 *
 * @param kind what the message is
 * @param startId the instance of the sender, whose numbers start over with each run
 * @param number the number of the message, or for a reminder that of the next one
 * @param sentNanos when it was sent, by the sender's clock
 * @param payload the payload
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record Envelope(Kind kind, int startId, long number, long sentNanos, byte[] payload) {

	static final int HEADER_BYTES = 21;

	byte[] encode() {
		return ByteBuffer.allocate(HEADER_BYTES + this.payload.length)
			.put((byte) this.kind.code)
			.putInt(this.startId)
			.putLong(this.number)
			.putLong(this.sentNanos)
			.put(this.payload)
			.array();
	}

	/** Returns null if the message is malformed, or of a later version. */
	static @Nullable Envelope decode(byte[] bytes) {
		ByteBuffer in = ByteBuffer.wrap(bytes);
		int code = (bytes.length >= HEADER_BYTES) ? in.get() : -1;
		for (Kind kind : Kind.values()) {
			if (kind.code == code) {
				return new Envelope(kind, in.getInt(), in.getLong(), in.getLong(),
						Arrays.copyOfRange(bytes, HEADER_BYTES, bytes.length));
			}
		}
		return null;
	}

	enum Kind {

		PUBLISHED(0), REMINDER(1), DIRECT(2);

		private final int code;

		Kind(int code) {
			this.code = code;
		}

	}

}
