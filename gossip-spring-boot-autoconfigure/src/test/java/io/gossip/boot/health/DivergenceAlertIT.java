package io.gossip.boot.health;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.gossip.testing.ChildProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

import static io.gossip.boot.health.WatchedCluster.DIVERGENCE;
import static io.gossip.boot.health.WatchedCluster.UPDATES;
import static org.assertj.core.api.Assertions.assertThat;

/** Gives the meters of simulated clusters to Prometheus, which evaluates our alerts. */
class DivergenceAlertIT {

	private static final Path RULES = Path.of("../sample-app/monitoring/prometheus-rules.yml");

	@TempDir
	Path folder;

	private final LoggingSystem logging = LoggingSystem.get(getClass().getClassLoader());

	/** The joins of a thousand members would bury the figures. */
	@BeforeEach
	void logOnlyWarnings() {
		this.logging.setLogLevel("io.gossip", LogLevel.WARN);
	}

	@AfterEach
	void resetTheLogLevel() {
		this.logging.setLogLevel("io.gossip", null);
	}

	@Tag("system")
	@ParameterizedTest
	@CsvSource({ "3, 44900", "12, 44900", "12, 9900" })
	void theAlertFiresWithoutABreakAndOnlyForTheDivergedNode(int size, int changeMillis) throws IOException {
		WatchedCluster cluster = WatchedCluster.withFullTable(size);
		cluster.keepChanging(Duration.ofMillis(changeMillis), 0);
		cluster.run(22 * 60);
		assertMinutesFiring(cluster, "[{ labels: '{instance=\"" + WatchedCluster.FULL + "\"}', value: 17 }]");
	}

	@Tag("system")
	@ParameterizedTest
	@CsvSource({ "2, 0", "3, 0.2", "12, 0", "12, 0.2" })
	void theAlertAndHealthStayQuietThroughDeploymentsKillsAndPacketLoss(int size, double loss) throws IOException {
		WatchedCluster cluster = WatchedCluster.healthy(size);
		cluster.losePackets(loss);
		for (int restarts = 0; restarts < 36; restarts += size) {
			cluster.restartAll();
		}
		assertQuiet(cluster);
	}

	@Tag("system")
	@Test
	void theAlertAndHealthStayQuietWhileLargeUpdatesArriveSlowly() throws IOException {
		WatchedCluster cluster = WatchedCluster.healthy(30);
		cluster.keepChanging(Duration.ofMillis(500), 3500);
		cluster.run(12 * 60);
		assertQuiet(cluster);
	}

	@Tag("scale")
	@ParameterizedTest
	@CsvSource({ "150, 10, 500, 20", "150, 30, 500, 20", "1000, 10, 0, 6" })
	void theAlertAndHealthStayQuietInABusyCluster(int size, int changesPerSecond, int bytes, int minutes)
			throws IOException {
		WatchedCluster cluster = WatchedCluster.healthy(size);
		cluster.keepChanging(Duration.ofSeconds(1).dividedBy(changesPerSecond), bytes);
		cluster.run(60 * minutes);
		System.out.printf(Locale.ROOT, "%d members, %d changes a second: mean divergence %.3f, %d diverged%n", size,
				changesPerSecond, cluster.mean(DIVERGENCE), cluster.diverged().size());
		assertQuiet(cluster);
	}

	private static String series(String name, List<List<Double>> scrapes) {
		return IntStream.range(0, scrapes.size())
			.mapToObj((node) -> "{ series: '%s{instance=\"%s\"}', values: '%s' }".formatted(name, node,
					scrapes.get(node).stream().map(String::valueOf).collect(Collectors.joining(" "))))
			.collect(Collectors.joining(", "));
	}

	private void assertQuiet(WatchedCluster cluster) throws IOException {
		assertThat(cluster.diverged()).isEmpty();
		assertMinutesFiring(cluster, "[]");
	}

	private void assertMinutesFiring(WatchedCluster cluster, String samples) throws IOException {
		List<List<Double>> scrapes = cluster.scrapes(DIVERGENCE);
		String series = series("gossip_view_divergence", scrapes) + ", "
				+ series("gossip_convergence_seconds_count", cluster.scrapes(UPDATES));
		int interval = WatchedCluster.SCRAPE_SECONDS;
		Files.copy(RULES, this.folder.resolve("rules.yml"));
		Path test = Files.writeString(this.folder.resolve("test.yml"), """
				rule_files: [rules.yml]
				evaluation_interval: %1$ss
				tests:
				  - interval: %1$ss
				    input_series: [%2$s]
				    promql_expr_test:
				      - expr: >-
				          %1$s / 60 * sum by (instance)
				            (count_over_time(ALERTS{alertname="GossipNodeDiverged", alertstate="firing"}[1h]))
				        eval_time: %3$ss
				        exp_samples: %4$s
				""".formatted(interval, series, interval * (scrapes.get(0).size() - 1), samples));
		ChildProcess.command("promtool", "test", "rules", test.toString()).run();
	}

}
