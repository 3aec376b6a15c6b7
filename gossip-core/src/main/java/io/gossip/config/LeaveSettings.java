package io.gossip.config;

import java.time.Duration;

/**
 * Settings of leaving.
 *
 * @param timeout how long a leaving node waits for other members to confirm that they
 * have received its message
 */
public record LeaveSettings(Duration timeout) {

	public static final LeaveSettings DEFAULTS = new LeaveSettings(Duration.ofSeconds(5));

	public LeaveSettings withTimeout(Duration timeout) {
		return new LeaveSettings(timeout);
	}

}
