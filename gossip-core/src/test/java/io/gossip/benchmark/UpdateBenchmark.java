package io.gossip.benchmark;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.gossip.simulator.internal.SimulatedCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.runner.RunnerException;

/**
 * Measures an update of metadata at one of a hundred nodes until all know it, as the cost
 * per node: receive it several times, apply it once, forward it. This includes one second
 * of probes, which carry the update, and the work of the simulated network.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Tag("benchmark")
public class UpdateBenchmark {

	private static final int NODES = 100;

	private SimulatedCluster world;

	private int updates;

	@Test
	void measure() throws RunnerException {
		Jmh.run(UpdateBenchmark.class);
	}

	/** Creates the cluster, and runs it until all arrays have grown to their size. */
	@Setup
	public void start() {
		this.world = SimulatorBenchmark.atRest(NODES, Duration.ofSeconds(100));
	}

	/** Runs one update. */
	@Benchmark
	@OperationsPerInvocation(NODES)
	public void updateForEachNode() {
		this.updates++;
		this.world.node(this.updates % NODES).replaceMetadata(Map.of("version", Integer.toString(this.updates)));
		this.world.run(Duration.ofSeconds(1));
		if (!this.world.isConverged()) {
			throw new IllegalStateException("update " + this.updates + " is not known to all after a second");
		}
	}

}
