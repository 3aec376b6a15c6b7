package io.gossip.internal.runtime;

import java.util.List;

import io.gossip.config.GossipConfig;
import io.gossip.NodeId;
import io.gossip.config.SeedProvider;
import io.gossip.diagnostics.ProtocolObserver;
import io.netty.channel.EventLoopGroup;
import org.jspecify.annotations.Nullable;

/**
 * The settings and objects that {@link NettyGossipCluster} passes to each run.
 *
 * @param start the settings, and when the run began
 * @param id the identity of the node
 * @param seeds the source of seeds, null if there are none
 * @param observer the observer that the application has set
 * @param group the shared event loops, null if each run has its own event loop
 * @param application the listeners, values and gauges of the application
 * @param sentinels the names of the members whose view this node compares with its own
 */
record RunPlan(StartTime start, NodeId id, @Nullable SeedProvider seeds, ProtocolObserver observer,
		@Nullable EventLoopGroup group, ApplicationSide application, List<String> sentinels) {

	GossipConfig config() {
		return this.start.config();
	}

}
