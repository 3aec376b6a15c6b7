package io.gossip.internal.protocol.wire;

import java.nio.charset.StandardCharsets;

import io.gossip.internal.text.Names;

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
	 * Encodes a message body: a length byte, the topic in UTF-8 and the payload. The
	 * caller has checked both against the {@link WireLimits}.
	 */
	public static byte[] encode(String topic, byte[] payload) {
		return join(topic.getBytes(StandardCharsets.UTF_8), payload);
	}

	/**
	 * Encodes a message that nodes send among themselves.
	 * @param name the topic without its first character
	 * @param payload the payload
	 */
	public static byte[] encodeReserved(String name, byte[] payload) {
		return join((RESERVED + name).getBytes(StandardCharsets.UTF_8), payload);
	}

	/** Returns the name with which a reserved topic was encoded. */
	public static String reservedName(String topic) {
		return topic.substring(1);
	}

	/** Returns whether a text can be the name of a topic. */
	public static boolean isTopic(String name) {
		return Names.isValid(name, 1, WireLimits.MAX_TOPIC_BYTES);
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

	static void validate(WireReader reader, int maxBytes) {
		if (reader.remaining() > maxBytes + 1) {
			reader.fail();
		}
		String topic = reader.readCheckedText(1, WireLimits.MAX_TOPIC_BYTES);
		if (!reader.isFailed() && !isTopic(isReserved(topic) ? reservedName(topic) : topic)) {
			reader.fail();
		}
		reader.skip(reader.remaining());
	}

}
