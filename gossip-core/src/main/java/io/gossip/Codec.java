package io.gossip;

import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Function;

/**
 * Converts the payloads of a {@link Topic} to and from bytes. Implementations must be
 * thread-safe. During a rolling deployment, they must also cope with payloads from the
 * previous and the next version of the application.
 *
 * @param <T> the type of the payloads
 */
public interface Codec<T> {

	/**
	 * Encodes a payload. Exceptions are propagated to the code that sends the message.
	 */
	byte[] encode(T payload);

	/**
	 * Decodes a payload. If this method throws an exception, it is logged and the message
	 * is reported as {@linkplain MessagesMissed missed}.
	 */
	T decode(byte[] bytes);

	/** Creates a codec from two functions, both of which must be thread-safe. */
	static <T> Codec<T> of(Function<? super T, byte[]> encoder, Function<byte[], ? extends T> decoder) {
		Objects.requireNonNull(encoder, "encoder");
		Objects.requireNonNull(decoder, "decoder");
		return new Codec<>() {

			@Override
			public byte[] encode(T payload) {
				return encoder.apply(payload);
			}

			@Override
			public T decode(byte[] bytes) {
				return decoder.apply(bytes);
			}

		};
	}

	/** Returns a codec for strings, which uses UTF-8. */
	static Codec<String> string() {
		return of((text) -> text.getBytes(StandardCharsets.UTF_8),
				(bytes) -> new String(bytes, StandardCharsets.UTF_8));
	}

	/** Returns a codec that passes byte arrays through unchanged. */
	static Codec<byte[]> bytes() {
		return of(Function.identity(), Function.identity());
	}

}
