package io.gossip.simulator;

import io.gossip.config.Settings;

/**
 * Knows whether other nodes may rightly suspect a process or declare it failed, because
 * it was stopped, paused or slow a short time ago.
 */
final class ProcessHealth {

	private final World world;

	private final SimulatedNode node;

	private long pausedSinceNanos;

	/** The time at which the current pause ends, or zero if the process is not paused. */
	private long pauseEndNanos;

	private long unwellUntilNanos;

	private long excusedUntilNanos;

	ProcessHealth(World world, SimulatedNode node) {
		this.node = node;
		this.world = world;
	}

	/**
	 * Records that the process pauses until the given time. If it is already paused, the
	 * later end counts.
	 */
	void onPause(long endNanos) {
		if (!isPaused()) {
			this.pausedSinceNanos = this.world.nowNanos();
		}
		this.pauseEndNanos = Math.max(this.pauseEndNanos, endNanos);
	}

	boolean isPaused() {
		return this.pauseEndNanos > 0;
	}

	/** Returns whether the time has come at which the current pause ends. */
	boolean isPauseOver() {
		return this.world.nowNanos() >= this.pauseEndNanos;
	}

	void onResume() {
		this.pauseEndNanos = 0;
		this.unwellUntilNanos = this.world.nowNanos() + World.CONVALESCENCE_NANOS;
		if (isPauseTooLong()) {
			onRecovery();
		}
	}

	/**
	 * Records that the process has just started or stopped, runs at another speed, or was
	 * paused for too long.
	 */
	void onRecovery() {
		this.unwellUntilNanos = this.world.nowNanos() + World.CONVALESCENCE_NANOS;
		this.excusedUntilNanos = this.unwellUntilNanos;
	}

	/**
	 * Returns whether it would be wrong to suspect the process, if it now runs at normal
	 * speed.
	 */
	boolean isWell() {
		return this.world.nowNanos() >= this.unwellUntilNanos;
	}

	/** Returns whether it would be wrong to declare the process failed. */
	boolean mustLive() {
		return this.world.nowNanos() >= this.excusedUntilNanos && !(isPaused() && isPauseTooLong());
	}

	private boolean isPauseTooLong() {
		return this.world.nowNanos()
				- this.pausedSinceNanos > this.node.config().get(Settings.TOLERATED_PAUSE).toNanos();
	}

}
