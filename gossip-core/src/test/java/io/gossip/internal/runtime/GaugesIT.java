package io.gossip.internal.runtime;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;

import io.gossip.GossipCluster.Subscription;
import io.gossip.GossipException;
import io.gossip.Reading;
import io.gossip.Readings;
import io.gossip.SharedGauge;
import org.junit.jupiter.api.Test;

import static io.gossip.internal.runtime.Eventually.eventually;
import static io.gossip.internal.runtime.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class GaugesIT {

	@Test
	void membersKnowTheReadingsOfOthers() throws Exception {
		try (TestNodes nodes = new TestNodes()) {
			NettyGossipCluster one = nodes.node("gauges", "one");
			AtomicInteger queue = new AtomicInteger(5);
			one.gauges().share(SharedGauge.of("queue", queue::get));
			one.gauges().share(SharedGauge.of("broken", () -> {
				throw new IllegalStateException("planted");
			}));
			assertThat(one.gauges().readings("queue").all()).as("before the start").isEmpty();
			one.start();
			result(one.joined());
			NettyGossipCluster two = nodes.node("gauges", "two", one);
			two.gauges().share(SharedGauge.of("queue", () -> 100));
			two.start();
			eventually("both readings are known to both", () -> knows(one, 5, 100) && knows(two, 5, 100));
			Readings readings = two.gauges().readings("queue");
			assertThat(readings.coverage()).isEqualTo(1);
			assertThat(readings.of(one.localMember())).hasValueSatisfying((reading) -> {
				assertThat(reading.value()).isEqualTo(5);
				assertThat(reading.age()).isLessThan(Duration.ofSeconds(30));
			});
			queue.set(0);
			eventually("the new reading", () -> knows(two, 0, 100));
			assertThat(two.gauges().readings("broken").all()).isEmpty();
			assertThat(two.gauges().readings("queue", Duration.ofNanos(1)).all()).as("too old").isEmpty();
		}
	}

	private static boolean knows(NettyGossipCluster node, double... values) {
		return node.gauges()
			.readings("queue")
			.all()
			.stream()
			.map(Reading::value)
			.sorted()
			.toList()
			.equals(Arrays.stream(values).boxed().toList());
	}

	@Test
	void aNodeSharesAtMostSixteenGauges() {
		try (TestNodes nodes = new TestNodes()) {
			NettyGossipCluster one = nodes.node("gauges", "one");
			Subscription first = one.gauges().share(SharedGauge.of("gauge", () -> 1));
			for (int i = 1; i < 16; i++) {
				one.gauges().share(SharedGauge.of("gauge-" + i, () -> 1));
			}
			assertThatExceptionOfType(GossipException.LimitReached.class)
				.isThrownBy(() -> one.gauges().share(SharedGauge.of("another", () -> 1)))
				.withMessageContaining("at most 16");
			first.cancel();
			one.gauges().share(SharedGauge.of("another", () -> 1));
		}
	}

}
