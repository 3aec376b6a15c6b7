package io.gossip.simulator.internal.world;

import java.util.Locale;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if a simulation violates an invariant or fails validation. The message contains
 * the random seed and the virtual time. If the run was started from the command line, it
 * also contains the command that reproduces the run.
 */
public final class SimulationFailure extends AssertionError {

	private static final long serialVersionUID = 1L;

	SimulationFailure(String scenario, long seed, String command, long nowNanos, String violation,
			@Nullable Throwable cause) {
		super("scenario " + scenario + ", seed " + seed + ", at " + seconds(nowNanos) + ": " + violation
				+ (command.isEmpty() ? "" : "\nreproduce: " + command), cause);
	}

	/** Formats a virtual time in seconds, such as {@code 12.345678901s}. */
	static String seconds(long nanos) {
		return String.format(Locale.ROOT, "%d.%09ds", nanos / 1_000_000_000L, nanos % 1_000_000_000L);
	}

}
