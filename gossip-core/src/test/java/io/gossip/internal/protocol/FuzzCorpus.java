package io.gossip.internal.protocol;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;

/**
 * The saved inputs of the fuzzer. Each line of a text file is one input in hexadecimal
 * digits.
 */
final class FuzzCorpus {

	private FuzzCorpus() {
	}

	/** Returns the saved inputs of a target, {@code decoder} or {@code engine}. */
	static List<byte[]> read(String target) throws IOException {
		String resource = "/fuzz/" + target + ".txt";
		try (InputStream text = FuzzCorpus.class.getResourceAsStream(resource)) {
			if (text == null) {
				throw new IllegalStateException("missing resource " + resource);
			}
			return new String(text.readAllBytes(), StandardCharsets.US_ASCII).lines()
				.map((line) -> HexFormat.of().parseHex(line))
				.toList();
		}
	}

}
