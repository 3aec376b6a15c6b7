package io.gossip.simulator.internal.statistics;

import java.time.Duration;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class TrafficTests {

	@Test
	void eachSecondHasTheMeanAndTheBusiestNode() {
		Traffic traffic = new Traffic(2);
		traffic.add(0, 100, 30);
		traffic.add(1, 999_999_999L, 10);
		traffic.add(1, Duration.ofSeconds(2).toNanos(), 8);
		traffic.add(2, Duration.ofMillis(2500).toNanos(), 1000);
		traffic.add(0, Duration.ofSeconds(3).toNanos(), 1);
		assertThat(traffic.seconds()).containsExactly(new Traffic.Second(20, 30), new Traffic.Second(0, 0),
				new Traffic.Second(4, 8));
	}

}
