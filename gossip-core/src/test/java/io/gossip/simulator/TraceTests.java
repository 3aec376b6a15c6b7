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
			cad567c620cc6260, flap --nodes 30 --seed 10 --duration 30s
			ee89a618b1a15c12, join --nodes 60 --seeds 1 --seed 7 --duration 1s
			8ce3596c2939564a, loss --nodes 30 --loss 0.2 --seed 8 --duration 30s
			e4a484a8449cce71, mission --nodes 45 --seed 5 --duration 30s
			556e0bf5fa8688cb, partition --nodes 18 --zones 3 --seed 2 --duration 20s
			ec705847442375ec, partition --nodes 45 --zones 3 --seed 6 --duration 20s
			852b2d7ad0994c12, pause --nodes 30 --seed 11 --duration 30s
			4f3039d5d935e481, soak --nodes 12 --seed 1 --duration 20s
			d6f5d5754d2f5f35, soak --nodes 14 --zones 3 --seed 21 --duration 15s
			99f033c6c8970435, soak --nodes 16 --zones 2 --seed 32 --duration 20s
			249c93c420f2f46b, soak --nodes 16 --zones 3 --seed 31 --duration 20s
			a5d9d77ba6f66369, soak --nodes 20 --zones 3 --seed 33 --duration 30s
			5298ed2983aa0a1f, soak --nodes 20 --zones 3 --seed 34 --duration 30s
			97ba7f96eb803328, soak --nodes 12 --seed 1 --duration 20s --encrypt real
			15da47820200f396, soak --nodes 16 --zones 2 --seed 32 --duration 20s --encrypt size
			""")
	void theTraceIsUnchanged(String hash, String command) {
		ScenarioRun run = new ScenarioRun(SimulateOptions.parse(command.split(" ")));
		Scenarios.named(run.options().scenario()).play(run);
		assertThat(HexFormat.of().toHexDigits(run.simulation().traceHash())).isEqualTo(hash);
	}

}
