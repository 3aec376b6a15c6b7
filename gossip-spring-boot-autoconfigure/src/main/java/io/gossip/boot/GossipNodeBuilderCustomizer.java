package io.gossip.boot;

import io.gossip.node.GossipNode;

/**
 * Callback for customizing the auto-configured node beyond what properties allow, for
 * example to share an event loop with it. Beans of this type are called in
 * {@code @Order}, after the properties have been applied.
 */
@FunctionalInterface
public interface GossipNodeBuilderCustomizer {

	void customize(GossipNode.Builder builder);

}
