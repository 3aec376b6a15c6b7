package io.gossip.boot.cache;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * The message that tells other nodes to evict keys of a cache.
 *
 * @param cache the name of the cache, empty for all caches
 * @param keys the keys, empty to clear the cache
 */
record Eviction(String cache, List<Object> keys) {

	/**
	 * The maximum size of an encoded message in bytes. With the topic and a number, the
	 * message must fit into a broadcast.
	 */
	static final int BYTES_MAX = 400;

	/** The eviction that clears all caches. */
	static final Eviction ALL = new Eviction("", List.of());

	private static final int KEY_BYTES_MAX = 200;

	/**
	 * Encodes the eviction of keys.
	 * @param messagesMax the maximum number of messages
	 * @return the messages. If a key cannot be sent, or if there are too many keys, there
	 * is one message that clears the cache.
	 */
	static List<byte[]> encode(String cache, Iterable<Object> keys, int messagesMax) {
		List<byte[]> messages = new ArrayList<>();
		ByteArrayOutputStream message = begin(cache);
		int empty = message.size();
		for (Object key : keys) {
			byte[] encoded = encode(key);
			if (encoded == null) {
				return List.of(clear(cache));
			}
			if (message.size() + 1 + encoded.length > BYTES_MAX) {
				messages.add(message.toByteArray());
				message = begin(cache);
			}
			message.write(encoded.length);
			message.writeBytes(encoded);
		}
		if (message.size() > empty) {
			messages.add(message.toByteArray());
		}
		return (messages.size() <= messagesMax) ? messages : List.of(clear(cache));
	}

	/**
	 * Returns the message that tells other nodes to clear a cache, or all caches if the
	 * name is empty.
	 */
	static byte[] clear(String cache) {
		return begin(cache).toByteArray();
	}

	private static ByteArrayOutputStream begin(String cache) {
		byte[] name = cache.getBytes(StandardCharsets.UTF_8);
		ByteArrayOutputStream message = new ByteArrayOutputStream(BYTES_MAX);
		message.write(name.length);
		message.writeBytes(name);
		return message;
	}

	/** Returns a key as bytes, null if it is too long or its type is not supported. */
	private static byte @Nullable [] encode(Object key) {
		if (key instanceof String text) {
			byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
			return (bytes.length <= KEY_BYTES_MAX)
					? ByteBuffer.allocate(1 + bytes.length).put((byte) 'S').put(bytes).array() : null;
		}
		if (key instanceof Integer number) {
			return ByteBuffer.allocate(5).put((byte) 'I').putInt(number).array();
		}
		if (key instanceof Long number) {
			return ByteBuffer.allocate(9).put((byte) 'L').putLong(number).array();
		}
		if (key instanceof UUID uuid) {
			return ByteBuffer.allocate(17)
				.put((byte) 'U')
				.putLong(uuid.getMostSignificantBits())
				.putLong(uuid.getLeastSignificantBits())
				.array();
		}
		return null;
	}

	/**
	 * Decodes a message. If it cannot be read, for example because it comes from a newer
	 * version, the result clears all caches.
	 */
	static Eviction decode(byte[] message) {
		try {
			ByteBuffer in = ByteBuffer.wrap(message);
			String cache = text(in, in.get() & 0xFF);
			List<Object> keys = new ArrayList<>();
			while (in.hasRemaining()) {
				int length = in.get() & 0xFF;
				switch (in.get()) {
					case 'S' -> keys.add(text(in, length - 1));
					case 'I' -> keys.add(in.getInt());
					case 'L' -> keys.add(in.getLong());
					case 'U' -> keys.add(new UUID(in.getLong(), in.getLong()));
					default -> {
						return ALL;
					}
				}
			}
			return new Eviction(cache, keys);
		}
		catch (BufferUnderflowException | NegativeArraySizeException ex) {
			return ALL;
		}
	}

	private static String text(ByteBuffer in, int length) {
		byte[] bytes = new byte[length];
		in.get(bytes);
		return new String(bytes, StandardCharsets.UTF_8);
	}

}
