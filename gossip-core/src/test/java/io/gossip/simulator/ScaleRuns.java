package io.gossip.simulator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Chooses the seeds of the scale tests, and records their results. */
public final class ScaleRuns {

	private static final Path TABLE = Path.of("target", "scale.md");

	private ScaleRuns() {
	}

	/**
	 * Returns the seeds from 1 on. The system property {@code scale.seeds} limits their
	 * number.
	 */
	static IntStream seeds(int count) {
		return seeds(1, count).mapToInt(Math::toIntExact);
	}

	/** Returns a range of seeds, whose number is limited in the same way. */
	public static LongStream seeds(long first, long last) {
		return LongStream.rangeClosed(first, last).limit(Integer.getInteger("scale.seeds", Integer.MAX_VALUE));
	}

	/**
	 * Prints a row of results, and appends it to the file that {@link ScaleTable} reads.
	 */
	static void print(String line) throws IOException {
		System.out.println(line);
		Files.writeString(TABLE, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
	}

}
