package io.gossip.simulator.internal.world;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class SimulationFailureTests {

	@Test
	void virtualTimesAreWrittenWithNanoseconds() {
		assertThat(new SimulationFailure("crash", 7, "", 12_034_000_001L, "views differ", null))
			.hasMessage("scenario crash, seed 7, at 12.034000001s: views differ");
	}

}
