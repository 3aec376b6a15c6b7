package io.gossip.simulator.cli.report;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class PlotTests {

	@Test
	void steadyGrowthIsPlottedAsADiagonal() {
		Incident start = new Incident(600);
		for (int i = 0; i < 600; i++) {
			start.knows(i, (i + 1) * Duration.ofMillis(100).toNanos());
		}
		List<String> lines = Plot.of(new Curve(Change.JOIN, List.of(start))).lines().toList();
		assertThat(lines.get(0))
			.isEqualTo("  share of nodes that see the whole cluster, over the time since the first one started");
		assertThat(lines.get(1)).isEqualTo("   100 % |" + " ".repeat(54) + "..:::#");
		assertThat(lines.get(10)).startsWith("    10 % |").endsWith("#".repeat(54));
		assertThat(lines.get(11)).isEqualTo("       0 +--------------+--------------+--------------+--------------+");
		assertThat(lines.get(12).trim().split(" +")).containsExactly("0", "15", "s", "30", "s", "45", "s", "60", "s");
	}

	@Test
	void aFarOutlierIsPrintedInsteadOfPlotted() {
		Incident start = new Incident(1000);
		for (int i = 0; i < 999; i++) {
			start.knows(i, Duration.ofMillis(1).toNanos());
		}
		start.knows(999, Duration.ofSeconds(9).toNanos());
		assertThat(Plot.of(new Curve(Change.JOIN, List.of(start)))).contains("1.6 ms").endsWith("the last one: 9 s\n");
	}

	@Test
	void aLateDetectionDoesNotLookLikeASlowSpread() {
		Curve crashes = new Curve(Change.CRASH, List.of(crash(1), crash(4), crash(2)));
		assertThat(crashes.answer()).isEqualTo("All know of a crash after 2 s; the slowest of 3 took 4 s");
		List<String> lines = Plot.of(crashes).lines().toList();
		assertThat(lines.get(0))
			.isEqualTo("  share of 3 cases in which all know of a crash, over the time since it happened");
		assertThat(lines.get(8)).isEqualTo("    30 % |" + " ".repeat(14) + "#".repeat(46));
	}

	/** Returns a crash of which all nodes learn at the same time. */
	private static Incident crash(int seconds) {
		Incident crash = new Incident(9);
		for (int i = 0; i < 9; i++) {
			crash.knows(i, seconds * 1_000_000_000L);
		}
		return crash;
	}

	@Test
	void timesHaveThreeDigitsAndAUnit() {
		assertThat(List.of(Units.time(0), Units.time(12_345), Units.time(1_234_567), Units.time(98_765_432.0),
				Units.time(12_345_678_901.0), Units.time(1e12)))
			.containsExactly("0", "12.3 us", "1.23 ms", "98.8 ms", "12.3 s", "1000 s");
	}

}
