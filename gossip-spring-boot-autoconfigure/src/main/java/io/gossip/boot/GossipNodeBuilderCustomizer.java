package io.gossip.boot;

import io.gossip.internal.runtime.NettyGossipCluster;

/**
 * A customizer for the node that the auto-configuration builds. Beans of this type can
 * set what no property can set, such as an event loop that the application shares with
 * the node. They are called after the auto-configuration has applied the properties, in
 * the order that {@code @Order} sets.
 */
@FunctionalInterface
public interface GossipNodeBuilderCustomizer {

	/**
	 * Customizes the node.
	 * @param builder the builder of the node
	 */
	void customize(NettyGossipCluster.Builder builder);

}
