package io.gossip.benchmark;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.gossip.config.Settings;
import io.gossip.simulator.internal.SimulatedCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.runner.RunnerException;

/**
 * Measures one probe interval of one node in a simulated cluster at rest: a ping, its ack
 * and the timers. The figure includes the work of the simulated network.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Tag("benchmark")
public class ProbeBenchmark {

	private static final int PROBES = 1000;

	/**
	 * The number of engines, each with a table of all of them. With two engines, all data
	 * is in the caches of the processor. With a thousand, none is.
	 */
	@Param({ "2", "1000" })
	public int members;

	private SimulatedCluster world;

	@Test
	void measure() throws RunnerException {
		Jmh.run(ProbeBenchmark.class);
	}

	/** Creates the cluster, and runs it until all arrays have grown to their size. */
	@Setup
	public void start() {
		this.world = SimulatorBenchmark.atRest(this.members, Duration.ofSeconds(100));
	}

	/** Runs the probes. */
	@Benchmark
	@OperationsPerInvocation(PROBES)
	public void probeInterval() {
		this.world.run(this.world.config().get(Settings.PROBE_INTERVAL).multipliedBy(PROBES / this.members));
	}

}
