package io.gossip.boot.health;

import java.time.Duration;

import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

import static io.gossip.boot.health.WatchedCluster.DIVERGENCE;
import static io.gossip.boot.health.WatchedCluster.FULL;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests which nodes health calls diverged. */
class DivergedHealthTests {

	@ParameterizedTest
	@Sweep(sample = "4, 9900, 0",
			rest = { "3, 9900, 0", "12, 4900, 0", "12, 44900, 0", "12, 9900, 0.05", "4, 9900, 0.2", "12, 9900, 0.2" })
	void aNodeStaysDivergedWhileTheClusterChangesAndRecoversSoonAfterItsRepair(int size, int changeMillis,
			double loss) {
		WatchedCluster cluster = WatchedCluster.withFullTable(size);
		cluster.keepChanging(Duration.ofMillis(changeMillis), 0);
		cluster.run(50);
		assertThat(cluster.diverged()).as("in the first minute after the last join").isEmpty();
		cluster.run(10);
		cluster.forgetVerdicts();
		cluster.losePackets(loss);
		cluster.run(600);
		assertThat(cluster.verdicts(FULL)).containsExactly(true);
		assertThat(cluster.diverged()).containsExactly(FULL);
		cluster.node(size - 1).leave();
		cluster.run(20);
		cluster.forgetVerdicts();
		cluster.run(60);
		assertThat(cluster.verdicts(FULL)).containsExactly(false);
	}

	@Test
	void aNodeThatHasLeftDoesNotKeepItsLastFigures() {
		WatchedCluster cluster = WatchedCluster.withFullTable(4);
		cluster.run(61);
		assertThat(cluster.diverged()).containsExactly(FULL);
		cluster.node(FULL).gossipNode().leave();
		cluster.forgetVerdicts();
		cluster.run(60);
		assertThat(cluster.verdicts(FULL)).containsExactly(false);
		assertThat(cluster.scrapes(DIVERGENCE).get(FULL)).endsWith(0.0);
		assertThat(cluster.node(FULL).gossipNode().diagnostics().status().oldestRumorAge()).isZero();
	}

	@Test
	void aNodeStaysDivergedThroughABurstOfChanges() {
		WatchedCluster cluster = WatchedCluster.withFullTable(4);
		cluster.run(60);
		cluster.forgetVerdicts();
		cluster.keepChanging(Duration.ofMillis(200), 0);
		cluster.run(25);
		assertThat(cluster.verdicts(FULL)).containsExactly(true);
	}

	@ParameterizedTest
	@Sweep(sample = "12, 100, 3500", rest = { "12, 33, 500", "30, 500, 3500" })
	void aBacklogOfUpdatesMakesNobodyDivergedEvenIfANodeKeepsPausing(int size, int changeMillis, int bytes) {
		WatchedCluster cluster = WatchedCluster.healthy(size);
		cluster.keepChanging(Duration.ofMillis(changeMillis), bytes);
		for (int i = 0; i < 10; i++) {
			cluster.run(25);
			cluster.node(1).pause(Duration.ofSeconds(4));
		}
		assertThat(cluster.mean(DIVERGENCE)).as("the sign of a backlog").isGreaterThan(0.05);
		assertThat(cluster.diverged()).isEmpty();
	}

}
