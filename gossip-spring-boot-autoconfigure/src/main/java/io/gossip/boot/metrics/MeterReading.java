package io.gossip.boot.metrics;

import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Statistic;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.Timer;

/**
 * Turns all meters of one name into the one number that this node shares with the other
 * members. For timers and summaries, this is the mean of what was recorded since the last
 * reading, for counters the increase per second, and for gauges the sum. Times are in
 * seconds, because the base units of registries differ and members compare their numbers.
 */
final class MeterReading implements DoubleSupplier {

	private static final double SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final MeterRegistry registry;

	private final String name;

	private final LongSupplier nanoTime;

	private Totals last = new Totals();

	private long lastNanos;

	private boolean hasRead;

	MeterReading(MeterRegistry registry, String name, LongSupplier nanoTime) {
		this.registry = registry;
		this.name = name;
		this.nanoTime = nanoTime;
	}

	/** Returns the number, {@code NaN} if there is no meter or nothing was recorded. */
	@Override
	public double getAsDouble() {
		Totals now = new Totals();
		for (Meter meter : this.registry.find(this.name).meters()) {
			now.add(meter);
		}
		long nowNanos = this.nanoTime.getAsLong();
		double count = now.count - this.last.count;
		double total = now.total - this.last.total;
		double seconds = (nowNanos - this.lastNanos) / SECOND_NANOS;
		// A counter has a past at the first reading, and a function whenever it appears.
		boolean hasBaseline = this.hasRead && now.functionCounters == this.last.functionCounters;
		this.hasRead = true;
		this.last = now;
		this.lastNanos = nowNanos;
		if (now.hasTotal) {
			return (count > 0) ? total / count : Double.NaN;
		}
		if (now.hasCount) {
			return (hasBaseline && count >= 0) ? count / seconds : Double.NaN;
		}
		return now.hasValue ? now.value : Double.NaN;
	}

	/** The sums of the measurements of all meters. */
	private static final class Totals {

		private double count;

		private boolean hasCount;

		private double total;

		private boolean hasTotal;

		private double value;

		private boolean hasValue;

		private int functionCounters;

		private void add(Meter meter) {
			this.functionCounters += (meter instanceof FunctionCounter) ? 1 : 0;
			switch (meter) {
				case Timer timer -> {
					add(Statistic.COUNT, (double) timer.count());
					add(Statistic.TOTAL_TIME, timer.totalTime(TimeUnit.SECONDS));
				}
				case FunctionTimer timer -> {
					add(Statistic.COUNT, timer.count());
					add(Statistic.TOTAL_TIME, timer.totalTime(TimeUnit.SECONDS));
				}
				case TimeGauge gauge -> add(Statistic.VALUE, gauge.value(TimeUnit.SECONDS));
				default ->
					meter.measure().forEach((measurement) -> add(measurement.getStatistic(), measurement.getValue()));
			}
		}

		private void add(Statistic statistic, double number) {
			if (Double.isNaN(number)) {
				return;
			}
			switch (statistic) {
				case COUNT -> {
					this.count += number;
					this.hasCount = true;
				}
				case TOTAL, TOTAL_TIME -> {
					this.total += number;
					this.hasTotal = true;
				}
				case VALUE, ACTIVE_TASKS -> {
					this.value += number;
					this.hasValue = true;
				}
				default -> {
					// A maximum or a duration cannot be added.
				}
			}
		}

	}

}
