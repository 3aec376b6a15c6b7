package io.gossip.config;

import java.time.Duration;
import java.util.Map;

/**
 * A set of defaults for one kind of network. All members of a cluster should use the same
 * preset. A setting that is set explicitly overrides it.
 */
public enum Preset {

	/** For one data center or cloud region, with round trips of a few milliseconds. */
	LAN,

	/**
	 * For links between regions or over the internet. The node probes every 3 seconds,
	 * tolerates 15 seconds of silence, and waits longer for connections and answers.
	 */
	WAN,

	/**
	 * For several instances on a developer's machine. The node listens only on the
	 * loopback interface even if it has a key, finds a restarted seed sooner, and
	 * tolerates pauses of 10 minutes, such as a stop at a breakpoint. A killed process is
	 * still detected at once, because its connections close.
	 */
	LOCAL;

	/** Returns the defaults that differ from those of the settings themselves. */
	Map<Setting<?>, Object> defaults() {
		return switch (this) {
			case LAN -> Map.of();
			case WAN ->
				Map.of(Settings.PROBE_INTERVAL, Duration.ofSeconds(3), Settings.TOLERATED_PAUSE, Duration.ofSeconds(15),
						Settings.JOIN_TIMEOUT, Duration.ofSeconds(60), Settings.LEAVE_TIMEOUT, Duration.ofSeconds(10),
						AdvancedSettings.CONNECT_TIMEOUT, Duration.ofSeconds(10), AdvancedSettings.JOIN_ATTEMPT_TIMEOUT,
						Duration.ofSeconds(15), AdvancedSettings.DIVERGENCE_DELAY, Duration.ofSeconds(5));
			case LOCAL -> Map.of(Settings.BIND_ADDRESS, "127.0.0.1", Settings.TOLERATED_PAUSE, Duration.ofMinutes(10),
					AdvancedSettings.JOIN_MAX_RETRY_INTERVAL, Duration.ofSeconds(2), AdvancedSettings.HEALING_INTERVAL,
					Duration.ofSeconds(1));
		};
	}

}
