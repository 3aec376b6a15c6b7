package io.gossip.revocation;

import java.time.Duration;

import io.gossip.GossipException.InvalidSetting;

/**
 * Settings of the revocations. A store, such as a database, has the list of the nodes
 * that must not serve, and each node reads this list regularly.
 *
 * @param interval time between two reads of the store, 100 ms or more
 * @param maxAge how long after the last successful read the list still counts as
 * confirmed; more than the interval
 * @param whenUnconfirmed what this instance does while the list is unconfirmed
 */
public record RevocationSettings(Duration interval, Duration maxAge, WhenUnconfirmed whenUnconfirmed) {

	private static final Duration INTERVAL_MIN = Duration.ofMillis(100);

	private static final Duration MAX_AGE_MAX = Duration.ofDays(365);

	public static final RevocationSettings DEFAULTS = new RevocationSettings(Duration.ofSeconds(10),
			Duration.ofMinutes(1), WhenUnconfirmed.SERVE);

	public RevocationSettings {
		if (interval.compareTo(INTERVAL_MIN) < 0) {
			throw new InvalidSetting("revocation.interval", interval, "must be 100ms or more");
		}
		if (maxAge.compareTo(interval) <= 0 || maxAge.compareTo(MAX_AGE_MAX) > 0) {
			throw new InvalidSetting("revocation.max-age", maxAge,
					"must be longer than revocation.interval, which is " + interval + ", and at most a year");
		}
	}

}
