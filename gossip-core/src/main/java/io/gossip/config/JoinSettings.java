package io.gossip.config;

import java.time.Duration;

/**
 * Settings of joining.
 *
 * @param initialRetryInterval pause after the first attempt to join, if no seed answers
 * @param maxRetryInterval longest pause between two attempts; the node never stops trying
 * @param attemptTimeout how long one attempt waits for an answer
 * @param maxSnapshotTrafficPerSecond maximum bytes that this node sends to joiners per
 * second, 65,536 or more. If the records of all members together are larger, the limit
 * rises to their size, so that a joiner can receive them within about a second
 */
public record JoinSettings(Duration initialRetryInterval, Duration maxRetryInterval, Duration attemptTimeout,
		int maxSnapshotTrafficPerSecond) {

	public static final JoinSettings DEFAULTS = new JoinSettings(Duration.ofMillis(500), Duration.ofSeconds(30),
			Duration.ofSeconds(3), 512 * 1024);

	public JoinSettings withInitialRetryInterval(Duration initialRetryInterval) {
		return new JoinSettings(initialRetryInterval, this.maxRetryInterval, this.attemptTimeout,
				this.maxSnapshotTrafficPerSecond);
	}

	public JoinSettings withMaxRetryInterval(Duration maxRetryInterval) {
		return new JoinSettings(this.initialRetryInterval, maxRetryInterval, this.attemptTimeout,
				this.maxSnapshotTrafficPerSecond);
	}

	public JoinSettings withAttemptTimeout(Duration attemptTimeout) {
		return new JoinSettings(this.initialRetryInterval, this.maxRetryInterval, attemptTimeout,
				this.maxSnapshotTrafficPerSecond);
	}

	public JoinSettings withMaxSnapshotTrafficPerSecond(int maxSnapshotTrafficPerSecond) {
		return new JoinSettings(this.initialRetryInterval, this.maxRetryInterval, this.attemptTimeout,
				maxSnapshotTrafficPerSecond);
	}

}
