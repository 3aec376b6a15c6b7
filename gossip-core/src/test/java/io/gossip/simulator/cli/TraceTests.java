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
			b78cccadc548dc9d, flap --nodes 30 --seed 10 --duration 30s
			526e4047787f99dd, join --nodes 60 --seeds 1 --seed 7 --duration 1s
			45d17d033a7368fc, loss --nodes 30 --loss 0.2 --seed 8 --duration 30s
			769616ed7fca2ab2, mission --nodes 45 --seed 5 --duration 30s
			d6e8c516c4f9756c, partition --nodes 18 --zones 3 --seed 2 --duration 20s
			0033863f24429979, partition --nodes 45 --zones 3 --seed 6 --duration 20s
			fda613f3a62a0761, pause --nodes 30 --seed 11 --duration 30s
			6008887a8fcb0586, soak --nodes 12 --seed 1 --duration 20s
			7e6f07d0fa97e402, soak --nodes 14 --zones 3 --seed 21 --duration 15s
			d76cc147dda084cb, soak --nodes 16 --zones 2 --seed 32 --duration 20s
			f4e9126ddc228c7c, soak --nodes 16 --zones 3 --seed 31 --duration 20s
			41f31a47360cd8fb, soak --nodes 20 --zones 3 --seed 33 --duration 30s
			7b9ed60dcff4291b, soak --nodes 20 --zones 3 --seed 34 --duration 30s
			7bb1ecb227c3524c, soak --nodes 12 --seed 1 --duration 20s --encrypt real
			1a7e99deb52c1eca, soak --nodes 16 --zones 2 --seed 32 --duration 20s --encrypt size
			""")
	void theTraceIsUnchanged(String hash, String command) {
		ScenarioRun run = new ScenarioRun(SimulateCommand.parse(command.split(" ")));
		Scenarios.named(run.options().scenario()).play(run);
		assertThat(HexFormat.of().toHexDigits(run.simulation().traceHash())).isEqualTo(hash);
	}

}
