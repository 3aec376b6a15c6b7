package io.gossip.boot;

import io.gossip.config.GossipConfig;

/**
 * Callback for customizing the settings of the auto-configured node. Beans of this type
 * are called in {@code @Order}. The {@code gossip.*} properties are applied at order 0,
 * so a bean with a higher order, or without one, overrides them.
 */
@FunctionalInterface
public interface GossipConfigCustomizer {

	/** Customizes the settings, which already reflect all earlier customizers. */
	void customize(GossipConfig.Builder builder);

}
