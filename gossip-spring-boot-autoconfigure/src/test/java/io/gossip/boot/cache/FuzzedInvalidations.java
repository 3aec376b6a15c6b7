package io.gossip.boot.cache;

import java.nio.ByteBuffer;
import java.time.DayOfWeek;

import static org.assertj.core.api.Assertions.assertThat;

/** The decoders of cache invalidations and their keys as a fuzz target. */
public final class FuzzedInvalidations {

	private FuzzedInvalidations() {
	}

	/** Runs one input. Throws if a check fails. */
	public static void fuzzerTestOneInput(byte[] input) {
		Invalidation invalidation;
		try {
			invalidation = Invalidation.CODEC.decode(input);
		}
		catch (RuntimeException ex) {
			// The topic reports the message as lost, whatever the exception is.
			return;
		}
		assertThat(Invalidation.CODEC.encode(invalidation)).isEqualTo(input);
		KeyCodec codec = new KeyCodec();
		codec.use(new Item("", 0, DayOfWeek.MONDAY));
		for (ByteBuffer encoded : invalidation.keys()) {
			Object key;
			try {
				key = codec.decode(encoded);
			}
			catch (IllegalArgumentException ex) {
				continue;
			}
			assertThat(codec.decode(encoded)).isEqualTo(key).hasSameHashCodeAs(key);
		}
	}

	private record Item(Object name, int count, DayOfWeek day) {
	}

}
