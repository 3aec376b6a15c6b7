package io.gossip.boot.starter;

import java.io.File;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.gossip.testing.ChildProcess;
import io.gossip.testing.TestKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Measures how much time and memory the starter adds to an empty application. Processes
 * run with and without the starter in turn, from the start of the JVM to its end. The
 * median of the differences counts.
 */
@Tag("benchmark")
@EnabledOnOs(OS.LINUX)
class StartupCostBenchmark {

	private static final int PAIRS = Integer.getInteger("benchmark.pairs", 15);

	private static final Pattern RESIDENT = Pattern.compile(EmptyApplication.MARK + "(\\d+)");

	/** The class path entries that only the starter adds. */
	private static final Pattern OURS = Pattern.compile("gossip-core|gossip-spring-boot-autoconfigure|[/\\\\]netty-");

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void whatTheStarterAddsToAnEmptyApplication(boolean hasKey) {
		List<String> key = hasKey ? List.of("--gossip.security.key=" + TestKeys.KEY) : List.of();
		print(hasKey ? "With a key:%n" : "Without a key:%n");
		String with = ChildProcess.classPath();
		String without = Arrays.stream(with.split(File.pathSeparator))
			.filter((entry) -> !OURS.matcher(entry).find())
			.collect(Collectors.joining(File.pathSeparator));
		run(without, key);
		run(with, key);
		List<Double> millis = new ArrayList<>();
		List<Double> percents = new ArrayList<>();
		List<Double> megabytes = new ArrayList<>();
		for (int i = 0; i < PAIRS; i++) {
			Cost bare = run(without, key);
			Cost full = run(with, key);
			assertThat(bare.output).contains("without a node");
			assertThat(full.output).contains("with a node");
			millis.add(full.millis - bare.millis);
			percents.add(100 * (full.millis / bare.millis - 1));
			megabytes.add(full.megabytes - bare.megabytes);
			print("pair %2d: %5.0f ms and %5.1f MB without, %5.0f ms and %5.1f MB with the starter%n", i + 1,
					bare.millis, bare.megabytes, full.millis, full.megabytes);
		}
		print("the starter adds %.0f ms (%.0f %%) and %.1f MB (medians of %d pairs, JDK %s)%n", median(millis),
				median(percents), median(megabytes), PAIRS, System.getProperty("java.version"));
	}

	/** The time and memory of one process. */
	private record Cost(double millis, double megabytes, String output) {
	}

	/** Runs a JVM with its default options, as an application would. */
	private static Cost run(String classPath, List<String> arguments) {
		ChildProcess.Command command = ChildProcess
			.jdkTool("java", "-cp", classPath, EmptyApplication.class.getName(),
					"--gossip.transport.bind-address=127.0.0.1", "--gossip.transport.port=0",
					"--spring.main.banner-mode=off")
			.arguments(arguments);
		long startNanos = System.nanoTime();
		String output = command.run();
		double millis = (System.nanoTime() - startNanos) / 1e6;
		String kilobytes = RESIDENT.matcher(output).results().findFirst().orElseThrow().group(1);
		return new Cost(millis, Integer.parseInt(kilobytes) / 1024.0, output);
	}

	private static double median(List<Double> values) {
		return values.stream().sorted().toList().get(values.size() / 2);
	}

	private static void print(String format, Object... arguments) {
		System.out.printf(Locale.ROOT, format, arguments);
	}

}
