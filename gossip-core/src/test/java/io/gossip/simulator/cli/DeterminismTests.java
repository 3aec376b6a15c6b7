package io.gossip.simulator.cli;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Node;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class DeterminismTests {

	private static final Pattern HASH = Pattern.compile("\"traceHash\": \"([0-9a-f]{16})\"");

	@Test
	void theSameSeedProducesTheSameTrace() {
		assertThat(here(7)).isEqualTo(here(7));
	}

	@Test
	void anotherSeedProducesAnotherTrace() {
		assertThat(here(7)).isNotEqualTo(here(8));
	}

	@Test
	void readingTheStateDoesNotChangeTheSimulation() {
		assertThat(steps(true)).isEqualTo(steps(false));
	}

	private static long steps(boolean looks) {
		SimulatedCluster world = SimulatedCluster.builder().nodes(8).seed(5).build();
		world.startAll();
		for (int i = 0; i < 100; i++) {
			world.run(Duration.ofMillis(100));
			if (looks) {
				world.nodes().stream().filter(Node::isRunning).forEach((node) -> node.view().members());
				world.isConverged();
			}
		}
		return world.traceHash();
	}

	static String here(long seed) {
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		int status = Simulate.run(arguments(seed).toArray(new String[0]),
				new PrintStream(out, true, StandardCharsets.UTF_8), System.err);
		assertThat(status).isZero();
		return hash(out.toString(StandardCharsets.UTF_8));
	}

	static List<String> arguments(long seed) {
		return List.of("soak", "--nodes", "20", "--seed", Long.toString(seed), "--duration", "60s", "--format", "json");
	}

	static String hash(String json) {
		Matcher matcher = HASH.matcher(json);
		assertThat(matcher.find()).as(json).isTrue();
		return matcher.group(1);
	}

}
