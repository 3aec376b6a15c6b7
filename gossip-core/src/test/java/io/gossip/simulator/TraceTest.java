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
			ffaf031f6a1563a9, flap --nodes 30 --seed 10 --duration 30s
			ebc51c8122b739da, join --nodes 60 --seeds 1 --seed 7 --duration 1s
			b02fe3973f8d2eb6, loss --nodes 30 --loss 0.2 --seed 8 --duration 30s
			6dd796e2ef95f944, mission --nodes 45 --seed 5 --duration 30s
			38c8614a44db7509, partition --nodes 18 --zones 3 --seed 2 --duration 20s
			93aea0c2a036e3a7, partition --nodes 45 --zones 3 --seed 6 --duration 20s
			676837b0aa5861e1, pause --nodes 30 --seed 11 --duration 30s
			80ece826c55adb07, soak --nodes 12 --seed 1 --duration 20s
			df17c82a1fde15df, soak --nodes 14 --zones 3 --seed 21 --duration 15s
			0690d1012d5de607, soak --nodes 16 --zones 2 --seed 32 --duration 20s
			77c4108d2dc4b081, soak --nodes 16 --zones 3 --seed 31 --duration 20s
			def038b95cecf51e, soak --nodes 20 --zones 3 --seed 33 --duration 30s
			b701d9ea3634593f, soak --nodes 20 --zones 3 --seed 34 --duration 30s
			18fe8c87dd6edf33, soak --nodes 12 --seed 1 --duration 20s --seal real
			e593886def9dcda9, soak --nodes 16 --zones 2 --seed 32 --duration 20s --seal size
			""")
	void theTraceIsUnchanged(String hash, String command) {
		ScenarioRun run = new ScenarioRun(SimulateOptions.parse(command.split(" ")));
		Scenarios.named(run.options().scenario()).play(run);
		assertThat(HexFormat.of().toHexDigits(run.simulation().traceHash())).isEqualTo(hash);
	}

}
