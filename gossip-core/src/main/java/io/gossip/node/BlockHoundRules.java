package io.gossip.node;

import io.gossip.Internal;
import io.gossip.internal.feature.gauges.NodeGauges;
import io.gossip.internal.feature.ownership.NodeOwnership;
import io.gossip.internal.runtime.NodeRuntime;
import io.gossip.internal.transport.EventLoopScheduler;
import reactor.blockhound.BlockHound;
import reactor.blockhound.integration.BlockHoundIntegration;

/**
 * Tells BlockHound, if an application's tests install it, of the brief waits in methods
 * that reactive code cannot avoid. Methods that have an {@code Async} twin stay
 * forbidden.
 *
 * @hidden
 */
@Internal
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
