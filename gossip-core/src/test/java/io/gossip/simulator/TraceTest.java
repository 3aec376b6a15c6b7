package io.gossip.simulator;

import java.util.HexFormat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Fifteen short simulations with the hashes of their traces. A refactoring leaves every
 * hash as it is. A commit that changes behaviour replaces hashes and says why.
 */
class TraceTest {

	@ParameterizedTest
	@CsvSource(textBlock = """
			32da8c3f0e5955a0, flap --nodes 30 --seed 10 --duration 30s
			ebc51c8122b739da, join --nodes 60 --seeds 1 --seed 7 --duration 1s
			e1213ba8068b3fb8, loss --nodes 30 --loss 0.2 --seed 8 --duration 30s
			6dcecbdece675f4d, mission --nodes 45 --seed 5 --duration 30s
			be704b8b2708f9ec, partition --nodes 18 --zones 3 --seed 2 --duration 20s
			dabcdd1b3294ebfe, partition --nodes 45 --zones 3 --seed 6 --duration 20s
			828ce813251eac7c, pause --nodes 30 --seed 11 --duration 30s
			036d9b8ce9aab432, soak --nodes 12 --seed 1 --duration 20s
			418cf9e9d06c2e98, soak --nodes 14 --zones 3 --seed 21 --duration 15s
			b4e90af8df6f573e, soak --nodes 16 --zones 2 --seed 32 --duration 20s
			0e9eaaabc869eb56, soak --nodes 16 --zones 3 --seed 31 --duration 20s
			8f08fd507b8c8e36, soak --nodes 20 --zones 3 --seed 33 --duration 30s
			219b16d6b4fb7c69, soak --nodes 20 --zones 3 --seed 34 --duration 30s
			9a492f900c183b15, soak --nodes 12 --seed 1 --duration 20s --seal real
			288ad0996992d5ab, soak --nodes 16 --zones 2 --seed 32 --duration 20s --seal size
			""")
	void theTraceIsUnchanged(String hash, String command) {
		ScenarioRun run = new ScenarioRun(SimulateOptions.parse(command.split(" ")));
		Scenarios.named(run.options().scenario()).play(run);
		assertThat(HexFormat.of().toHexDigits(run.simulation().traceHash())).isEqualTo(hash);
	}

}
