package io.gossip.simulator.internal.world;

import io.gossip.simulator.internal.network.NetworkNode;
import org.jspecify.annotations.Nullable;

/** Detects a node that runs its timers endlessly while virtual time stands still. */
final class LivelockGuard {

	private static final int MAX_TIMER_STEPS = 10_000;

	private long instantNanos = -1;

	private int node;

	private int steps;

	/**
	 * Counts a step in which a node runs its timers.
	 * @return the violation if the node made too many such steps in a row at the same
	 * virtual time, otherwise null
	 */
	@Nullable String onTimerStep(long nowNanos, NetworkNode stepped) {
		if (this.instantNanos != nowNanos || this.node != stepped.index()) {
			this.instantNanos = nowNanos;
			this.node = stepped.index();
			this.steps = 0;
		}
		return (++this.steps > MAX_TIMER_STEPS)
				? stepped.name() + " made " + MAX_TIMER_STEPS + " timer steps at one instant" : null;
	}

}
