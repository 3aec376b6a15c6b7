package io.gossip.boot.metrics;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MockClock;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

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

	@ParameterizedTest
	@EnumSource(names = { "SECONDS", "MILLISECONDS", "NANOSECONDS" })
	void timesAreInSecondsWhateverTheUnitOfTheRegistry(TimeUnit unit) {
		MeterRegistry both = new CompositeMeterRegistry().add(registryIn(unit)).add(registryIn(TimeUnit.MILLISECONDS));
		for (MeterRegistry each : List.of(registryIn(unit), both)) {
			each.timer("timer").record(Duration.ofMillis(200));
			FunctionTimer.builder("function", this, (self) -> 2, (self) -> 400, TimeUnit.MILLISECONDS).register(each);
			TimeGauge.builder("gauge", () -> 200, TimeUnit.MILLISECONDS).register(each);
			assertThat(List.of("timer", "function", "gauge"))
				.allSatisfy((name) -> assertThat(new MeterReading(each, name, this.nanos::get).getAsDouble()).as(name)
					.isCloseTo(0.2, Offset.offset(1e-9)));
		}
	}

	private static MeterRegistry registryIn(TimeUnit unit) {
		return new SimpleMeterRegistry() {

			@Override
			protected TimeUnit getBaseTimeUnit() {
				return unit;
			}

		};
	}

	@Test
	void aSummaryKeepsItsUnit() {
		MeterRegistry millis = registryIn(TimeUnit.MILLISECONDS);
		millis.summary("bytes").record(200);
		assertThat(new MeterReading(millis, "bytes", this.nanos::get).getAsDouble()).isEqualTo(200);
	}

	@Test
	void whatACounterHasCountedBeforeTheFirstReadingIsNoIncrease() {
		this.registry.counter("meter").increment(5000);
		assertThat(readAfter(1)).isNaN();
		this.registry.counter("meter").increment(10);
		assertThat(readAfter(2)).isEqualTo(5);
	}

	@Test
	void whatAFunctionHasCountedBeforeItsRegistrationIsNoIncrease() {
		AtomicLong count = new AtomicLong(5000);
		readAfter(1);
		this.registry.more().counter("meter", Tags.empty(), count);
		assertThat(readAfter(1)).isNaN();
		count.addAndGet(10);
		assertThat(readAfter(2)).isEqualTo(5);
	}

	@Test
	void aCounterIsItsIncreasePerSecond() {
		assertThat(readAfter(1)).as("no meter yet").isNaN();
		this.registry.counter("meter").increment(10);
		assertThat(readAfter(2)).isEqualTo(5);
		assertThat(readAfter(1)).isZero();
	}

	/** Such a registry shows the totals of its last step, which steady load repeats. */
	@Test
	void aStepRegistryHidesSteadyLoadFromTimersAndCountersButNotFromGauges() {
		MockClock clock = new MockClock();
		MeterRegistry steps = new SimpleMeterRegistry(Map.of("simple.mode", "step", "simple.step", "10s")::get, clock);
		steps.gauge("gauge", 3);
		List<MeterReading> readings = Stream.of("timer", "counter", "gauge")
			.map((name) -> new MeterReading(steps, name, clock::monotonicTime))
			.toList();
		List<Double> last = List.of();
		for (int second = 0; second < 35; second++) {
			steps.timer("timer").record(Duration.ofMillis(200));
			steps.counter("counter").increment();
			clock.addSeconds(1);
			last = readings.stream().map(MeterReading::getAsDouble).toList();
		}
		assertThat(steps.counter("counter").count()).isEqualTo(10);
		assertThat(last).containsExactly(Double.NaN, 0.0, 3.0);
	}

	@Test
	void gaugesAreAdded() {
		this.registry.gauge("meter", Tags.of("pool", "a"), 3);
		this.registry.gauge("meter", Tags.of("pool", "b"), 4);
		assertThat(readAfter(1)).isEqualTo(7);
	}

}
