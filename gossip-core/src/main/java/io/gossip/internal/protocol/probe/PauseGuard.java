package io.gossip.internal.protocol.probe;

/**
 * Detects that this process was paused, for example by a garbage collection or a
 * suspended machine. The sign is a timer that fires much too late. If this node missed
 * answers during the pause, that proves nothing about other members.
 */
public final class PauseGuard {

	private final long thresholdNanos;

	/**
	 * Creates a detector.
	 * @param thresholdNanos the maximum delay of a timer that does not count as a pause
	 */
	public PauseGuard(long thresholdNanos) {
		this.thresholdNanos = thresholdNanos;
	}

	/**
	 * Returns how long this process was paused.
	 * @param nowNanos the current time
	 * @param deadlineNanos when the timer was due
	 * @return the pause in nanoseconds, or zero if the delay is within the threshold
	 */
	public long stallNanos(long nowNanos, long deadlineNanos) {
		long late = nowNanos - deadlineNanos;
		return (late > this.thresholdNanos) ? late : 0;
	}

}
