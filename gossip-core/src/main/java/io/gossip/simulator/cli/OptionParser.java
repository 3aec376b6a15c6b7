package io.gossip.simulator.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.Settings;
import io.gossip.internal.protocol.wire.WireLimits;
import io.gossip.simulator.cli.report.Blocks;
import io.gossip.simulator.cli.report.Durations;
import io.gossip.simulator.cli.scenario.Scenario;
import io.gossip.simulator.cli.scenario.Scenarios;
import io.gossip.simulator.cli.scenario.SimulateOptions;
import io.gossip.simulator.internal.network.NetworkEncryption;
import org.jspecify.annotations.Nullable;

/** Parses the options of the command line. */
public final class OptionParser {

	private static final int NODES_MAX = 100_000;

	private static final int RUNS_MAX = 1_000_000;

	private static final List<String> OPTIONS = List.of("--nodes", "--zones", "--seeds", "--metadata", "--seed",
			"--runs", "--jobs", "--duration", "--loss", "--latency", "--zone-latency", "--start", "--set", "--config",
			"--anomalies", "--blocked", "--interval", "--announced", "--encrypt", "--format", "--picture");

	/** The options that exist only in scenarios that have defaults for them. */
	private static final List<String> SPECIAL = List.of("--anomalies", "--blocked", "--interval", "--announced");

	private static final String DEFAULTS = "--nodes 100 --zones 1 --seeds 3 --metadata 0 --seed 1 --runs 1"
			+ " --duration 2m --loss 0 --latency 500us --start warm --format text ";

	private final Scenario scenario;

	/** By option: its value as text. */
	private final Map<String, String> values = new TreeMap<>();

	/**
	 * The settings from the file of {@code --config}. They are applied first, so that
	 * those of {@code --set} override them.
	 */
	private final List<Map.Entry<String, String>> fileSettings = new ArrayList<>();

	private final List<Map.Entry<String, String>> settings = new ArrayList<>();

	OptionParser(Scenario scenario) {
		this.scenario = scenario;
		this.values.put("--jobs", Integer.toString(Runtime.getRuntime().availableProcessors()));
		String[] defaults = (DEFAULTS + scenario.defaults()).split(" ", 0);
		for (int i = 0; i < defaults.length; i += 2) {
			this.values.put(defaults[i], defaults[i + 1]);
		}
	}

	/**
	 * Parses a command line.
	 * @throws IllegalArgumentException if an option is wrong. Its message is meant for
	 * the user.
	 */
	public static SimulateOptions parse(String[] arguments) {
		if (arguments.length == 0 || arguments[0].startsWith("-")) {
			throw new IllegalArgumentException("the first argument must be a scenario: " + Scenarios.names());
		}
		return new OptionParser(Scenarios.named(arguments[0])).read(arguments);
	}

	private SimulateOptions read(String[] arguments) {
		for (int i = 1; i < arguments.length; i += 2) {
			String option = arguments[i];
			if (!OPTIONS.contains(option)) {
				throw new IllegalArgumentException(
						"option '" + option + "' is unknown; choose one of " + String.join(", ", OPTIONS));
			}
			if (i + 1 == arguments.length) {
				throw new IllegalArgumentException("option " + option + " needs a value");
			}
			if (SPECIAL.contains(option) && !this.values.containsKey(option)) {
				throw new IllegalArgumentException("option " + option + " has no effect in " + this.scenario.name()
						+ ", only in " + Scenarios.namesWith(option));
			}
			switch (option) {
				case "--set" -> this.settings.add(assignment(arguments[i + 1]));
				case "--config" -> this.fileSettings.addAll(SettingsFile.read(arguments[i + 1]));
				default -> this.values.put(option, arguments[i + 1]);
			}
		}
		return options(arguments);
	}

	private SimulateOptions options(String[] arguments) {
		int nodes = number("--nodes", 1, NODES_MAX);
		int zones = number("--zones", 1, 64);
		if (zones > nodes) {
			throw new IllegalArgumentException(
					"option --zones is " + zones + ": it must not exceed --nodes, which is " + nodes);
		}
		boolean encryptsDatagrams = this.values.containsKey("--encrypt") && isSecond("--encrypt", "size", "real");
		if (encryptsDatagrams && nodes > NetworkEncryption.NODES_MAX) {
			throw new IllegalArgumentException("option --encrypt is 'real': --nodes must not exceed "
					+ NetworkEncryption.NODES_MAX + ", but is " + nodes + "; use --encrypt size for more");
		}
		Duration latency = duration("--latency", 1);
		Duration between = this.values.containsKey("--zone-latency") ? duration("--zone-latency", 1)
				: latency.multipliedBy(4);
		Duration announced = this.values.containsKey("--announced") ? duration("--announced", 0) : Duration.ZERO;
		List<String> assignments = new ArrayList<>();
		GossipConfig config = config(assignments);
		return new SimulateOptions(this.scenario.name(), nodes, zones, number("--seeds", 1, 1000),
				wholeNumber("--seed", Long.MIN_VALUE, Long.MAX_VALUE), number("--runs", 1, RUNS_MAX),
				number("--jobs", 1, 256), duration("--duration", 1), share("--loss"), latency, between,
				isSecond("--start", "cold", "warm"), blocks(nodes), announced, config, List.copyOf(assignments),
				encryptsDatagrams, isSecond("--format", "text", "json"), picture(), command(arguments));
	}

	private @Nullable Path picture() {
		if (!this.values.containsKey("--picture")) {
			return null;
		}
		Path file = Path.of(value("--picture"));
		Path folder = file.toAbsolutePath().getParent();
		if (folder == null || !Files.isDirectory(folder)) {
			throw new IllegalArgumentException("option --picture is '" + file + "': there is no such folder");
		}
		if (number("--runs", 1, RUNS_MAX) > 1) {
			throw new IllegalArgumentException("option --picture needs a single run, but --runs is " + value("--runs"));
		}
		return file;
	}

	private @Nullable Blocks blocks(int nodes) {
		if (!this.values.containsKey("--anomalies")) {
			return null;
		}
		int members = number("--anomalies", 1, NODES_MAX);
		if (members >= nodes) {
			throw new IllegalArgumentException(
					"option --anomalies is " + members + ": it must be less than --nodes, which is " + nodes);
		}
		return new Blocks(members, duration("--blocked", 1), duration("--interval", 1));
	}

	private static Map.Entry<String, String> assignment(String text) {
		int equals = text.indexOf('=');
		if (equals < 1) {
			throw new IllegalArgumentException("option --set is '" + text + "': it must be name=value");
		}
		return Map.entry(text.substring(0, equals).trim(), text.substring(equals + 1).trim());
	}

	private String value(String option) {
		return this.values.getOrDefault(option, "");
	}

	/** Returns whether an option has the second of its two possible values. */
	private boolean isSecond(String option, String first, String second) {
		String value = value(option);
		if (!first.equals(value) && !second.equals(value)) {
			throw new IllegalArgumentException(
					"option " + option + " is '" + value + "': it must be " + first + " or " + second);
		}
		return second.equals(value);
	}

	private int number(String option, int min, int max) {
		return (int) wholeNumber(option, min, max);
	}

	private long wholeNumber(String option, long min, long max) {
		try {
			long number = Long.parseLong(value(option));
			if (number >= min && number <= max) {
				return number;
			}
		}
		catch (NumberFormatException ex) {
			// The exception below reports this, like a number out of range.
		}
		throw new IllegalArgumentException("option " + option + " is '" + value(option) + "': it must be a whole number"
				+ ((max == Long.MAX_VALUE) ? "" : " from " + min + " to " + max));
	}

	private double share(String option) {
		try {
			double share = Double.parseDouble(value(option));
			if (share >= 0 && share < 1) {
				return share;
			}
		}
		catch (NumberFormatException ex) {
			// The exception below reports this, like a share out of range.
		}
		throw new IllegalArgumentException(
				"option " + option + " is '" + value(option) + "': it must be 0 or more and less than 1");
	}

	private Duration duration(String option, long minNanos) {
		try {
			Duration duration = Durations.parse(value(option));
			if (duration.toNanos() >= minNanos && duration.compareTo(Duration.ofDays(365)) <= 0) {
				return duration;
			}
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalArgumentException("option " + option + " is " + ex.getMessage(), ex);
		}
		throw new IllegalArgumentException("option " + option + " is '" + value(option) + "': it must be "
				+ ((minNanos > 0) ? "more than zero" : "zero or more") + " and at most 365d");
	}

	private GossipConfig config(List<String> assignments) {
		List<Map.Entry<String, String>> all = new ArrayList<>(this.fileSettings);
		all.addAll(this.settings);
		GossipConfig.Builder builder = GossipConfig.builder();
		for (Map.Entry<String, String> setting : all) {
			SettingsParser.apply(builder, setting.getKey(), setting.getValue());
			String name = SettingsParser.plainName(setting.getKey());
			assignments.removeIf((earlier) -> earlier.startsWith(name + "="));
			assignments.add(name + "=" + setting.getValue());
		}
		int metadataBytes = number("--metadata", 0, WireLimits.METADATA_BYTES_MAX);
		if (metadataBytes > 0) {
			builder.set(Settings.METADATA, new TreeMap<>(Map.of("m", "x".repeat(metadataBytes))));
		}
		if (this.values.containsKey("--encrypt")) {
			builder.set(Settings.KEY, NetworkEncryption.KEY);
		}
		try {
			return builder.build();
		}
		catch (InvalidSettingException ex) {
			throw new IllegalArgumentException(ex.getMessage(), ex);
		}
	}

	private static String command(String[] arguments) {
		List<String> words = new ArrayList<>(
				List.of("java", "-cp", "gossip-core/target/classes", "io.gossip.simulator.cli.Simulate", arguments[0]));
		for (int i = 1; i < arguments.length; i += 2) {
			if (!List.of("--seed", "--runs", "--jobs", "--picture").contains(arguments[i])) {
				String value = arguments[i + 1];
				words.add(arguments[i]);
				words.add((value.indexOf(' ') < 0) ? value : "'" + value + "'");
			}
		}
		return String.join(" ", words);
	}

}
