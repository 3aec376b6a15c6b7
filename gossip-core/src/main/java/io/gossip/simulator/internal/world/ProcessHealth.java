package io.gossip.simulator.internal.world;

import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;

/**
 * Knows whether other nodes may rightly suspect a process or declare it failed, because
 * it was stopped, paused or slow a short time ago.
 */
public final class ProcessHealth {

	/** How long a process counts as unhealthy after a stop, pause or slowdown. */
	public static final long CONVALESCENCE_NANOS = Duration.ofSeconds(10).toNanos();

	private final LongSupplier clock;

	private final Supplier<GossipConfig> config;

	private long pausedSinceNanos;

	/** The time at which the current pause ends, or zero if the process is not paused. */
	private long pauseEndNanos;

	private long unwellUntilNanos;

	private long excusedUntilNanos;

	ProcessHealth(LongSupplier clock, Supplier<GossipConfig> config) {
		this.config = config;
		this.clock = clock;
	}

	/**
	 * Records that the process pauses until the given time. If it is already paused, the
	 * later end counts.
	 */
	void onPause(long endNanos) {
		if (!isPaused()) {
			this.pausedSinceNanos = this.clock.getAsLong();
		}
		this.pauseEndNanos = Math.max(this.pauseEndNanos, endNanos);
	}

	boolean isPaused() {
		return this.pauseEndNanos > 0;
	}

	/** Returns whether the time has come at which the current pause ends. */
	boolean isPauseOver() {
		return this.clock.getAsLong() >= this.pauseEndNanos;
	}

	void onResume() {
		this.pauseEndNanos = 0;
		this.unwellUntilNanos = this.clock.getAsLong() + CONVALESCENCE_NANOS;
		if (isPauseTooLong()) {
			onRecovery();
		}
	}

	/** Records that the process handles waiting inputs, which may outlast a slowdown. */
	void onBacklog() {
		this.unwellUntilNanos = this.clock.getAsLong() + CONVALESCENCE_NANOS;
	}

	/**
	 * Records that the process has just started or stopped, runs at another speed, or was
	 * paused for too long.
	 */
	void onRecovery() {
		this.unwellUntilNanos = this.clock.getAsLong() + CONVALESCENCE_NANOS;
		this.excusedUntilNanos = this.unwellUntilNanos;
	}

	/**
	 * Returns whether it would be wrong to suspect the process, if it now runs at normal
	 * speed.
	 */
	boolean isWell() {
		return this.clock.getAsLong() >= this.unwellUntilNanos;
	}

	/** Returns whether it would be wrong to declare the process failed. */
	boolean mustLive() {
		return this.clock.getAsLong() >= this.excusedUntilNanos && !(isPaused() && isPauseTooLong());
	}

	private boolean isPauseTooLong() {
		return this.clock.getAsLong()
				- this.pausedSinceNanos > this.config.get().get(Settings.TOLERATED_PAUSE).toNanos();
	}

}
