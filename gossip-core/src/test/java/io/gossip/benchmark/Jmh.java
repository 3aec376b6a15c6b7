package io.gossip.benchmark;

import java.util.regex.Pattern;

import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;

/**
 * Runs JMH from a test. The profile {@code benchmark} generates the code that it needs.
 */
final class Jmh {

	private static final int ITERATIONS = Integer.getInteger("benchmark.repetitions", 5);

	private Jmh() {
	}

	/** Runs the benchmark methods of a class, each in a new JVM. */
	static void run(Class<?> benchmark) throws RunnerException {
		new Runner(new OptionsBuilder().include(Pattern.quote(benchmark.getName() + "."))
			.warmupIterations(ITERATIONS)
			.warmupTime(TimeValue.seconds(1))
			.measurementIterations(ITERATIONS)
			.measurementTime(TimeValue.seconds(1))
			.forks(1)
			.jvmArgs("-Xms1g", "-Xmx1g")
			.addProfiler(GCProfiler.class)
			.shouldFailOnError(true)
			.build()).run();
	}

}
