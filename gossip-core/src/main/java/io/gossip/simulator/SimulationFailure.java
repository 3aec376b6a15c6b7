package io.gossip.simulator;

import io.gossip.simulator.internal.report.Durations;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if a simulation violates an invariant or fails validation. The message contains
 * the random seed and the virtual time. If the run was started from the command line, it
 * also contains the command that reproduces the run.
 */
public final class SimulationFailure extends AssertionError {

	private static final long serialVersionUID = 1L;

	SimulationFailure(SimulationSettings settings, long nowNanos, String violation, @Nullable Throwable cause) {
		super("scenario " + settings.scenario() + ", seed " + settings.seed() + ", at " + Durations.seconds(nowNanos)
				+ ": " + violation + ((settings.command().isEmpty()) ? "" : "\nreproduce: " + settings.command()),
				cause);
	}

}
