package io.gossip.ecosystem;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.gossip.testing.ChildProcess;
import io.gossip.testing.TestKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Prints how much time and memory the starter adds to a web service with Actuator, beside
 * an embedded Hazelcast. The variants run in turn, each in a fresh JVM with its default
 * options, and the medians count.
 */
@Tag("benchmark")
@EnabledOnOs(OS.LINUX)
class StartupCostBenchmark {

	private static final int ROUNDS = Integer.getInteger("benchmark.rounds", 11);

	/** The artifacts of Spring Boot's starters for Spring MVC and Actuator. */
	private static final String WEB_SERVICE = String.join("|", "spring-(aop|beans|context|core|expression|web|webmvc)",
			"spring-boot(-actuator|-actuator-autoconfigure|-autoconfigure|-health|-http-converter|-jackson)?",
			"spring-boot-(micrometer-metrics|micrometer-observation|servlet|tomcat|web-server|webmvc)",
			"spring-boot-starter(-actuator|-jackson|-logging|-micrometer-metrics|-tomcat|-tomcat-runtime|-webmvc)?",
			"tomcat-embed-(core|el|websocket)", "micrometer-(commons|core|jakarta9|observation)", "HdrHistogram",
			"jackson-annotations", "jackson-(core|databind)(?=-3)", "logback-(classic|core)", "log4j-(api|to-slf4j)",
			"slf4j-api", "jul-to-slf4j", "commons-logging", "jakarta.annotation-api", "jspecify", "snakeyaml");

	private static final Pattern REPORT = Pattern.compile(
			"ready at (\\d+) on port (\\d+) with \\[(.*)]: (\\d+) KiB of heap, (\\d+) KiB resident, (\\d+) threads");

	@Test
	void compare(@TempDir Path folder) {
		List<Path> jars = Pattern.compile(File.pathSeparator)
			.splitAsStream(ChildProcess.classPath())
			.map((entry) -> asJar(Path.of(entry), folder))
			.toList();
		Map<Variant, List<Cost>> costs = new EnumMap<>(Variant.class);
		for (Variant variant : Variant.values()) {
			// The first run only fills the cache of the file system.
			run(variant, jars);
			costs.put(variant, new ArrayList<>());
		}
		for (int i = 0; i < ROUNDS; i++) {
			costs.forEach((variant, results) -> results.add(run(variant, jars)));
		}
		print("Medians of %d rounds on JDK %s:%n", ROUNDS, System.getProperty("java.version"));
		print("| | ready after | live heap | resident memory | threads |");
		print("|---|---|---|---|---|");
		Cost bare = Cost.median(costs.get(Variant.BARE));
		print("| %s | %,.0f ms | %.1f MB | %.0f MB | %.0f |", Variant.BARE.title, bare.millis, bare.heap, bare.resident,
				bare.threads);
		for (Variant variant : List.of(Variant.GOSSIP, Variant.HAZELCAST)) {
			Cost cost = Cost.median(costs.get(variant));
			print("| %s | %,.0f ms (%+,.0f ms, %+.0f %%) | %.1f MB (%+.1f) | %.0f MB (%+.0f) | %.0f (%+.0f) |",
					variant.title, cost.millis, cost.millis - bare.millis, 100 * (cost.millis / bare.millis - 1),
					cost.heap, cost.heap - bare.heap, cost.resident, cost.resident - bare.resident, cost.threads,
					cost.threads - bare.threads);
		}
	}

	/**
	 * Packs the modules of this build, which are folders such as
	 * {@code gossip-core/target/classes}, because classes load differently from those.
	 */
	private static Path asJar(Path entry, Path folder) {
		if (!Files.isDirectory(entry)) {
			return entry;
		}
		boolean isTests = Files.exists(entry.resolve("io/gossip/ecosystem"));
		String module = entry.toString().replaceFirst(".*/([^/]+)/target/.*", "$1");
		Path jar = folder.resolve((isTests ? "service" : module) + "-0.jar");
		ChildProcess.jdkTool("jar", "cf", jar.toString(), "-C", entry.toString(), isTests ? "io/gossip/ecosystem" : ".")
			.run();
		return jar;
	}

	private static Cost run(Variant variant, List<Path> jars) {
		ChildProcess.Command command = ChildProcess
			.jdkTool("java", "-cp", variant.classPath(jars), MeasuredService.class.getName())
			.arguments("--spring.application.name=quotes", "--server.address=127.0.0.1", "--server.port=0",
					"--gossip.transport.bind-address=127.0.0.1", "--gossip.transport.port=0",
					"--gossip.security.key=" + TestKeys.KEY);
		long start = System.currentTimeMillis();
		try (ChildProcess process = command.start()) {
			MatchResult report = process.awaitOutput(REPORT);
			assertThat(report.group(3)).as("the cluster member of the variant %s", variant).isEqualTo(variant.bean);
			assertThat(process.output()).contains("Tomcat started on port " + report.group(2));
			assertThat(RestClient.create("http://127.0.0.1:" + report.group(2))
				.get()
				.uri("/actuator/health")
				.retrieve()
				.body(String.class)).contains("\"status\":\"UP\"");
			return new Cost(Long.parseLong(report.group(1)) - start, Long.parseLong(report.group(4)) / 1024.0,
					Long.parseLong(report.group(5)) / 1024.0, Long.parseLong(report.group(6)));
		}
	}

	private static void print(String format, Object... arguments) {
		System.out.println(String.format(Locale.ROOT, format, arguments));
	}

	private enum Variant {

		BARE("Spring MVC and Actuator", "", ""),

		GOSSIP("with this library", "gossipCluster",
				"|gossip-(core|spring-boot-.+)|netty-(buffer|common|resolver|transport)"),

		HAZELCAST("with Hazelcast", "hazelcastInstance", "|hazelcast");

		private final String title;

		private final String bean;

		private final Pattern jarNames;

		Variant(String title, String bean, String moreArtifacts) {
			this.title = title;
			this.bean = bean;
			this.jarNames = Pattern.compile("(service|" + WEB_SERVICE + moreArtifacts + ")-\\d.*\\.jar");
		}

		String classPath(List<Path> jars) {
			return jars.stream()
				.filter((jar) -> this.jarNames.matcher(jar.getFileName().toString()).matches())
				.map(Path::toString)
				.collect(Collectors.joining(File.pathSeparator));
		}

	}

	/** The time and memory of one process, with memory in megabytes. */
	private record Cost(double millis, double heap, double resident, double threads) {

		static Cost median(List<Cost> costs) {
			return new Cost(median(costs, Cost::millis), median(costs, Cost::heap), median(costs, Cost::resident),
					median(costs, Cost::threads));
		}

		private static double median(List<Cost> costs, ToDoubleFunction<Cost> figure) {
			return costs.stream().mapToDouble(figure).sorted().toArray()[costs.size() / 2];
		}

	}

}
