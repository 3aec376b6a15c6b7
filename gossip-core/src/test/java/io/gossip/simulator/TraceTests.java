package io.gossip.simulator;

import java.util.HexFormat;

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
			a88ce135ecf55930, flap --nodes 30 --seed 10 --duration 30s
			ee89a618b1a15c12, join --nodes 60 --seeds 1 --seed 7 --duration 1s
			11e4d1263f68ae7b, loss --nodes 30 --loss 0.2 --seed 8 --duration 30s
			eab2b8cff78d1051, mission --nodes 45 --seed 5 --duration 30s
			556e0bf5fa8688cb, partition --nodes 18 --zones 3 --seed 2 --duration 20s
			ec705847442375ec, partition --nodes 45 --zones 3 --seed 6 --duration 20s
			15fb225a2c73deee, pause --nodes 30 --seed 11 --duration 30s
			569ad45079b4ed4a, soak --nodes 12 --seed 1 --duration 20s
			281cae1e379ecaf5, soak --nodes 14 --zones 3 --seed 21 --duration 15s
			14150eb1b96c7bd8, soak --nodes 16 --zones 2 --seed 32 --duration 20s
			28bc311bda4161c6, soak --nodes 16 --zones 3 --seed 31 --duration 20s
			a5bf2661117c0124, soak --nodes 20 --zones 3 --seed 33 --duration 30s
			ec1c49304526e5c7, soak --nodes 20 --zones 3 --seed 34 --duration 30s
			d60444196df67882, soak --nodes 12 --seed 1 --duration 20s --encrypt real
			568f0302f78a3564, soak --nodes 16 --zones 2 --seed 32 --duration 20s --encrypt size
			""")
	void theTraceIsUnchanged(String hash, String command) {
		ScenarioRun run = new ScenarioRun(SimulateOptions.parse(command.split(" ")));
		Scenarios.named(run.options().scenario()).play(run);
		assertThat(HexFormat.of().toHexDigits(run.simulation().traceHash())).isEqualTo(hash);
	}

}
