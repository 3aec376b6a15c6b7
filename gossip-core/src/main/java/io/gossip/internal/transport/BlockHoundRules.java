package io.gossip.internal.transport;

import reactor.blockhound.BlockHound;
import reactor.blockhound.integration.BlockHoundIntegration;

/**
 * Tells BlockHound, if an application's tests install it, of the brief waits in methods
 * that reactive code cannot avoid. Methods that have an {@code Async} twin stay
 * forbidden.
 */
public final class BlockHoundRules implements BlockHoundIntegration {

	private static final String INTERNAL = "io.gossip.internal.";

	@Override
	public void applyTo(BlockHound.Builder builder) {
		// These wait for the node thread, the first two only at their first use.
		builder.allowBlockingCallsInside(INTERNAL + "ownership.NodeOwnership", "use");
		builder.allowBlockingCallsInside(INTERNAL + "runtime.NodeGauges", "readings");
		builder.allowBlockingCallsInside(INTERNAL + "runtime.NodeRuntime", "updateMetadata");
		// A thread pool takes a lock when it grows.
		builder.allowBlockingCallsInside(EventLoopScheduler.class.getName(), "executeInBackground");
	}

}
