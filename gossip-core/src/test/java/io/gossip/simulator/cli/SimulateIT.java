package io.gossip.simulator.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

import io.gossip.testing.ChildProcess;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the documented command in a fresh copy of the sources. It starts a JVM with the
 * classes of this module, picocli and no other jar.
 */
@Tag("system")
class SimulateIT {

	@TempDir
	static Path clone;

	private static String firstOutput;

	@BeforeAll
	static void copyTheSourcesAndRunTheFirstScenario() throws IOException {
		ChildProcess.require("mvn");
		Path root = Path.of("..");
		try (Stream<Path> modules = Files.list(root)) {
			for (Path pom : modules.map((module) -> module.resolve("pom.xml")).filter(Files::exists).toList()) {
				copy(root, pom);
			}
		}
		for (String name : List.of("pom.xml", "LICENSE", ".mvn", "gossip-core/simulate", "gossip-core/src/main")) {
			copy(root, root.resolve(name));
		}
		shell("gossip-core/simulate steady --nodes 3 --format json > first.json").run();
		firstOutput = Files.readString(clone.resolve("first.json"));
	}

	@Test
	void theRunThatCompilesPrintsOnlyJson() {
		assertThat(firstOutput).startsWith("{").endsWith("}\n");
	}

	@Test
	void theSameSeedProducesTheSameTraceInANewJvmWithoutOtherJars() {
		String expected = DeterminismTests.here(7);
		String command = "gossip-core/simulate " + String.join(" ", DeterminismTests.arguments(7));
		for (int i = 0; i < 2; i++) {
			assertThat(DeterminismTests.hash(shell(command).run())).isEqualTo(expected);
		}
	}

	@Test
	void theCrashScenarioPrintsItsReportWithoutOtherJars() {
		assertThat(shell("gossip-core/simulate crash").run()).contains("crash").doesNotContain("SLF4J", "Exception");
	}

	@Test
	void theCommandThatAFailurePrintsReproducesIt() {
		String failure = run(
				"gossip-core/simulate steady --nodes 5 --loss 0.99 --start cold --set 'leave.timeout = 3s'", 1);
		assertThat(run(failure.substring(failure.indexOf("reproduce: ") + "reproduce: ".length()), 1))
			.isEqualTo(failure);
	}

	@Test
	void wrongArgumentsExitWithStatusTwo() {
		assertThat(run("gossip-core/simulate dance", 2)).contains("scenario 'dance' is unknown");
	}

	private static String run(String command, int expectedStatus) {
		try (ChildProcess process = shell(command).start()) {
			assertThat(process.awaitExit()).as(process::output).isEqualTo(expectedStatus);
			return process.output();
		}
	}

	private static ChildProcess.Command shell(String command) {
		return ChildProcess.command("sh", "-c", command)
			.directory(clone)
			.environment("JAVA_HOME", System.getProperty("java.home"));
	}

	private static void copy(Path root, Path fileOrFolder) throws IOException {
		try (Stream<Path> files = Files.walk(fileOrFolder)) {
			for (Path file : files.filter(Files::isRegularFile).toList()) {
				Path copy = clone.resolve(root.relativize(file));
				Files.createDirectories(copy.getParent());
				Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
			}
		}
	}

}
