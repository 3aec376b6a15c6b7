package io.gossip.soak;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

import io.gossip.soak.Check.Verdict;
import io.gossip.soak.Event.Fault;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.convert.DurationStyle;
import org.springframework.util.FileSystemUtils;
import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the soak test, and leaves its history, logs and summary in {@code target/soak}.
 * {@code soak-test.md} describes it and its system properties.
 */
@Tag("system")
class SoakIT {

	private static final Path FOLDER = Path.of("target/soak").toAbsolutePath();

	private static final int QUOTED_VIOLATIONS = 10;

	@Test
	void theGuaranteesHoldThroughDeploymentsFaultsAndAKeyRotation() throws IOException {
		long seed = Long.getLong("soak.seed", 1);
		History history = run(seed);

		List<Verdict> verdicts = Check.verdicts(history);
		String summary = summarize(seed, history, verdicts);
		Files.writeString(FOLDER.resolve("summary.md"), summary);
		System.out.println(summary);
		assertThat(verdicts.stream().flatMap((verdict) -> verdict.violations().stream().limit(QUOTED_VIOLATIONS)))
			.as("the first violations of each guarantee, with the history in %s", FOLDER)
			.isEmpty();
	}

	private static History run(long seed) throws IOException {
		Duration duration = DurationStyle.SIMPLE.parse(System.getProperty("soak.duration", "0s"));
		List<String> settings = List.of(StringUtils.tokenizeToStringArray(System.getProperty("soak.arguments"), " "));
		FileSystemUtils.deleteRecursively(FOLDER);
		try (Platform platform = new Platform(Files.createDirectories(FOLDER), seed)) {
			new Operator(platform, seed, settings).run(duration);
			return platform.history();
		}
	}

	private static String summarize(long seed, History history, List<Verdict> verdicts) {
		String run = Check.format("""
				Seed %d ran for %d minutes on JDK %d, with %d processes in all. Rolling deployments: %d, kills: %d,
				freezes: %d, long partitions: %d, brief partitions: %d, hangs: %d.

				| Guarantee | Measured | Violations |
				|---|---|---|
				""", seed, Duration.ofMillis(history.end() - history.start()).toMinutes(), Runtime.version().feature(),
				history.uptimes().size(), history.all(Event.Deployment.class).size(), count(history, Fault.Kind.KILL),
				count(history, Fault.Kind.FREEZE), count(history, Fault.Kind.PARTITION),
				count(history, Fault.Kind.BRIEF_PARTITION), history.hangs().size());
		return verdicts.stream()
			.map((each) -> "| " + each.guarantee() + " | " + each.measured() + " | " + each.violations().size()
					+ " |\n")
			.collect(Collectors.joining("", run, ""));
	}

	private static long count(History history, Fault.Kind kind) {
		return history.faults().stream().filter((fault) -> fault.kind() == kind).count();
	}

}
