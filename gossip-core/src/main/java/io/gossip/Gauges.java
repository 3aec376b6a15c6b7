package io.gossip;

import java.time.Duration;

/**
 * Measurements that the members share, such as the length of a queue. They are
 * piggybacked on probes, and cost at most 2.5 KB per second and member in a cluster of
 * any size.
 *
 * <p>
 * With up to about a hundred members, each one knows the readings of all others, nearly
 * all younger than ten seconds. In a larger cluster it knows a random sample. Values are
 * rounded to about two digits, and a cluster can share 16 gauges.
 */
public interface Gauges {

	/** The age at which readings are forgotten. */
	Duration LONGEST_MAX_AGE = Duration.ofSeconds(60);

	/**
	 * Shares a gauge of this member until the subscription is closed.
	 * @throws IllegalArgumentException if this node already shares a gauge of that name
	 * @throws GossipException.LimitReached if this node already shares 16 gauges
	 */
	Subscription share(SharedGauge gauge);

	/**
	 * Returns the readings of a gauge, including this node's own, that are younger than
	 * {@code advanced.gauges.max-age} (30 seconds by default).
	 * @see #readings(String, Duration)
	 */
	Readings readings(String name);

	/**
	 * Returns the readings of a gauge, including this node's own. The result is refreshed
	 * once per second, and is empty while the node is not running. Only the first call
	 * for a gauge may block, for at most a second.
	 * @param maxAge the maximum age of a reading
	 * @throws IllegalArgumentException if the age is not positive or exceeds
	 * {@link #LONGEST_MAX_AGE}
	 */
	Readings readings(String name, Duration maxAge);

}
