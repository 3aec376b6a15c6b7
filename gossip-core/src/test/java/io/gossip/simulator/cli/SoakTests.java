package io.gossip.simulator.cli;

import java.util.stream.LongStream;

import io.gossip.simulator.ScaleRuns;
import io.gossip.simulator.cli.scenario.ScenarioRun;
import io.gossip.simulator.cli.scenario.Scenarios;
import io.gossip.simulator.cli.scenario.SimulateOptions;
import io.gossip.testing.PinnedSeeds;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SoakTests {

	static LongStream tenSeeds() {
		return LongStream.rangeClosed(1, Sweep.Cases.size(3, 10));
	}

	static LongStream fortyMoreSeeds() {
		return ScaleRuns.seeds(11, 50);
	}

	static LongStream fiveHundredSeeds() {
		return ScaleRuns.seeds(1001, 1500);
	}

	@ParameterizedTest
	@MethodSource("tenSeeds")
	void aSmallClusterRecoversFromRandomFaults(long seed) {
		soak("soak", "--nodes", "12", "--zones", "3", "--duration", "60s", "--seed", Long.toString(seed));
	}

	@Tag("scale")
	@ParameterizedTest
	@MethodSource("fortyMoreSeeds")
	void aSmallClusterRecoversWithMoreSeeds(long seed) {
		aSmallClusterRecoversFromRandomFaults(seed);
	}

	/** A sign of life must not extend the suspicions in an unreachable zone. */
	@PinnedSeeds("A regression")
	@ParameterizedTest
	@Sweep(sample = "72", rest = "98")
	void aClusterRecoversWithThePinnedSeeds(long seed) {
		soak("soak", "--nodes", "50", "--zones", "3", "--seed", Long.toString(seed));
	}

	@Tag("scale")
	@ParameterizedTest
	@MethodSource("fiveHundredSeeds")
	void aLargerClusterRecoversFromRandomFaults(long seed) {
		soak("soak", "--nodes", "50", "--zones", "3", "--duration", "3m", "--seed", Long.toString(seed));
	}

	/**
	 * With this seed, a suspicion ends while its zone is unreachable, which must not keep
	 * a node busy forever.
	 */
	@PinnedSeeds("A regression")
	@Tag("scale")
	@ParameterizedTest
	@ValueSource(longs = 2025)
	void aClusterRecoversInAPinnedLongerRun(long seed) {
		soak("soak", "--nodes", "50", "--zones", "3", "--duration", "3m", "--seed", Long.toString(seed));
	}

	/**
	 * Runs the scenario. A violation throws an error with the seed, the time and the
	 * command to reproduce it.
	 */
	private static void soak(String... arguments) {
		SimulateOptions options = SimulateCommand.parse(arguments);
		Scenarios.named(options.scenario()).play(new ScenarioRun(options));
	}

}
