package io.gossip.boot.metrics;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class DocumentedMetersTests {

	@Test
	void theGuideListsExactlyTheMetersOfTheLibrary() throws IOException {
		Pattern declaration = Pattern.compile("(?:builder|\\t[A-Z_]+)\\(\"(gossip\\.[a-z.]+)\"");
		Set<String> declared = new TreeSet<>();
		for (String module : List.of("gossip-core", "gossip-spring-boot-autoconfigure")) {
			try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
				for (Path file : files.filter((path) -> path.toString().endsWith(".java")).toList()) {
					declaration.matcher(Files.readString(file))
						.results()
						.forEach((meter) -> declared.add(meter.group(1)));
				}
			}
		}
		String guide = Files.readString(Path.of("../gossip-spring-boot-starter/docs/monitoring.md"));
		String tables = guide.substring(guide.indexOf("## Metrics"), guide.indexOf("## Dashboards"));
		assertThat(
				Pattern.compile("(?m)^\\| `(gossip\\.[a-z.]+)`").matcher(tables).results().map((row) -> row.group(1)))
			.as("the rows under 'Metrics' in monitoring.md")
			.hasSizeGreaterThan(40)
			.containsExactlyInAnyOrderElementsOf(declared);
	}

}
