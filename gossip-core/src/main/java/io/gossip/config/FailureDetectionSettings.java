package io.gossip.config;

import java.time.Duration;

/**
 * Settings of failure detection.
 *
 * @param probeInterval time between two probes, 10 ms or more
 * @param probeTimeout longest time that this node waits for an answer before it also
 * pings the silent member over a stream; at most half of the interval. The actual wait is
 * computed from measured round trips
 * @param indirectProbes how many other members this node asks to probe a silent member, 0
 * to 16
 * @param toleratedPause how long a member may pause, for example for a garbage
 * collection, without being declared failed; two probe intervals are always tolerated
 * @param maxSuspicionFactor how many times longer than its minimum a suspicion lasts if
 * no other member confirms it, 1 to 100
 * @param suspicionConfirmations how many confirmations shorten a suspicion to its
 * minimum, 0 to 8. A member confirms a suspicion if it gets no answer from the suspect
 * either. With zero, a single accuser is enough, as in plain SWIM
 * @param maxLocalHealth the worst local health score, 0 to 32. A node with a bad score
 * has problems of its own, so it probes more slowly. Zero switches local health off
 * @param zoneUnreachableTimeout how long a zone must be unreachable before its members
 * are declared failed; with zero, they are declared failed like members of any other zone
 * @param maxAnnouncedPause maximum time that this node waits for a member that has
 * announced a pause; with zero, this node ignores announcements
 */
public record FailureDetectionSettings(Duration probeInterval, Duration probeTimeout, int indirectProbes,
		Duration toleratedPause, int maxSuspicionFactor, int suspicionConfirmations, int maxLocalHealth,
		Duration zoneUnreachableTimeout, Duration maxAnnouncedPause) {

	public static final FailureDetectionSettings DEFAULTS = new FailureDetectionSettings(Duration.ofSeconds(1),
			Duration.ofMillis(500), 3, Duration.ofSeconds(2), 6, 3, 8, Duration.ofMinutes(6), Duration.ofMinutes(1));

	/**
	 * Returns the probe timeout that applies if only the probe interval is set: half of
	 * the interval, at most 500 ms.
	 * @param probeInterval the probe interval
	 */
	public static Duration defaultProbeTimeout(Duration probeInterval) {
		Duration half = probeInterval.dividedBy(2);
		return (half.compareTo(DEFAULTS.probeTimeout) < 0) ? half : DEFAULTS.probeTimeout;
	}

	/**
	 * Returns these settings with another probe interval. If the probe timeout is the
	 * default for the old interval, it becomes the default for the new one.
	 * @param probeInterval the probe interval
	 */
	public FailureDetectionSettings withProbeInterval(Duration probeInterval) {
		boolean isDefault = this.probeTimeout.equals(defaultProbeTimeout(this.probeInterval));
		return new FailureDetectionSettings(probeInterval,
				isDefault ? defaultProbeTimeout(probeInterval) : this.probeTimeout, this.indirectProbes,
				this.toleratedPause, this.maxSuspicionFactor, this.suspicionConfirmations, this.maxLocalHealth,
				this.zoneUnreachableTimeout, this.maxAnnouncedPause);
	}

	public FailureDetectionSettings withProbeTimeout(Duration probeTimeout) {
		return new FailureDetectionSettings(this.probeInterval, probeTimeout, this.indirectProbes, this.toleratedPause,
				this.maxSuspicionFactor, this.suspicionConfirmations, this.maxLocalHealth, this.zoneUnreachableTimeout,
				this.maxAnnouncedPause);
	}

	public FailureDetectionSettings withIndirectProbes(int indirectProbes) {
		return new FailureDetectionSettings(this.probeInterval, this.probeTimeout, indirectProbes, this.toleratedPause,
				this.maxSuspicionFactor, this.suspicionConfirmations, this.maxLocalHealth, this.zoneUnreachableTimeout,
				this.maxAnnouncedPause);
	}

	public FailureDetectionSettings withToleratedPause(Duration toleratedPause) {
		return new FailureDetectionSettings(this.probeInterval, this.probeTimeout, this.indirectProbes, toleratedPause,
				this.maxSuspicionFactor, this.suspicionConfirmations, this.maxLocalHealth, this.zoneUnreachableTimeout,
				this.maxAnnouncedPause);
	}

	public FailureDetectionSettings withMaxSuspicionFactor(int maxSuspicionFactor) {
		return new FailureDetectionSettings(this.probeInterval, this.probeTimeout, this.indirectProbes,
				this.toleratedPause, maxSuspicionFactor, this.suspicionConfirmations, this.maxLocalHealth,
				this.zoneUnreachableTimeout, this.maxAnnouncedPause);
	}

	public FailureDetectionSettings withSuspicionConfirmations(int suspicionConfirmations) {
		return new FailureDetectionSettings(this.probeInterval, this.probeTimeout, this.indirectProbes,
				this.toleratedPause, this.maxSuspicionFactor, suspicionConfirmations, this.maxLocalHealth,
				this.zoneUnreachableTimeout, this.maxAnnouncedPause);
	}

	public FailureDetectionSettings withMaxLocalHealth(int maxLocalHealth) {
		return new FailureDetectionSettings(this.probeInterval, this.probeTimeout, this.indirectProbes,
				this.toleratedPause, this.maxSuspicionFactor, this.suspicionConfirmations, maxLocalHealth,
				this.zoneUnreachableTimeout, this.maxAnnouncedPause);
	}

	public FailureDetectionSettings withZoneUnreachableTimeout(Duration zoneUnreachableTimeout) {
		return new FailureDetectionSettings(this.probeInterval, this.probeTimeout, this.indirectProbes,
				this.toleratedPause, this.maxSuspicionFactor, this.suspicionConfirmations, this.maxLocalHealth,
				zoneUnreachableTimeout, this.maxAnnouncedPause);
	}

	public FailureDetectionSettings withMaxAnnouncedPause(Duration maxAnnouncedPause) {
		return new FailureDetectionSettings(this.probeInterval, this.probeTimeout, this.indirectProbes,
				this.toleratedPause, this.maxSuspicionFactor, this.suspicionConfirmations, this.maxLocalHealth,
				this.zoneUnreachableTimeout, maxAnnouncedPause);
	}

}
