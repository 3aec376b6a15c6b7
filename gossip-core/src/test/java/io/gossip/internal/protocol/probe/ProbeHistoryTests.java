package io.gossip.internal.protocol.probe;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ProbeHistoryTests {

	private final ProbeHistory history = new ProbeHistory();

	@Test
	void aNodeWaitsLongerForAnAnswerIfMorePacketsGetLost() {
		assertThat(this.history.maxSilentIntervals(1, 1)).isEqualTo(2);
		for (int i = 0; i < 100; i++) {
			probe(i % 2 == 0);
		}
		assertThat(this.history.maxSilentIntervals(1, 1)).as("half of the pings get lost").isEqualTo(4);
		for (int i = 0; i < 100; i++) {
			probe(true);
		}
		assertThat(this.history.maxSilentIntervals(1, 1)).as("nearly all first pings get lost").isEqualTo(13);
	}

	private void probe(boolean isLost) {
		this.history.onAnswered(isLost, true);
	}

}
