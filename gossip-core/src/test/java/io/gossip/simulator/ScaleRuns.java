package io.gossip.simulator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.IntStream;

/** Chooses the seeds of the scale tests, and records their results. */
final class ScaleRuns {

	private static final Path TABLE = Path.of("target", "scale.md");

	private ScaleRuns() {
	}

	/**
	 * Returns the seeds from 1 on. The system property {@code scale.seeds} limits their
	 * number.
	 */
	static IntStream seeds(int count) {
		return IntStream.rangeClosed(1, Math.min(count, Integer.getInteger("scale.seeds", count)));
	}

	/**
	 * Prints a row of results, and appends it to the file that {@link ScaleTable} reads.
	 */
	static void print(String line) throws IOException {
		System.out.println(line);
		Files.writeString(TABLE, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
	}

}
