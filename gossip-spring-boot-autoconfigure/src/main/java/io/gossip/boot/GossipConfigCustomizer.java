package io.gossip.boot;

import io.gossip.config.GossipConfig;

/**
 * Customizes the settings of the node. Beans of this type are called in {@code @Order}.
 * The {@code gossip.*} properties are applied at order 0, so a bean with a higher order,
 * or without one, overrides them.
 */
@FunctionalInterface
public interface GossipConfigCustomizer {

	/** Changes the settings that earlier customizers have made. */
	void customize(GossipConfig.Builder builder);

}
