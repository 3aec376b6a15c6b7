package io.gossip.simulator;

import java.time.Duration;
import java.util.stream.IntStream;

import io.gossip.Codec;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Node;
import io.gossip.testing.Sweep;
import org.junit.jupiter.params.ParameterizedTest;

import static org.assertj.core.api.Assertions.assertThat;

/** Counts what a node with its whole runtime does while nothing happens. */
class IdleCostTests {

	private static final int MINUTES = 4;

	@ParameterizedTest
	@Sweep(sample = "3", rest = { "12", "64" })
	void anIdleNodeWithATopicDoesLittleMoreThanOneProbeASecond(int nodes) {
		SimulatedCluster world = SimulatedCluster.builder().nodes(nodes).build();
		world.nodes().forEach((node) -> node.cluster().topic("news", Codec.string()).subscribe((message) -> {
		}));
		world.startAll();
		world.run(Duration.ofSeconds(15));
		world.statistics().reset();
		long tasksBefore = tasksRun(world);

		world.run(Duration.ofMinutes(MINUTES));

		long nodeMinutes = (long) nodes * MINUTES;
		long packets = IntStream.range(0, nodes).mapToLong(world.statistics()::messagesSent).sum();
		long bytes = IntStream.range(0, nodes).mapToLong(world.statistics()::bytesSent).sum();

		assertThat(packets / nodeMinutes).as("packets per minute").isBetween(120L, 140L);
		assertThat(bytes / nodeMinutes / 60).as("bytes per second").isLessThanOrEqualTo(185);
		assertThat((tasksRun(world) - tasksBefore) / nodeMinutes).as("timers and tasks per minute")
			.isBetween(60L, 130L);
	}

	private static long tasksRun(SimulatedCluster world) {
		return world.nodes().stream().mapToLong(Node::tasksRun).sum();
	}

}
