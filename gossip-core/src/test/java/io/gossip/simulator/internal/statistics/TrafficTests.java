package io.gossip.simulator.internal.statistics;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class TrafficTests {

	@Test
	void eachSecondHasTheMeanAndTheBusiestNode() {
		Traffic traffic = new Traffic(2);
		traffic.add(0, 100, 30);
		traffic.add(1, 999_999_999L, 10);
		traffic.add(1, 2_000_000_000L, 8);
		traffic.add(2, 2_500_000_000L, 1000);
		traffic.add(0, 3_000_000_000L, 1);
		assertThat(traffic.seconds()).containsExactly(new Traffic.Second(20, 30), new Traffic.Second(0, 0),
				new Traffic.Second(4, 8));
	}

}
