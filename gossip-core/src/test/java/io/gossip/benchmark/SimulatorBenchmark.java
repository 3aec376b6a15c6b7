package io.gossip.benchmark;

import java.lang.management.ManagementFactory;
import java.time.Duration;

import com.sun.management.ThreadMXBean;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Node;
import io.gossip.testing.Heap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Measures the simulator and the engine: the time per event of a cluster at rest, and the
 * memory per node and member.
 */
@Tag("benchmark")
class SimulatorBenchmark {

	private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

	/** Returns a converged cluster that has run for a while. */
	static SimulatedCluster atRest(int nodes, Duration warmUp) {
		SimulatedCluster world = SimulatedCluster.builder().nodes(nodes).recordsEvents(false).build();
		world.startConverged();
		world.run(warmUp);
		return world;
	}

	/** Prints the processor time per event. */
	@ParameterizedTest
	@CsvSource({ "100, PT20M", "1000, PT2M" })
	void timePerEvent(int nodes, Duration duration) {
		printTime(atRest(nodes, Duration.ofSeconds(30)), duration);
	}

	/**
	 * Prints the same for {@code benchmark.runtimes} nodes that have their whole runtime.
	 */
	@Test
	void timePerEventWithRuntimes() {
		SimulatedCluster world = SimulatedCluster.builder()
			.nodes(Integer.getInteger("benchmark.runtimes", 1000))
			.recordsEvents(false)
			.build();
		world.nodes().forEach(Node::cluster);
		world.startConverged();
		world.run(Duration.ofSeconds(30));
		System.out.println("With the whole runtime:");
		printTime(world, Duration.ofMinutes(2));
	}

	private static void printTime(SimulatedCluster world, Duration duration) {
		int nodes = world.nodes().size();
		long events = world.eventsDone();
		long startNanos = THREADS.getCurrentThreadCpuTime();
		world.run(duration);
		long cpuNanos = THREADS.getCurrentThreadCpuTime() - startNanos;
		events = world.eventsDone() - events;
		System.out.printf(
				"%,7d nodes at rest: %,6d ns per event, %,10d events, %.1f virtual seconds per second of CPU%n", nodes,
				cpuNanos / events, events, (double) duration.toNanos() / cpuNanos);
	}

	/**
	 * Prints the memory for what one node knows of one member. It includes everything
	 * that the simulation holds.
	 */
	@ParameterizedTest
	@ValueSource(ints = { 2000, 4000 })
	void memoryPerNodeAndMember(int nodes) {
		long before = Heap.liveBytes();
		SimulatedCluster world = atRest(nodes, Duration.ofSeconds(5));
		double bytes = Heap.liveBytes() - before;
		System.out.printf("%,7d nodes that know all: %,6.0f MB, %.1f B for each node and member%n",
				world.nodes().size(), bytes / (1 << 20), bytes / nodes / nodes);
	}

}
