package io.gossip.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares bytes and computed values with the files in {@code src/test/resources/golden}.
 * Nodes of different versions must agree on these, so a line that is part of a release
 * may never be changed or removed, which {@code .ci/check-golden} enforces. Other lines
 * may be changed by hand. There is deliberately no way to regenerate the files.
 */
public final class Golden {

	private final Map<String, String> actual = new LinkedHashMap<>();

	public Golden add(String name, byte[] bytes) {
		return add(name, HexFormat.of().formatHex(bytes));
	}

	public Golden add(String name, Object value) {
		assertThat(this.actual.put(name, value.toString())).as("a second entry %s", name).isNull();
		return this;
	}

	/** Asserts that a file has exactly the entries that were added. */
	public void assertMatches(String file) {
		Map<String, String> golden = read(file);
		golden.forEach(
				(name, value) -> assertThat(this.actual.get(name)).as("%s in %s, which older nodes rely on", name, file)
					.isEqualTo(value));
		String missing = this.actual.entrySet()
			.stream()
			.filter((entry) -> !golden.containsKey(entry.getKey()))
			.map((entry) -> entry.getKey() + "=" + entry.getValue() + "\n")
			.collect(Collectors.joining());
		assertThat(missing).withFailMessage("Add to golden/%s.properties:%n%s", file, missing).isEmpty();
	}

	/** Returns the bytes of an entry. */
	public static byte[] bytes(String file, String name) {
		return HexFormat.of().parseHex(read(file).get(name));
	}

	/** Reads a file, and fails if a line tries to replace an earlier one. */
	private static Map<String, String> read(String file) {
		try (InputStream in = Golden.class.getResourceAsStream("/golden/" + file + ".properties")) {
			return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines()
				.filter((line) -> !line.startsWith("#"))
				.map((line) -> line.split("=", 2))
				.collect(Collectors.toMap((entry) -> entry[0], (entry) -> entry[1]));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
