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
			d2ad49f18bda3a0d, flap --nodes 30 --seed 10 --duration 30s
			eb8ca2b5a46beadd, join --nodes 60 --seeds 1 --seed 7 --duration 1s
			851105161f9493c3, loss --nodes 30 --loss 0.2 --seed 8 --duration 30s
			ad79e91405c6f60e, mission --nodes 45 --seed 5 --duration 30s
			64acd789a0270775, partition --nodes 18 --zones 3 --seed 2 --duration 20s
			c1d9507ae94ff533, partition --nodes 45 --zones 3 --seed 6 --duration 20s
			af5e10831c2eaca3, pause --nodes 30 --seed 11 --duration 30s
			9a19b15b3fe3420e, soak --nodes 12 --seed 1 --duration 20s
			4e4be0d13b9e0257, soak --nodes 14 --zones 3 --seed 21 --duration 15s
			21be25786b679f22, soak --nodes 16 --zones 2 --seed 32 --duration 20s
			b30d5a8ff1b40f3b, soak --nodes 16 --zones 3 --seed 31 --duration 20s
			0cfccffa8ff0dac0, soak --nodes 20 --zones 3 --seed 33 --duration 30s
			878f9c580d3cc131, soak --nodes 20 --zones 3 --seed 34 --duration 30s
			15d798e92c5ae0d3, soak --nodes 12 --seed 1 --duration 20s --encrypt real
			3769aaf741ffcfc6, soak --nodes 16 --zones 2 --seed 32 --duration 20s --encrypt size
			""")
	void theTraceIsUnchanged(String hash, String command) {
		ScenarioRun run = new ScenarioRun(SimulateCommand.parse(command.split(" ")));
		Scenarios.named(run.options().scenario()).play(run);
		assertThat(HexFormat.of().toHexDigits(run.simulation().traceHash())).isEqualTo(hash);
	}

}
