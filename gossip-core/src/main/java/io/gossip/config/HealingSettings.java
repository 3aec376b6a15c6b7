package io.gossip.config;

import java.time.Duration;

/**
 * Settings of healing: how the two sides of a partition find each other again.
 *
 * @param interval time between two attempts to find the other side. At each attempt, this
 * node pings one failed member, and one seed whose address belongs to no live member
 * @param retention how long this node remembers failed and left members. After that, it
 * no longer pings them
 */
public record HealingSettings(Duration interval, Duration retention) {

	public static final HealingSettings DEFAULTS = new HealingSettings(Duration.ofSeconds(10), Duration.ofHours(24));

	public HealingSettings withInterval(Duration interval) {
		return new HealingSettings(interval, this.retention);
	}

	public HealingSettings withRetention(Duration retention) {
		return new HealingSettings(this.interval, retention);
	}

}
