package io.gossip.simulator.cli;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.gossip.simulator.cli.Reports.figure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

/**
 * Runs the commands of {@code tuning.md}, and compares their figures with its tables. A
 * failure shows the row that the page should have. Check that the advice around it still
 * holds before you copy it there.
 */
@Tag("scale")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TuningFiguresTests {

	private static final Path PAGE = Path.of("../gossip-spring-boot-starter/docs/tuning.md");

	private static final String REGIONS = " --nodes 30 --zones 3 --zone-latency ";

	private final String page = contentOf(PAGE.toFile(), StandardCharsets.UTF_8);

	private final Map<String, String> reports = new HashMap<>();

	@Test
	void theFiguresOfTheDefaultsAreTrue() {
		String steady = "steady --nodes 12";
		assertRowWith(steady, bytes(run(steady)) + " bytes per member and second");
		String crash = "crash --nodes 12";
		assertRowWith(crash, "know of every crash within " + slowest(run(crash), "detectAllMillis"));
		for (String command : List.of("pause --nodes 12 --duration 10m", "loss --nodes 12 --loss 0.2 --duration 10m")) {
			assertRowWith(command, events(run(command)));
		}
	}

	@ParameterizedTest
	@CsvSource({ "1s, 2s", "1s, 1s", "500ms, 2s", "500ms, 1s", "250ms, 500ms" })
	void theFiguresOfFasterDetectionAreTrue(String interval, String pause) {
		String[] settings = { "failure-detection.probe-interval=" + interval,
				"failure-detection.tolerated-pause=" + pause };
		String pauses = "anomalies --nodes 12 --anomalies 1 --blocked 1500ms --interval 30s --duration 10m";
		assertRow(interval, pause, slowest(run("crash --nodes 12", settings), "detectAllMillis"),
				bytes(run("steady --nodes 12", settings)), events(run(pauses, settings)));
	}

	@ParameterizedTest
	@ValueSource(strings = { "2s", "10s" })
	void theFiguresOfLongPausesAreTrue(String pause) {
		String setting = "failure-detection.tolerated-pause=" + pause;
		String pauses = "anomalies --nodes 12 --anomalies 1 --blocked 8s --interval 15m --duration 1h";
		assertRow(pause, events(run(pauses, setting)), slowest(run("crash --nodes 12", setting), "detectAllMillis"));
	}

	@ParameterizedTest
	@CsvSource({ "100ms, 0.05, 5 %", "300ms, 0.2, 20 %" })
	void theFalseAlarmsOfThePresetsAreTrue(String latency, String loss, String percent) {
		String command = "loss" + REGIONS + latency + " --loss " + loss + " --duration 10m";
		assertRow("Ten minutes with " + latency + " latency and " + percent + " loss", events(run(command)),
				events(run(command, "preset=wan")));
	}

	@ParameterizedTest
	@CsvSource({ "crash, detectAllMillis, Slowest of 200 detections",
			"partition, unreachableMillis, All have noticed that a region is cut off" })
	void theDetectionTimesOfThePresetsAreTrue(String scenario, String name, String label) {
		String command = scenario + REGIONS + "100ms";
		assertRow(label, slowest(run(command), name), slowest(run(command, "preset=wan"), name));
	}

	@Test
	void noCrashIsKnownToAllWithinASecondWithTheWanPreset() {
		String report = run("crash" + REGIONS + "100ms", "preset=wan");
		String curves = report.substring(report.indexOf("crashCurvesMillis"));
		assertThat(Pattern.compile("([0-9.]+)]").matcher(curves).results().map((end) -> Double.valueOf(end.group(1))))
			.hasSize(200)
			.allMatch((millis) -> millis > 1000);
	}

	@Test
	void theIdleTrafficOfALargeClusterIsTrue() {
		String command = "steady --nodes 2000 --duration 30s";
		assertRowWith(command, bytes(run(command)) + " bytes per member and second");
	}

	@ParameterizedTest
	@ValueSource(ints = { 60, 1000 })
	void theTimesToFormALargeClusterAreTrue(int metadata) {
		String command = "join --nodes 1000 --metadata " + metadata + " --duration 1s";
		assertRowWith(command, "All know all after " + slowest(run(command), "joinMillis"));
	}

	@ParameterizedTest
	@CsvSource({ "3, 2", "3, 4", "5, 2" })
	void theFiguresOfTheFanoutAreTrue(String eager, String gossip) {
		String report = run("update --nodes 100", "advanced.dissemination.eager-fanout=" + eager,
				"advanced.dissemination.gossip-fanout=" + gossip);
		assertRow(eager, gossip, whole(report, "spreadMillis.p50") + " ms", whole(report, "copiesPerRumorPerNode"));
	}

	/** Runs a command that the page shows, with the settings of a row. */
	private String run(String command, String... settings) {
		assertThat(this.page).containsPattern(Pattern.quote("gossip-core/simulate " + command) + "[`\\r\\n]");
		StringBuilder line = new StringBuilder(command);
		for (String setting : settings) {
			line.append(" --set ").append(setting);
		}
		return this.reports.computeIfAbsent(line.toString(), Reports::simulate);
	}

	private void assertRowWith(String command, String result) {
		assertRow(result, "`gossip-core/simulate " + command + "`");
	}

	/** Asserts that a row of the page ends with the given cells. */
	private void assertRow(String... cells) {
		String row = "| " + String.join(" | ", cells) + " |";
		assertThat(this.page.lines().anyMatch((line) -> line.endsWith(row))).as("tuning.md has %s", row).isTrue();
	}

	private static String events(String report) {
		return whole(report, "suspicionEvents") + " `Suspected`, " + whole(report, "failureEvents") + " `Failed`";
	}

	private static String bytes(String report) {
		return whole(report, "bytesPerNodePerSecond.mean");
	}

	private static String slowest(String report, String name) {
		return String.format(Locale.ROOT, "%.1f s", figure(report, name + ".max") / 1000);
	}

	private static String whole(String report, String name) {
		return Long.toString(Math.round(figure(report, name)));
	}

}
