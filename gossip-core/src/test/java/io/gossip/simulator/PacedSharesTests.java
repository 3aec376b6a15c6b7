package io.gossip.simulator;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import io.gossip.NodePhase;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.internal.counters.Counter;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.simulator.internal.world.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Members restart among a thousand in three zones, and get the table in shares. */
@Tag("slow")
class PacedSharesTests {

	private static final int NODES = 1000;

	private static final int SEED_NODES = 3;

	private SimulatedCluster world;

	private void start(int metadataBytes, int kilobytesPerSecond) {
		this.world = SimulatedCluster.builder()
			.nodes(NODES)
			.seedNodes(SEED_NODES)
			.zones(3)
			.recordsEvents(false)
			.betweenZones(LinkSettings.ofLatency(Duration.ofMillis(40)))
			.config(GossipConfig.builder()
				.metadata("k", "v".repeat(metadataBytes))
				.set(AdvancedSettings.MAX_SNAPSHOT_TRAFFIC, kilobytesPerSecond * 1024)
				.build())
			.build();
		this.world.startConverged();
		this.world.run(Duration.ofSeconds(3));
	}

	/** Restarts the last members 100 ms apart, and returns how long they take to join. */
	private Duration rejoinAtTheFirstAttempt(int count) {
		Duration start = this.world.now();
		List<Node> joiners = this.world.nodes().subList(NODES - count, NODES);
		for (Node joiner : joiners) {
			joiner.restartElsewhere();
			this.world.run(Duration.ofMillis(100));
		}
		assertThat(this.world.runUntil((all) -> joiners.stream().allMatch((each) -> each.phase() == NodePhase.JOINED),
				Duration.ofSeconds(10)))
			.isTrue();
		assertThat(joiners).allMatch((each) -> each.counters().get(Counter.JOIN_ATTEMPTS) == 0);
		return this.world.now().minus(start);
	}

	@Test
	void fewBystandersExceedTheGoalForTrafficWhileUpdatesSpread() {
		start(300, 512);
		this.world.nodes().subList(100, 140).forEach((node) -> node.replaceMetadata(Map.of("k", "w".repeat(300))));
		Duration joined = rejoinAtTheFirstAttempt(10);
		this.world.run(Duration.ofSeconds(2));
		int[] peaks = IntStream.range(SEED_NODES, NODES - 10).map(this.world.statistics().bursts()::max).toArray();
		long above = Arrays.stream(peaks).filter((bytes) -> bytes > 50_000).count();
		System.out.println("At most " + Arrays.stream(peaks).max().orElseThrow() + " B in a second, " + above
				+ " bystanders above 50,000 B, all joined after " + joined.toMillis() + " ms");
		assertThat(above).isLessThan(NODES / 100);
	}

	@ParameterizedTest
	@CsvSource({ "4000, 512, 3", "300, 64, 10" })
	void neitherALargeTableNorTheLowestLimitFailsAnAttempt(int metadataBytes, int kilobytesPerSecond, int joiners) {
		start(metadataBytes, kilobytesPerSecond);
		rejoinAtTheFirstAttempt(joiners);
	}

}
