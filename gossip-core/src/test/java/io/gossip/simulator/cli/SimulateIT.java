package io.gossip.simulator.cli;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The command line runs with the classes of this module and no other jar. */
class SimulateIT {

	@Test
	void theSameSeedProducesTheSameTraceInANewJvmWithoutOtherJars() throws Exception {
		String expected = DeterminismTests.here(7);
		for (int i = 0; i < 2; i++) {
			assertThat(DeterminismTests.hash(inANewJvm(DeterminismTests.arguments(7)))).isEqualTo(expected);
		}
	}

	@Test
	void theCrashScenarioPrintsItsReportWithoutOtherJars() throws Exception {
		assertThat(inANewJvm(List.of("crash"))).contains("crash").doesNotContain("SLF4J", "Exception");
	}

	private static String inANewJvm(List<String> arguments) throws Exception {
		Path classes = Path.of(Simulate.class.getProtectionDomain().getCodeSource().getLocation().toURI());
		List<String> command = new ArrayList<>(
				List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx256m",
						"-XX:TieredStopAtLevel=1", "-cp", classes.toString(), Simulate.class.getName()));
		command.addAll(arguments);
		Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(process.waitFor()).as(output).isZero();
		return output;
	}

}
