package io.gossip.internal.transport;

import io.gossip.internal.gauges.NodeGauges;
import io.gossip.internal.ownership.NodeOwnership;
import io.gossip.internal.runtime.NodeRuntime;
import reactor.blockhound.BlockHound;
import reactor.blockhound.integration.BlockHoundIntegration;

/**
 * Tells BlockHound, if an application's tests install it, of the brief waits in methods
 * that reactive code cannot avoid. Methods that have an {@code Async} twin stay
 * forbidden.
 */
public final class BlockHoundRules implements BlockHoundIntegration {

	@Override
	public void applyTo(BlockHound.Builder builder) {
		// These wait for the node thread, the first two only at their first use.
		builder.allowBlockingCallsInside(NodeOwnership.class.getName(), "use");
		builder.allowBlockingCallsInside(NodeGauges.class.getName(), "readings");
		builder.allowBlockingCallsInside(NodeRuntime.class.getName(), "updateMetadata");
		// A thread pool takes a lock when it grows.
		builder.allowBlockingCallsInside(EventLoopScheduler.class.getName(), "executeInBackground");
	}

}
