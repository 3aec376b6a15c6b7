package io.gossip.guarantees;

import java.util.stream.LongStream;

import io.gossip.simulator.ScaleRuns;
import io.gossip.testing.PinnedSeeds;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the experiments. The system property {@code guarantees.seeds} chooses one seed, or
 * a range such as {@code 1-2000}.
 */
class GuaranteesTests {

	/**
	 * Seed 5 is the sample, because its cluster is small. Seed 1 runs in
	 * {@link #theSameSeedGivesTheSameHistory}.
	 */
	static LongStream seeds() {
		String chosen = System.getProperty("guarantees.seeds");
		if (chosen == null) {
			return Sweep.Cases.isFull() ? LongStream.of(2, 3, 5) : LongStream.of(5);
		}
		String[] range = chosen.split("-", -1);
		return LongStream.rangeClosed(Long.parseLong(range[0]), Long.parseLong(range[range.length - 1]));
	}

	static LongStream moreSeeds() {
		return ScaleRuns.seeds(4, 40);
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void theGuaranteesHoldThroughDeploymentsAndFaults(long seed) {
		new Experiment(Plan.draw(seed)).run();
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void startsGracefulStopsAndDeploymentsCauseNoWarning(long seed) {
		new Experiment(Plan.draw(seed).withoutFaults()).run();
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void jobsNeitherSkipNorOverlapInDeploymentsAndCrashes(long seed) {
		new Experiment(Plan.draw(seed).withDeploymentsAndCrashes(), false).run();
	}

	@Tag("slow")
	@PinnedSeeds("These seeds produce rare timings that expose faults")
	@Test
	void theGuaranteesHoldWithThePinnedSeeds() {
		theGuaranteesHoldThroughDeploymentsAndFaults(312);
		theGuaranteesHoldThroughDeploymentsAndFaults(1320);
		theGuaranteesHoldThroughDeploymentsAndFaults(1777);
		theGuaranteesHoldThroughDeploymentsAndFaults(1948);
		startsGracefulStopsAndDeploymentsCauseNoWarning(730);
	}

	@Tag("scale")
	@ParameterizedTest
	@MethodSource("moreSeeds")
	void theGuaranteesHoldWithMoreSeeds(long seed) {
		theGuaranteesHoldThroughDeploymentsAndFaults(seed);
		startsGracefulStopsAndDeploymentsCauseNoWarning(seed);
		jobsNeitherSkipNorOverlapInDeploymentsAndCrashes(seed);
	}

	@Tag("slow")
	@Test
	void theSameSeedGivesTheSameHistory() {
		Experiment first = new Experiment(Plan.draw(1));
		Experiment second = new Experiment(Plan.draw(1));
		first.run();
		second.run();
		assertThat(second.history.timeline()).isNotEmpty().isEqualTo(first.history.timeline());
	}

}
