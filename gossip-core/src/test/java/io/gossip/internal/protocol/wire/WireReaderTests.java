package io.gossip.internal.protocol.wire;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Random;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class WireReaderTests {

	private final CharsetDecoder jdk = StandardCharsets.UTF_8.newDecoder();

	private final CharBuffer chars = CharBuffer.allocate(16);

	@Test
	void threeByteSequencesAreValidExactlyIfTheJdkDecodesThem() {
		byte[] bytes = new byte[3];
		for (int i = 0; i < 1 << 24; i += 7) {
			bytes[0] = (byte) (i >>> 16);
			bytes[1] = (byte) (i >>> 8);
			bytes[2] = (byte) i;
			if (bytes[0] < 0 && isValid(bytes) != isValidToTheJdk(bytes)) {
				assertThat(bytes).as("bytes that the reader and the JDK judge differently").isEmpty();
			}
		}
	}

	@Test
	void randomBytesAreValidExactlyIfTheJdkDecodesThem() {
		Random random = new Random(2);
		int valid = 0;
		for (int round = 0; round < 200_000; round++) {
			byte[] bytes = new byte[random.nextInt(7)];
			random.nextBytes(bytes);
			for (int i = 0; i < bytes.length; i++) {
				// Mostly lead and continuation bytes, so that some are valid.
				bytes[i] = (byte) (random.nextBoolean() ? (bytes[i] & 0x3F) | 0x80 : bytes[i] | 0xC0);
			}
			boolean judged = isValid(bytes);
			if (judged != isValidToTheJdk(bytes)) {
				assertThat(bytes).as("bytes that the reader and the JDK judge differently").isEmpty();
			}
			valid += (judged && bytes.length > 0) ? 1 : 0;
		}
		assertThat(valid).isPositive();
	}

	private static boolean isValid(byte[] bytes) {
		WireReader reader = new WireReader().wrap(bytes, 0, bytes.length);
		reader.skipText(bytes.length, 0, bytes.length);
		return !reader.isFailed();
	}

	private boolean isValidToTheJdk(byte[] bytes) {
		this.chars.clear();
		return !this.jdk.reset().decode(ByteBuffer.wrap(bytes), this.chars, true).isError();
	}

}
