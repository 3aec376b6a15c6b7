package io.gossip.simulator.cli;

import java.io.PrintStream;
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
import io.gossip.simulator.cli.scenario.Scenario;
import io.gossip.simulator.cli.scenario.Scenarios;
import io.gossip.simulator.cli.scenario.SimulateOptions;
import io.gossip.simulator.internal.network.NetworkEncryption;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

import static io.gossip.simulator.cli.Converters.duration;
import static io.gossip.simulator.cli.Converters.either;
import static io.gossip.simulator.cli.Converters.number;

/**
 * Declares the options of the command line, and checks the rules that involve several of
 * them. Wrong arguments cause an {@link IllegalArgumentException} whose message is one
 * line for the user.
 */
public final class SimulateCommand {

	/** The script that starts the command line, relative to the root of a clone. */
	private static final String SCRIPT = "gossip-core/simulate";

	private static final int MAX_NODES = 100_000;

	private final CommandSpec spec = CommandSpec.create().name(SCRIPT);

	private final PositionalParamSpec scenario = PositionalParamSpec.builder()
		.index("0")
		.arity("0..1")
		.paramLabel("SCENARIO")
		.description("One of " + Scenarios.names() + ". Some scenarios have other defaults than those below.")
		.build();

	private final OptionSpec nodes = option("--nodes=N", number(1, MAX_NODES), "100", "The size of the cluster.");

	private final OptionSpec zones = option("--zones=N", number(1, 64), "1", "The number of zones.");

	private final OptionSpec seeds = option("--seed-nodes=N", number(1, 1000), "3",
			"The number of nodes through which the others join.");

	private final OptionSpec metadata = option("--metadata=BYTES", number(0, WireLimits.MAX_METADATA_BYTES), "0",
			"The size of each node's metadata.");

	private final OptionSpec seed = option("--seed=N", Converters::seed, "1",
			"The seed of the random number generator.");

	private final OptionSpec runs = option("--runs=N", number(1, 1_000_000), "1",
			"Runs that many random seeds, and lists those that fail.");

	private final OptionSpec jobs = option("--jobs=N", number(1, 256),
			Integer.toString(Math.min(256, Runtime.getRuntime().availableProcessors())),
			"The number of parallel runs.");

	private final OptionSpec duration = option("--duration=TIME", duration(1), "2m", "The virtual time to simulate.");

	private final OptionSpec loss = option("--loss=SHARE", Converters::share, "0",
			"The share of packets that are lost.");

	private final OptionSpec latency = option("--latency=TIME", duration(1), "500us", "The latency within a zone.");

	private final OptionSpec zoneLatency = option("--zone-latency=TIME", duration(1), null,
			"The latency between zones, by default four times --latency.");

	private final OptionSpec start = option("--start=cold|warm", either("cold", "warm"), "warm",
			"Whether the nodes have yet to join, or begin as a converged cluster.");

	private final OptionSpec set = option("--set=NAME=VALUE", Converters::assignment, null,
			"A setting, which overrides --config. May be repeated.");

	private final OptionSpec config = option("--config=FILE", String::valueOf, null,
			"A properties file with settings.");

	private final OptionSpec anomalies = option("--anomalies=N", number(1, MAX_NODES), null,
			"In flap and anomalies, the number of members that are blocked repeatedly.");

	private final OptionSpec blocked = option("--blocked=TIME", duration(1), null, "How long they are blocked.");

	private final OptionSpec interval = option("--interval=TIME", duration(1), null, "The time between two blocks.");

	private final OptionSpec announced = option("--announced=TIME", duration(0), "0s",
			"In pause, the length of the pauses that members announce.");

	private final OptionSpec encrypt = option("--encrypt=size|real", either("size", "real"), null,
			"Uses a shared key, and either only adds its overhead or really encrypts.");

	private final OptionSpec format = option("--format=text|json", either("text", "json"), "text",
			"The format of the report.");

	private final OptionSpec picture = option("--picture=FILE", Path::of, null,
			"Draws a single run into this SVG file.");

	private final ParseResult parsed;

	SimulateCommand(String... arguments) {
		this.spec.addPositional(this.scenario)
			.addOption(OptionSpec.builder("--help").usageHelp(true).description("Shows this help.").build())
			.defaultValueProvider(this::defaultOfScenario);
		this.spec.usageMessage()
			.customSynopsis(SCRIPT + " SCENARIO [OPTIONS]")
			.description("Runs the protocol on a simulated network in virtual time, and prints a report.")
			.showDefaultValues(true)
			.sortOptions(false);
		try {
			this.parsed = new CommandLine(this.spec).setOverwrittenOptionsAllowed(true)
				.setExpandAtFiles(false)
				.parseArgs(arguments);
		}
		catch (ParameterException ex) {
			throw new IllegalArgumentException(describe(ex), ex);
		}
	}

	/** Returns the options that the arguments of a command line stand for. */
	public static SimulateOptions parse(String... arguments) {
		return new SimulateCommand(arguments).options();
	}

	/**
	 * Declares an option.
	 * @param usage the name and the label of the value, such as {@code --nodes=N}
	 */
	private OptionSpec option(String usage, ITypeConverter<?> converter, @Nullable String defaultValue,
			String description) {
		int equals = usage.indexOf('=');
		OptionSpec option = OptionSpec.builder(usage.substring(0, equals))
			.paramLabel(usage.substring(equals + 1))
			.type(Object.class)
			.converters(converter)
			.defaultValue(defaultValue)
			.description(description)
			.build();
		this.spec.addOption(option);
		return option;
	}

	/**
	 * Picocli asks for defaults after it has read all arguments, including the scenario.
	 */
	private @Nullable String defaultOfScenario(ArgSpec argument) {
		return (argument instanceof OptionSpec option && this.scenario.getValue() != null)
				? Scenarios.named(this.scenario.getValue()).defaultOf(option.longestName()) : null;
	}

	/** Rewords an error of picocli, so that all messages have the same form. */
	private String describe(ParameterException error) {
		if (error instanceof UnmatchedArgumentException unmatched) {
			return "option '" + unmatched.getUnmatched().getFirst() + "' is unknown; choose one of "
					+ String.join(", ", this.spec.options().stream().map(OptionSpec::longestName).toList());
		}
		if (error instanceof MissingParameterException missing
				&& missing.getMissing().getFirst() instanceof OptionSpec option) {
			return "option " + option.longestName() + " needs a value";
		}
		if (error.getCause() instanceof TypeConversionException cause
				&& error.getArgSpec() instanceof OptionSpec option) {
			return "option " + option.longestName() + " is '" + error.getValue() + "': " + cause.getMessage();
		}
		return String.valueOf(error.getMessage());
	}

	boolean wantsHelp() {
		return this.parsed.isUsageHelpRequested();
	}

	void printHelp(PrintStream out) {
		this.spec.commandLine().usage(out);
	}

	SimulateOptions options() {
		String name = this.scenario.getValue();
		if (name == null) {
			throw new IllegalArgumentException("the first argument must be a scenario: " + Scenarios.names());
		}
		checkOptionsApplyTo(Scenarios.named(name));
		int nodeCount = this.nodes.getValue();
		int zoneCount = this.zones.getValue();
		if (zoneCount > nodeCount) {
			throw new IllegalArgumentException(
					"option --zones is " + zoneCount + ": it must not exceed --nodes, which is " + nodeCount);
		}
		boolean encryptsDatagrams = "real".equals(this.encrypt.getValue());
		if (encryptsDatagrams && nodeCount > NetworkEncryption.MAX_NODES) {
			throw new IllegalArgumentException("option --encrypt is 'real': --nodes must not exceed "
					+ NetworkEncryption.MAX_NODES + ", but is " + nodeCount + "; use --encrypt size for more");
		}
		Duration within = this.latency.getValue();
		Duration between = (this.zoneLatency.getValue() != null) ? this.zoneLatency.getValue() : within.multipliedBy(4);
		List<String> assignments = new ArrayList<>();
		GossipConfig common = config(assignments);
		return new SimulateOptions(name, nodeCount, zoneCount, this.seeds.getValue(), this.seed.getValue(),
				this.runs.getValue(), this.jobs.getValue(), this.duration.getValue(), this.loss.getValue(), within,
				between, "warm".equals(this.start.getValue()), blocks(nodeCount), this.announced.getValue(), common,
				List.copyOf(assignments), encryptsDatagrams, "json".equals(this.format.getValue()), picture(),
				commandWithoutSeed(name));
	}

	/** Some options exist only in the scenarios that have a default for them. */
	private void checkOptionsApplyTo(Scenario chosen) {
		for (OptionSpec option : List.of(this.anomalies, this.blocked, this.interval, this.announced)) {
			String name = option.longestName();
			if (this.parsed.hasMatchedOption(option) && chosen.defaultOf(name) == null) {
				throw new IllegalArgumentException("option " + name + " has no effect in " + chosen.name()
						+ ", only in " + Scenarios.namesWith(name));
			}
		}
	}

	private @Nullable Path picture() {
		Path file = this.picture.getValue();
		if (file == null) {
			return null;
		}
		Path folder = file.toAbsolutePath().getParent();
		if (folder == null || !Files.isDirectory(folder)) {
			throw new IllegalArgumentException("option --picture is '" + file + "': there is no such folder");
		}
		int runCount = this.runs.getValue();
		if (runCount > 1) {
			throw new IllegalArgumentException("option --picture needs a single run, but --runs is " + runCount);
		}
		return file;
	}

	private @Nullable Blocks blocks(int nodeCount) {
		Integer members = this.anomalies.getValue();
		if (members == null) {
			return null;
		}
		if (members >= nodeCount) {
			throw new IllegalArgumentException(
					"option --anomalies is " + members + ": it must be less than --nodes, which is " + nodeCount);
		}
		return new Blocks(members, this.blocked.getValue(), this.interval.getValue());
	}

	/**
	 * Returns the configuration of all nodes.
	 * @param assignments receives the settings that the user gave, for the report
	 */
	private GossipConfig config(List<String> assignments) {
		List<Map.Entry<String, String>> all = new ArrayList<>();
		this.config.originalStringValues().forEach((file) -> all.addAll(SettingsFile.read(file)));
		this.set.originalStringValues().forEach((text) -> all.add(Converters.assignment(text)));
		GossipConfig.Builder builder = GossipConfig.builder();
		for (Map.Entry<String, String> setting : all) {
			SettingsParser.apply(builder, setting.getKey(), setting.getValue());
			String name = SettingsParser.plainName(setting.getKey());
			assignments.removeIf((earlier) -> earlier.startsWith(name + "="));
			assignments.add(name + "=" + setting.getValue());
		}
		int metadataBytes = this.metadata.getValue();
		if (metadataBytes > 0) {
			builder.set(Settings.METADATA, new TreeMap<>(Map.of("m", "x".repeat(metadataBytes))));
		}
		if (this.encrypt.getValue() != null) {
			builder.set(Settings.KEY, NetworkEncryption.KEY);
		}
		try {
			return builder.build();
		}
		catch (InvalidSettingException ex) {
			throw new IllegalArgumentException(ex.getMessage(), ex);
		}
	}

	/** Returns the shell command that repeats a single run once a seed is added. */
	private String commandWithoutSeed(String name) {
		List<OptionSpec> omitted = List.of(this.seed, this.runs, this.jobs, this.picture);
		StringBuilder command = new StringBuilder(SCRIPT + " " + name);
		for (OptionSpec option : this.parsed.matchedOptionsSet()) {
			if (!omitted.contains(option)) {
				option.originalStringValues()
					.forEach((value) -> command.append(" " + option.longestName() + " " + quote(value)));
			}
		}
		return command.toString();
	}

	private static String quote(String value) {
		return value.matches("[\\w.,:=/@%+-]+") ? value : "'" + value.replace("'", "'\\''") + "'";
	}

}
