package io.gossip;

import java.util.Objects;
import java.util.function.DoubleSupplier;

/**
 * A measurement that this member shares with the others, such as the length of a queue.
 * Pass it to {@link Gauges#share}, or make it a Spring bean.
 *
 * @param name the name of the gauge, which must be the same on all instances of the
 * service
 * @param value returns the current value. It is called about once per second and must not
 * block. {@code NaN} means that no value is currently available.
 */
public record SharedGauge(String name, DoubleSupplier value) {

	public SharedGauge {
		Objects.requireNonNull(name, "name");
		Objects.requireNonNull(value, "value");
	}

	/**
	 * Creates a gauge to pass to {@link Gauges#share} or to declare as a bean.
	 * @param name the name, which must be the same on all instances of the service
	 * @param value returns the current value, for example {@code queue::size}
	 */
	public static SharedGauge of(String name, DoubleSupplier value) {
		return new SharedGauge(name, value);
	}

}
