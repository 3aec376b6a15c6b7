package io.gossip.guarantees;

import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the experiments. The system property {@code guarantees.seeds} chooses one seed, or
 * a range such as {@code 1-2000}.
 */
class GuaranteesTests {

	static LongStream seeds() {
		String[] range = System.getProperty("guarantees.seeds", "1-40").split("-", -1);
		return LongStream.rangeClosed(Long.parseLong(range[0]), Long.parseLong(range[range.length - 1]));
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void theGuaranteesHoldThroughDeploymentsAndFaults(long seed) {
		new Experiment(seed).run();
	}

	@Test
	void theSameSeedGivesTheSameHistory() {
		Experiment first = new Experiment(1);
		Experiment second = new Experiment(1);
		first.run();
		second.run();
		assertThat(second.history.timeline()).isNotEmpty().isEqualTo(first.history.timeline());
	}

}
