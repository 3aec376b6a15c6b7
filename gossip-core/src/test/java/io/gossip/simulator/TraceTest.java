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
			f903e73d58ff72ad, flap --nodes 30 --seed 10 --duration 30s
			f217d92abcb2629f, join --nodes 60 --seeds 1 --seed 7 --duration 1s
			be8aca502a3cc26d, loss --nodes 30 --loss 0.2 --seed 8 --duration 30s
			d5159d54ced290d5, mission --nodes 45 --seed 5 --duration 30s
			5430fbcd48a81338, partition --nodes 18 --zones 3 --seed 2 --duration 20s
			4156b412a50092c0, partition --nodes 45 --zones 3 --seed 6 --duration 20s
			a6b41e9a14d51b9f, pause --nodes 30 --seed 11 --duration 30s
			5bf5196bb6156f0d, soak --nodes 12 --seed 1 --duration 20s
			854fa29a191cbbff, soak --nodes 14 --zones 3 --seed 21 --duration 15s
			29f5c8b75e6cc689, soak --nodes 16 --zones 2 --seed 32 --duration 20s
			8e95ebdd2914759b, soak --nodes 16 --zones 3 --seed 31 --duration 20s
			25b620dd8a915238, soak --nodes 20 --zones 3 --seed 33 --duration 30s
			1cc26c0b54e993e9, soak --nodes 20 --zones 3 --seed 34 --duration 30s
			165fbe293c971f34, soak --nodes 12 --seed 1 --duration 20s --seal real
			c7724e28a7eabcb3, soak --nodes 16 --zones 2 --seed 32 --duration 20s --seal size
			""")
	void theTraceIsUnchanged(String hash, String command) {
		ScenarioRun run = new ScenarioRun(SimulateOptions.parse(command.split(" ")));
		Scenarios.named(run.options().scenario()).play(run);
		assertThat(HexFormat.of().toHexDigits(run.simulation().traceHash())).isEqualTo(hash);
	}

}
