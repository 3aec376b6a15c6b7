package io.gossip.internal.protocol.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

import io.gossip.GossipException;

/**
 * Encodes and decodes the body of an application message: its topic, followed by its
 * payload.
 */
public final class MessageBody {

	/**
	 * The first character of reserved topics, which nodes use among themselves. An
	 * application cannot use such topics.
	 */
	private static final char RESERVED = '\0';

	private MessageBody() {
	}

	/**
	 * Encodes a message body.
	 * @param topic the topic
	 * @param payload the payload
	 * @param bytesMax the maximum number of bytes of topic and payload together
	 * @param remedy the advice to add to the error if the message is too large
	 * @return a length byte, the topic in UTF-8 and the payload
	 * @throws GossipException if the topic is reserved, or if the topic or the payload
	 * has an invalid length
	 */
	public static byte[] encode(String topic, byte[] payload, int bytesMax, String remedy) {
		byte[] text = topic.getBytes(StandardCharsets.UTF_8);
		if (text.length == 0 || text.length > WireLimits.TOPIC_BYTES_MAX) {
			throw new GossipException("The topic has " + text.length + " bytes of UTF-8: it must have 1 to "
					+ WireLimits.TOPIC_BYTES_MAX + "; choose a shorter name and put the rest into the payload");
		}
		if (isReserved(topic)) {
			throw new GossipException("The topic begins with the character U+0000, which is reserved for this library;"
					+ " choose another name");
		}
		// Subtract instead of adding, because the sum could overflow.
		if (payload.length > bytesMax - text.length) {
			throw new GossipException("The message of topic '" + topic + "' has a payload of " + payload.length
					+ " bytes: topic and payload together must not exceed " + bytesMax + "; " + remedy);
		}
		return join(text, payload);
	}

	/**
	 * Encodes a message that nodes send among themselves.
	 * @param name the topic without its first character
	 * @param payload the payload
	 */
	public static byte[] encodeReserved(String name, byte[] payload) {
		return join((RESERVED + name).getBytes(StandardCharsets.UTF_8), payload);
	}

	/** Returns whether a topic is one that only nodes use among themselves. */
	public static boolean isReserved(String topic) {
		return topic.charAt(0) == RESERVED;
	}

	/**
	 * Returns whether the topic in a valid body is one that only nodes use among
	 * themselves.
	 */
	public static boolean isReserved(byte[] body) {
		return body[1] == RESERVED;
	}

	private static byte[] join(byte[] text, byte[] payload) {
		byte[] body = new byte[1 + text.length + payload.length];
		body[0] = (byte) text.length;
		System.arraycopy(text, 0, body, 1, text.length);
		System.arraycopy(payload, 0, body, 1 + text.length, payload.length);
		return body;
	}

	/**
	 * Encodes the view hash that a sentinel broadcasts. A sentinel is a member with whose
	 * view other members compare their own.
	 */
	public static byte[] ofViewHash(long hash) {
		return encodeReserved("", ByteBuffer.allocate(Long.BYTES).putLong(hash).array());
	}

	/** Returns whether a valid body contains a view hash. */
	public static boolean isViewHash(byte[] body) {
		return body.length == 2 + Long.BYTES && body[0] == 1 && body[1] == RESERVED;
	}

	/** Returns the view hash in a body. */
	public static long viewHash(byte[] body) {
		return ByteBuffer.wrap(body).getLong(2);
	}

	/** Returns the topic of a valid body. */
	public static String topic(byte[] body) {
		return new String(body, 1, body[0] & 0xFF, StandardCharsets.UTF_8);
	}

	/** Returns the payload of a valid body. */
	public static byte[] payload(byte[] body) {
		int start = 1 + (body[0] & 0xFF);
		byte[] payload = new byte[body.length - start];
		System.arraycopy(body, start, payload, 0, payload.length);
		return payload;
	}

	static void validate(WireReader reader, int bytesMax) {
		if (reader.remaining() > bytesMax + 1) {
			reader.fail();
		}
		reader.skipText(1, WireLimits.TOPIC_BYTES_MAX);
		reader.skip(reader.remaining());
	}

}
