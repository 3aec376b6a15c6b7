package io.gossip.simulator.internal.world;

import java.time.Duration;
import java.util.concurrent.Future;

/**
 * The threads on which a simulation runs application code. By default that is the
 * simulation's own, on which a call that blocks processes the events meanwhile, so that
 * only the innermost of several such calls can return.
 */
public interface Threads {

	/** Runs a background task of a node until it ends or blocks. */
	default void run(Runnable task) {
		task.run();
	}

	/**
	 * Blocks the calling thread until a future is done or some virtual time has passed.
	 * @return false at once if the caller has to process the events itself
	 */
	default boolean park(Future<?> future, Duration timeout) {
		return false;
	}

}
