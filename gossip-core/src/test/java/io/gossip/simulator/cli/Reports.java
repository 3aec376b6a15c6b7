package io.gossip.simulator.cli;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs a scenario in this JVM, and reads figures from its JSON report. */
public final class Reports {

	private Reports() {
	}

	public static String simulate(String command) {
		return simulate(command, 0);
	}

	/** Like {@link #simulate(String)}, but the scenario may miss a goal. */
	public static String measure(String command) {
		String json = simulate(command, 1);
		assertThat(figure(json, "invariantViolations")).as(command).isZero();
		return json;
	}

	private static String simulate(String command, int maxStatus) {
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		ByteArrayOutputStream err = new ByteArrayOutputStream();
		int status = Simulate.run((command + " --format json").split(" "),
				new PrintStream(out, true, StandardCharsets.UTF_8), new PrintStream(err, true, StandardCharsets.UTF_8));
		assertThat(status)
			.as("%s: %s%s", command, err.toString(StandardCharsets.UTF_8), out.toString(StandardCharsets.UTF_8))
			.isBetween(0, maxStatus);
		return out.toString(StandardCharsets.UTF_8);
	}

	/**
	 * Returns a number from the JSON report. Its name is {@code name} or
	 * {@code name.part}.
	 */
	public static double figure(String json, String name) {
		String[] path = name.split("\\.");
		String pattern = "\"" + path[0] + "\": " + ((path.length == 1) ? "" : "\\{[^}]*\"" + path[1] + "\": ")
				+ "([-0-9.E]+)";
		Matcher matcher = Pattern.compile(pattern).matcher(json);
		assertThat(matcher.find()).as("%s in %s", name, json).isTrue();
		return Double.parseDouble(matcher.group(1));
	}

}
