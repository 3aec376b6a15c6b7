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

	/** Twelve is the largest cluster in which a node sends keepalives to all members. */
	@ParameterizedTest
	@Sweep(sample = "3, 140, 185, 130", rest = { "12, 175, 260, 165", "13, 140, 185, 130", "64, 140, 185, 130" })
	void anIdleNodeWithATopicDoesLittleMoreThanOneProbeASecond(int nodes, long maxPackets, long maxBytes,
			long maxTasks) {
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

		assertThat(packets / nodeMinutes).as("packets per minute").isBetween(120L, maxPackets);
		assertThat(bytes / nodeMinutes / 60).as("bytes per second").isLessThanOrEqualTo(maxBytes);
		assertThat((tasksRun(world) - tasksBefore) / nodeMinutes).as("timers and tasks per minute")
			.isBetween(60L, maxTasks);
	}

	private static long tasksRun(SimulatedCluster world) {
		return world.nodes().stream().mapToLong(Node::tasksRun).sum();
	}

}
