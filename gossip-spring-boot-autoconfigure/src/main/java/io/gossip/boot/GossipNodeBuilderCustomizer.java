package io.gossip.boot;

import io.gossip.node.GossipNode;

/**
 * Customizes the auto-configured node in ways that no property can, for example to share
 * an event loop with it. Beans of this type are called in {@code @Order}, after the
 * properties have been applied.
 */
@FunctionalInterface
public interface GossipNodeBuilderCustomizer {

	/** Customizes the builder of the node. */
	void customize(GossipNode.Builder builder);

}
