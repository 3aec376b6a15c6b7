package io.gossip;

import java.time.Duration;

/**
 * Cluster-wide metrics: measurements, such as the length of a queue, that the instances
 * of a service share with each other. Readings are piggybacked on probes and cost at most
 * 2.5 KB per second for each member, regardless of the cluster's size. Gauge names are
 * scoped by service, so two services can use the same name. Values are rounded to three
 * significant digits.
 *
 * @see Readings
 */
public interface Gauges {

	/** The age at which readings are discarded, and thus the limit for {@code maxAge}. */
	Duration LONGEST_MAX_AGE = Duration.ofSeconds(60);

	/**
	 * Shares a gauge of this member until the subscription is closed.
	 * @throws IllegalArgumentException if this node already shares a gauge of that name
	 * @throws GossipException.LimitReached if this node already shares 32 gauges
	 */
	Subscription share(SharedGauge gauge);

	/**
	 * Returns the readings of a gauge of this node's own service that are younger than
	 * {@code advanced.gauges.max-age} (30 seconds by default).
	 * @see #readings(String, Duration)
	 */
	Readings readings(String name);

	/**
	 * Returns the readings of a gauge of this node's own service, including its own. The
	 * result is refreshed once per second, and is empty while the node is not running. A
	 * call may block for up to a second if it is the first for this gauge and
	 * {@code maxAge}. It may also block if the gauge has not been read with this
	 * {@code maxAge} for a minute.
	 * @param maxAge the maximum age of a reading
	 * @throws IllegalArgumentException if the age is not positive or exceeds
	 * {@link #LONGEST_MAX_AGE}
	 */
	Readings readings(String name, Duration maxAge);

	/**
	 * Like {@link #readings(String)}, but for any service.
	 * @param service the {@linkplain Member#service() service} of the instances
	 */
	Readings readingsOf(String service, String name);

}
