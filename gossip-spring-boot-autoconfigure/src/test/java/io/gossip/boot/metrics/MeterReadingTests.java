package io.gossip.boot.metrics;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class MeterReadingTests {

	private final MeterRegistry registry = new SimpleMeterRegistry();

	private final AtomicLong nanos = new AtomicLong(7);

	private final MeterReading reading = new MeterReading(this.registry, "meter", this.nanos::get);

	private double readAfter(int seconds) {
		this.nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
		return this.reading.getAsDouble();
	}

	@Test
	void aTimerIsTheMeanSinceTheLastReading() {
		assertThat(readAfter(1)).as("no meter yet").isNaN();
		this.registry.timer("meter", "uri", "/a").record(Duration.ofMillis(100));
		this.registry.timer("meter", "uri", "/b").record(Duration.ofMillis(300));
		assertThat(readAfter(1)).isCloseTo(0.2, Offset.offset(1e-9));
		assertThat(readAfter(1)).as("nothing was recorded").isNaN();
		this.registry.timer("meter", "uri", "/b").record(Duration.ofMillis(500));
		assertThat(readAfter(1)).isCloseTo(0.5, Offset.offset(1e-9));
	}

	@Test
	void aCounterIsItsIncreasePerSecond() {
		this.registry.counter("meter").increment(10);
		assertThat(readAfter(2)).isEqualTo(5);
		assertThat(readAfter(1)).isZero();
	}

	@Test
	void gaugesAreAdded() {
		this.registry.gauge("meter", Tags.of("pool", "a"), 3);
		this.registry.gauge("meter", Tags.of("pool", "b"), 4);
		assertThat(readAfter(1)).isEqualTo(7);
	}

}
