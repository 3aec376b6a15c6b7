package io.gossip.simulator.cli;

import java.util.HexFormat;

import io.gossip.simulator.cli.scenario.ScenarioRun;
import io.gossip.simulator.cli.scenario.Scenarios;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Fifteen short simulations with the hashes of their traces. A refactoring leaves every
 * hash as it is. A commit that changes behaviour replaces hashes and says why.
 */
class TraceTests {

	@ParameterizedTest
	@CsvSource(textBlock = """
			47ffc0a3c02ffe68, flap --nodes 30 --seed 10 --duration 30s
			fbac78a2e516359d, join --nodes 60 --seeds 1 --seed 7 --duration 1s
			fc28e354dd3f3a69, loss --nodes 30 --loss 0.2 --seed 8 --duration 30s
			45c2ad6e6db5b0d6, mission --nodes 45 --seed 5 --duration 30s
			651f7a4fcb361b56, partition --nodes 18 --zones 3 --seed 2 --duration 20s
			78b15ce2104d316a, partition --nodes 45 --zones 3 --seed 6 --duration 20s
			87beeb98ddc9ffff, pause --nodes 30 --seed 11 --duration 30s
			413820b10b490c04, soak --nodes 12 --seed 1 --duration 20s
			4f9d6d04bcfb776c, soak --nodes 14 --zones 3 --seed 21 --duration 15s
			01b0db2d0f8dc0b8, soak --nodes 16 --zones 2 --seed 32 --duration 20s
			3db63a134a1dc1e6, soak --nodes 16 --zones 3 --seed 31 --duration 20s
			d305941f2d837d51, soak --nodes 20 --zones 3 --seed 33 --duration 30s
			13ef52a8882b6a52, soak --nodes 20 --zones 3 --seed 34 --duration 30s
			210192cd71dd3beb, soak --nodes 12 --seed 1 --duration 20s --encrypt real
			0375e5a1cfe8b79b, soak --nodes 16 --zones 2 --seed 32 --duration 20s --encrypt size
			""")
	void theTraceIsUnchanged(String hash, String command) {
		ScenarioRun run = new ScenarioRun(SimulateCommand.parse(command.split(" ")));
		Scenarios.named(run.options().scenario()).play(run);
		assertThat(HexFormat.of().toHexDigits(run.simulation().traceHash())).isEqualTo(hash);
	}

}
