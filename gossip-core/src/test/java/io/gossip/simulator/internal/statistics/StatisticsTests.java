package io.gossip.simulator.internal.statistics;

import java.time.Duration;

import io.gossip.simulator.Worlds;
import io.gossip.simulator.cli.report.Report;
import io.gossip.simulator.internal.SimulatedCluster;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class StatisticsTests {

	@Test
	void aResetForgetsEarlierSuspicionsFailuresAndAgesOfUpdates() {
		SimulatedCluster world = Worlds.up(5);
		Statistics statistics = world.statistics();
		world.node(4).vanish();
		world.run(Duration.ofMinutes(1));
		assertThat(statistics.suspicions()).isPositive();
		assertThat(statistics.failures()).isPositive();
		assertThat(ages(statistics).figures()).isNotEmpty();
		statistics.reset();
		assertThat(statistics.suspicions()).isZero();
		assertThat(statistics.failures()).isZero();
		assertThat(ages(statistics).figures()).isEmpty();
	}

	private static Report ages(Statistics statistics) {
		Report report = new Report();
		report.millis("ages", statistics.updateAges());
		return report;
	}

}
