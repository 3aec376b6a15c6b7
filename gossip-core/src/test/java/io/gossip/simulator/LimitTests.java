package io.gossip.simulator;

import java.util.Map;

import org.junit.jupiter.api.Test;

import static io.gossip.simulator.Limit.atMost;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class LimitTests {

	private final Map<String, Double> figures = HardFault.ISLAND_OF_1.play(5, 1);

	@Test
	void aFigureMayReachItsLimitButNotExceedIt() {
		double measured = this.figures.get("toldAfter");
		atMost("toldAfter", measured).check(measured, "an island");
		assertThatExceptionOfType(AssertionError.class)
			.isThrownBy(() -> atMost("toldAfter", measured - 0.01).check(measured, "an island"))
			.withMessageContaining("toldAfter of an island");
	}

	@Test
	void aFigureThatWasNotMeasuredFails() {
		assertThatExceptionOfType(AssertionError.class)
			.isThrownBy(() -> atMost("misspelled", 1).check(this.figures.get("misspelled"), "an island"));
	}

}
