package io.gossip.internal.protocol.probe;

import java.time.Duration;

import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;

/**
 * Tells whether this process is too busy to take part: it handles packets so late that
 * the others have probably declared it failed by then. The sign is a timer that stays
 * overdue. After that, the process must keep up for as long as it was too busy, but at
 * most for {@link #MAX_RECOVERY_NANOS}. Otherwise it would come back, get more packets
 * and fail again.
 */
public final class OverloadDetector {

	/**
	 * After a pause, a process handles all packets that have arrived meanwhile within
	 * this time, so it counts as too busy only if it takes longer.
	 */
	private static final long CATCHING_UP_NANOS = Duration.ofMillis(250).toNanos();

	/** The maximum time for which a process must keep up. */
	private static final long MAX_RECOVERY_NANOS = Duration.ofSeconds(8).toNanos();

	private final long limitNanos;

	private boolean isOverdue;

	/** Since when the next timer has been overdue. */
	private long overdueSinceNanos;

	/** Whether this process is late, or has to keep up for a while. */
	private boolean isLate;

	/** When this process handled the first packet too late. */
	private long lateSinceNanos;

	/** When this process handled the last packet too late. */
	private long lateUntilNanos;

	/**
	 * The process starts out as not busy. A timer may be overdue for as long as others
	 * tolerate silence.
	 */
	public OverloadDetector(GossipConfig settings) {
		this.limitNanos = Math.max(settings.get(Settings.TOLERATED_PAUSE).toNanos(),
				2 * settings.get(Settings.PROBE_INTERVAL).toNanos());
	}

	/**
	 * Records that this process handles a packet or a timer.
	 * @param sinceNanos since when the next timer has been overdue, or when it will be
	 * due
	 */
	public void onStep(long nowNanos, long sinceNanos) {
		boolean isDue = nowNanos - sinceNanos >= 0;
		if (!isDue || !this.isOverdue) {
			this.overdueSinceNanos = sinceNanos;
		}
		this.isOverdue = isDue;
		if (nowNanos - this.overdueSinceNanos > this.limitNanos) {
			this.lateSinceNanos = this.isLate ? this.lateSinceNanos : nowNanos;
			this.lateUntilNanos = nowNanos;
			this.isLate = true;
		}
		else if (this.isLate) {
			this.isLate = nowNanos - this.lateUntilNanos < Math.min(lateNanos(), MAX_RECOVERY_NANOS);
		}
	}

	/** Records that the timers that are due fire now. */
	public void onTimers() {
		this.isOverdue = false;
	}

	private long lateNanos() {
		return this.lateUntilNanos - this.lateSinceNanos;
	}

	/** Returns whether this process is too busy to take part. */
	public boolean isTooLong() {
		return this.isLate && lateNanos() > CATCHING_UP_NANOS;
	}

}
