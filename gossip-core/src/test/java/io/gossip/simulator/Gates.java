package io.gossip.simulator;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import io.gossip.simulator.cli.Simulate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Helpers of the gate tests: run a simulator command, read a figure from its report, and
 * add a row to the table of results.
 */
final class Gates {

	private static final Path TABLE = Path.of("target", "gates.md");

	private Gates() {
	}

	/**
	 * Returns the seeds from 1 on. The system property {@code gates.seeds} limits their
	 * number.
	 */
	static IntStream seeds(int count) {
		return IntStream.rangeClosed(1, Math.min(count, Integer.getInteger("gates.seeds", count)));
	}

	static String simulate(String command) {
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		ByteArrayOutputStream err = new ByteArrayOutputStream();
		int status = Simulate.run((command + " --format json").split(" "),
				new PrintStream(out, true, StandardCharsets.UTF_8), new PrintStream(err, true, StandardCharsets.UTF_8));
		assertThat(status).as("%s: %s", command, err.toString(StandardCharsets.UTF_8)).isZero();
		return out.toString(StandardCharsets.UTF_8);
	}

	/**
	 * Returns a number from the JSON report. Its name is {@code name} or
	 * {@code name.part}.
	 */
	static double figure(String json, String name) {
		String[] path = name.split("\\.");
		String pattern = "\"" + path[0] + "\": " + ((path.length == 1) ? "" : "\\{[^}]*\"" + path[1] + "\": ")
				+ "([-0-9.E]+)";
		Matcher matcher = Pattern.compile(pattern).matcher(json);
		assertThat(matcher.find()).as("%s in %s", name, json).isTrue();
		return Double.parseDouble(matcher.group(1));
	}

	static void print(String line) throws IOException {
		System.out.println(line);
		Files.writeString(TABLE, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
	}

}
