package io.gossip.boot;

import io.gossip.config.GossipConfig;

/**
 * A customizer for the settings of the node. Beans of this type are called in the order
 * that {@code @Order} sets. The library's own customizer, which applies the
 * {@code gossip.*} properties, has order 0. So beans with a higher order, or without one,
 * can override the properties.
 */
@FunctionalInterface
public interface GossipConfigCustomizer {

	/**
	 * Changes the settings.
	 * @param builder the settings so far, which this method changes
	 */
	void customize(GossipConfig.Builder builder);

}
