package io.gossip.simulator.cli;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.gossip.config.AdvancedSettings;
import io.gossip.config.Settings;
import io.gossip.simulator.cli.scenario.Scenarios;
import io.gossip.simulator.cli.scenario.SimulateOptions;
import io.gossip.testing.PinnedSeeds;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class SimulateTests {

	private final ByteArrayOutputStream out = new ByteArrayOutputStream();

	private final ByteArrayOutputStream err = new ByteArrayOutputStream();

	@ParameterizedTest
	@CsvSource(delimiter = '|', value = { "|the first argument must be a scenario: steady, ",
			"--nodes 5|the first argument must be", "dance|scenario 'dance' is unknown; choose one of steady, ",
			"steady --tempo 3|option '--tempo' is unknown", "steady --nodes|option --nodes needs a value",
			"steady --nodes 0|option --nodes is '0': it must be",
			"steady --nodes many|option --nodes is 'many': it must be a whole number from 1",
			"steady --zones 9 --nodes 3|option --zones is 9: it must not exceed --nodes, which is 3",
			"steady --seed x|option --seed is 'x': it must be a whole number",
			"steady --duration long|option --duration is 'long': it must be more than zero and at most 365d, such as",
			"steady --duration 0s|option --duration is '0s': it must be more than zero",
			"steady --loss 1|option --loss is '1': it must be 0 or more and less than 1",
			"steady --format xml|option --format is 'xml': it must be text or json",
			"steady --picture no/such.svg|such.svg': there is no such folder",
			"steady --picture a.svg --runs 2|option --picture needs a single run, but --runs is 2",
			"steady --encrypt no|option --encrypt is 'no': it must be size or real",
			"steady --nodes 101 --encrypt real|--nodes must not exceed 100, but is 101; use --encrypt size",
			"steady --start hot|option --start is 'hot': it must be cold or warm",
			"steady --jobs 0|option --jobs is '0': it must be a whole number from 1",
			"steady --anomalies 3|option --anomalies has no effect in steady, only in flap, anomalies",
			"anomalies --anomalies 0|option --anomalies is '0': it must be",
			"anomalies --nodes 8 --anomalies 8|option --anomalies is 8: it must be less than --nodes",
			"anomalies --blocked now|option --blocked is 'now': it must be more than zero and at most 365d, such as",
			"flap --interval 0s|option --interval is '0s': it must be more than zero",
			"steady --config no/such.properties|option --config is 'no/such.properties': there is no such file",
			"steady --set x|option --set is 'x': it must be name=value",
			"steady --set no.such=1|setting 'no.such' is unknown",
			"steady --set failure-detection.probe-interval=1ms|failure-detection.probe-interval" })
	void invalidArgumentsPrintOneLineAndExitWithStatusTwo(String arguments, String complaint) {
		assertThat(run((arguments != null) ? arguments : "")).isEqualTo(2);
		assertThat(errors()).startsWith("simulate: ").contains(complaint).hasLineCount(1);
		assertThat(this.out.size()).isZero();
	}

	@ParameterizedTest
	@ValueSource(strings = { "steady", "crash", "update", "join", "leave", "partition", "pause", "loss", "restart",
			"flap", "anomalies", "mission", "soak" })
	void everyScenarioRunsAndReportsAsJson(String scenario) {
		assertThat(run(scenario + " --nodes 6 --zones 2 --duration 40s --format json")).as(errors()).isZero();
		String json = output();
		assertThat(json).contains("\"scenario\": \"" + scenario + "\"")
			.contains("\"invariantViolations\": 0")
			.contains("\"viewHashesAtEnd\": 1");
		assertThat(json.strip()).matches(Pattern.compile("\\{\\s+(\"\\w+\": [^\\n]+,\\n\\s+)+\"\\w+\": [^\\n]+\\n}"));
	}

	@Test
	void everyScenarioIsListedOnce() {
		assertThat(Scenarios.names()).isEqualTo(
				"steady, crash, update, broadcast, join, leave, partition, pause, loss, restart, flap, anomalies, "
						+ "mission, soak");
	}

	@ParameterizedTest
	@Sweep(sample = "mission,healMillis",
			rest = { "crash,detectAllMillis", "update,spreadMillis", "join,joinMillis", "leave,leaveMillis",
					"partition,healMillis", "restart,joinMillis", "soak,healMillis", "mission,spreadMillis" })
	void eachScenarioReportsTheFiguresThatItMeasures(String scenario, String figure) {
		assertThat(run(scenario + " --nodes 8 --duration 60s --format json")).as(errors()).isZero();
		assertThat(output())
			.containsPattern("\"" + figure + "\": \\{ \"p50\": [0-9.]+, \"p99\": [0-9.]+, \"max\": [0-9.]+ }");
	}

	@Test
	void figuresThatAScenarioDoesNotMeasureAreAbsent() {
		assertThat(run("steady --nodes 3 --duration 10s --format json")).isZero();
		assertThat(output()).doesNotContain("detectAllMillis", "spreadMillis", "joinMillis", "leaveMillis",
				"healMillis", "copiesPerRumorPerNode");
	}

	@Test
	void everyReportHasTheLoadOfTheNodesAndTheFalsePositives() {
		assertThat(run("crash --nodes 8 --duration 20s --format json")).as(errors()).isZero();
		String parts = "\\{ \"mean\": [0-9.]+, \"p99\": [0-9.]+, \"max\": [0-9.]+, \"probe\": [0-9.]+, "
				+ "\"rumor\": [0-9.]+, \"bulk\": [0-9.]+ }";
		assertThat(output()).containsPattern("\"bytesPerNodePerSecond\": " + parts)
			.containsPattern("\"messagesPerNodePerSecond\": " + parts)
			.containsPattern("\"bytesInOneSecondMax\": [1-9][0-9]*,")
			.containsPattern("\"suspicionsOfHealthy\": [0-9]+,\\s+\"deathsOfHealthy\": [0-9]+,"
					+ "\\s+\"deathsOfHealthyByHealthy\": [0-9]+,")
			.containsPattern("\"copiesPerRumorPerNode\": [0-9.]+,")
			.containsPattern("\"divergenceSeconds\": [0-9.]+");
	}

	@ParameterizedTest
	@Sweep(sample = "crash", rest = { "update", "leave", "restart" })
	void evenAShortRunMeasuresAtLeastTwoHundredIncidents(String scenario) {
		assertThat(run(scenario + " --duration 10s --format json --nodes " + Sweep.Cases.size(8, 20))).as(errors())
			.isZero();
		Matcher measured = Pattern.compile("\"incidents\": ([0-9]+)").matcher(output());
		assertThat(measured.find()).isTrue();
		assertThat(Integer.parseInt(measured.group(1))).isGreaterThanOrEqualTo(200);
	}

	@Test
	void theTextReportHasUnitsAndTheCommand() {
		assertThat(run("steady --nodes 3 --duration 10s --set gossip.advanced.dissemination.gossip-interval=100ms"))
			.isZero();
		assertThat(output()).matches("(?s)Each node sends [0-9]+ B a second\\.\\s+steady: nothing happens: .*")
			.contains("3 nodes in 1 zone, seed 1, warm start", "latency 500 us, loss 0 %",
					"settings  advanced.dissemination.gossip-interval=100ms, else the defaults",
					"gossip-core/simulate steady --nodes 3 --duration 10s --set ")
			.containsPattern("  different views at the end +1\n")
			.containsPattern("  bytes sent a second, over the nodes +[0-9]+ B ");
	}

	@ParameterizedTest
	@Sweep(sample = "partition", rest = { "crash", "update", "join", "leave", "restart", "mission" })
	void theTextReportHasAPlot(String scenario) {
		assertThat(run(scenario + " --nodes 9 --zones 3 --duration 30s")).as(errors()).isZero();
		assertThat(output()).contains("  share of ", "   100 % |", "       0 +--------------+");
	}

	@Test
	void theReportBeginsWithTheAnswerAndJsonHasACurveForEachIncident() {
		assertThat(run("crash --nodes 6 --duration 20s --format json")).as(errors()).isZero();
		assertThat(output())
			.containsPattern("^\\{\\s+\"answer\": \"All know of a crash after [0-9.]+ m?s; the slowest of 200 took ");
		String curves = output().lines().filter((line) -> line.contains("crashCurvesMillis")).findFirst().orElseThrow();
		assertThat(curves.split("], \\[")).hasSize(200).allSatisfy((curve) -> assertThat(curve.split(",")).hasSize(21));
	}

	@Test
	void aPictureIsWrittenAndDoesNotChangeTheRun(@TempDir Path folder) throws IOException {
		String command = "partition --nodes 9 --zones 3 --duration 30s";
		Path file = folder.resolve("run.svg");
		assertThat(run(command)).as(errors()).isZero();
		String trace = output().lines().filter((line) -> line.startsWith("  trace ")).findFirst().orElseThrow();
		this.out.reset();
		assertThat(run(command + " --picture", file)).as(errors()).isZero();
		assertThat(output()).contains(trace);
		assertThat(file).content()
			.startsWith("<svg ")
			.contains(">All see the whole cluster again after ", "class=\"strip few\" d=\"M", ">zone 3<")
			.doesNotContain(folder.toString());
	}

	@Test
	void missionEndsWithWhatIsWantedAndMeasured() {
		assertThat(run("mission --nodes 9 --duration 40s")).as(errors()).isZero();
		assertThat(output()).startsWith("All 4 goals are reached.")
			.contains("most bytes that a seed node sent in a second")
			.containsPattern("  wanted +measured\n(  .+ reached\n){4}\\s*$");
	}

	@Tag("slow")
	@PinnedSeeds("A regression, in which a seed node sent its whole table")
	@Test
	void theSeedNodesOfThreeHundredReachTheGoalForTraffic() {
		assertThat(run("mission --nodes 300 --seed 1")).as(output()).isZero();
	}

	@Test
	void aMissedGoalExitsWithStatusOne() {
		String command = "mission --nodes 20 --duration 60s --set failure-detection.probe-interval=200ms"
				+ " --set failure-detection.tolerated-pause=200ms";
		assertThat(run(command)).isEqualTo(1);
		assertThat(output()).startsWith("1 of 4 goals is missed.")
			.containsPattern("no member fails because it pauses for 2 s +[1-9][0-9]* of [0-9]+ +MISSED\n");
		assertThat(Reports.figure(Reports.measure(command), "bytesInOneSecondMax")).isPositive();
		assertThat(run(command + " --runs 2")).isEqualTo(1);
		assertThat(errors()).contains("missed the goal 'no member fails because it pauses for 2 s', measured: ");
	}

	@Test
	void theCommandLineOverridesTheSettingsFile(@TempDir Path folder) throws IOException {
		Path file = Files.writeString(folder.resolve("mine.properties"),
				"gossip.advanced.dissemination.gossip-interval=300ms\nfailure-detection.probe-interval = 2s\n"
						+ "gossip.advanced.transport.max-frame-size=32KB\nleave.timeout=PT3S\n");
		SimulateOptions options = SimulateCommand.parse(
				new String[] { "steady", "--set", "failure-detection.probe-interval=3s", "--config", file.toString() });
		assertThat(options.config().get(AdvancedSettings.GOSSIP_INTERVAL)).isEqualTo(Duration.ofMillis(300));
		assertThat(options.config().get(Settings.PROBE_INTERVAL)).isEqualTo(Duration.ofSeconds(3));
		assertThat(options.config().get(AdvancedSettings.MAX_FRAME_SIZE)).isEqualTo(32 * 1024);
		assertThat(options.config().get(Settings.LEAVE_TIMEOUT)).isEqualTo(Duration.ofSeconds(3));
		assertThat(options.settings()).containsExactly("advanced.dissemination.gossip-interval=300ms",
				"advanced.transport.max-frame-size=32KB", "leave.timeout=PT3S", "failure-detection.probe-interval=3s");
	}

	@Test
	void anErrorInASettingsFileNamesTheFile(@TempDir Path folder) throws IOException {
		Path file = Files.writeString(folder.resolve("mine.properties"), "gossip.colour=blue\n");
		assertThat(run("steady --config", file)).isEqualTo(2);
		assertThat(errors()).startsWith("simulate: file " + file + ", setting 'colour' is unknown").hasLineCount(1);
		Files.writeString(file, "name=\\u00zz\n");
		assertThat(run("steady --config", file)).isEqualTo(2);
		assertThat(errors()).contains("simulate: file " + file + " is no properties file").hasLineCount(2);
	}

	@Test
	void aViolationExitsWithStatusOneAndPrintsTheCommandToReproduceIt() {
		String command = "steady --nodes 5 --loss 0.99 --start cold --seed 3";
		assertThat(run(command + " --format json")).isEqualTo(1);
		assertThat(output()).contains("\"invariantViolations\": 1");
		assertThat(errors()).startsWith("simulate: scenario steady, seed 3, at ")
			.contains("s: ", "\nreproduce: gossip-core/simulate "
					+ "steady --nodes 5 --loss 0.99 --start cold --format json --seed 3\n");
	}

	@Test
	void aRangeOfSeedsRunsInParallel() {
		assertThat(run("soak --nodes 4 --duration 10s --seed 5 --runs 3 --jobs 2")).isZero();
		assertThat(output()).isEqualToIgnoringNewLines("3 runs from seed 5 on, 0 failed");
	}

	@Test
	void theFailedSeedsOfARangeAreReportedInOrder() {
		assertThat(run("steady --nodes 5 --loss 0.99 --start cold --seed 3 --runs 3 --jobs 3")).isEqualTo(1);
		assertThat(output()).isEqualToIgnoringNewLines("3 runs from seed 3 on, 3 failed");
		assertThat(errors().lines().filter((line) -> line.startsWith("reproduce: ")))
			.extracting((line) -> line.substring(line.lastIndexOf(' ') + 1))
			.containsExactly("3", "4", "5");
	}

	@Test
	void theCommandToReproduceAFailureHasTheSeedAndNotTheRange() {
		String[] arguments = "soak --seed 5 --runs 3 --nodes 4".split(" ");
		assertThat(SimulateCommand.parse(arguments).withSeed(7).command())
			.isEqualTo("gossip-core/simulate soak --nodes 4 --seed 7");
	}

	@Test
	void theCommandToReproduceAFailureRepeatsOptionsAndQuotesValuesForTheShell(@TempDir Path folder)
			throws IOException {
		Path file = Files.createFile(folder.resolve("it's.properties"));
		assertThat(SimulateCommand
			.parse("soak", "--set=leave.timeout=3s", "--set", "failure-detection.probe-interval = 2s", "--config",
					file.toString(), "--seed", "-4")
			.command())
			.startsWith(
					"gossip-core/simulate soak --set leave.timeout=3s --set 'failure-detection.probe-interval = 2s'")
			.endsWith("it'\\''s.properties' --seed -4");
	}

	@Test
	void anOptionOverridesTheDefaultOfTheScenarioWhichOverridesTheCommonDefault() {
		assertThat(SimulateCommand.parse("steady").nodes()).isEqualTo(100);
		assertThat(SimulateCommand.parse("anomalies").nodes()).isEqualTo(128);
		assertThat(SimulateCommand.parse("anomalies", "--nodes", "7", "--nodes", "9").nodes()).isEqualTo(9);
	}

	@Test
	void theHelpListsTheScenariosAndTheOptions() {
		assertThat(run("--help")).isZero();
		assertThat(output()).startsWith("Usage: gossip-core/simulate SCENARIO").contains("steady, crash", "--nodes=N");
	}

	private int run(String line, Path... files) {
		String[] arguments = Stream
			.concat(line.isEmpty() ? Stream.empty() : Stream.of(line.split(" ")), Stream.of(files).map(Path::toString))
			.toArray(String[]::new);
		return Simulate.run(arguments, new PrintStream(this.out, true, StandardCharsets.UTF_8),
				new PrintStream(this.err, true, StandardCharsets.UTF_8));
	}

	private String output() {
		return this.out.toString(StandardCharsets.UTF_8).replace("\r\n", "\n");
	}

	private String errors() {
		return this.err.toString(StandardCharsets.UTF_8).replace("\r\n", "\n");
	}

}
