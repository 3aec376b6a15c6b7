package io.gossip;

import java.util.Objects;
import java.util.function.DoubleSupplier;

/**
 * A measurement that this member shares with the others, such as the length of a queue.
 * Pass it to {@link Gauges#share}, or make it a Spring bean.
 */
public final class SharedGauge {

	private final String name;

	private final DoubleSupplier value;

	private SharedGauge(String name, DoubleSupplier value) {
		this.name = Objects.requireNonNull(name, "name");
		this.value = Objects.requireNonNull(value, "value");
	}

	/**
	 * Creates a gauge to pass to {@link Gauges#share} or to declare as a bean.
	 * @param name the name, which must be the same on all instances of the service
	 * @param value returns the current value, for example {@code queue::size}. It is
	 * called about once per second and must not block. {@code NaN} means that no value is
	 * currently available.
	 */
	public static SharedGauge of(String name, DoubleSupplier value) {
		return new SharedGauge(name, value);
	}

	/** Returns the name of the gauge. */
	public String name() {
		return this.name;
	}

	/** Returns the source of the current value. */
	public DoubleSupplier value() {
		return this.value;
	}

}
