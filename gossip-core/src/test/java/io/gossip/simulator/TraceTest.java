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
			c8ca676bfc937797, flap --nodes 30 --seed 10 --duration 30s
			f4f7810200b0f8f6, join --nodes 60 --seeds 1 --seed 7 --duration 1s
			8fd10e6a8fad0fcc, loss --nodes 30 --loss 0.2 --seed 8 --duration 30s
			91cf14f3defd707c, mission --nodes 45 --seed 5 --duration 30s
			5430fbcd48a81338, partition --nodes 18 --zones 3 --seed 2 --duration 20s
			4156b412a50092c0, partition --nodes 45 --zones 3 --seed 6 --duration 20s
			a6b41e9a14d51b9f, pause --nodes 30 --seed 11 --duration 30s
			5cae511762ed09bf, soak --nodes 12 --seed 1 --duration 20s
			bb40056321b0e50c, soak --nodes 14 --zones 3 --seed 21 --duration 15s
			21f3b46bd4c5d52c, soak --nodes 16 --zones 2 --seed 32 --duration 20s
			ce34030a2a914975, soak --nodes 16 --zones 3 --seed 31 --duration 20s
			15f3835d3e21be20, soak --nodes 20 --zones 3 --seed 33 --duration 30s
			4c2ea21e20b587a9, soak --nodes 20 --zones 3 --seed 34 --duration 30s
			7dfb752aef3e0d3a, soak --nodes 12 --seed 1 --duration 20s --seal real
			567debcc30ebdfd6, soak --nodes 16 --zones 2 --seed 32 --duration 20s --seal size
			""")
	void theTraceIsUnchanged(String hash, String command) {
		ScenarioRun run = new ScenarioRun(SimulateOptions.parse(command.split(" ")));
		Scenarios.named(run.options().scenario()).play(run);
		assertThat(HexFormat.of().toHexDigits(run.simulation().traceHash())).isEqualTo(hash);
	}

}
