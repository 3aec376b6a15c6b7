package io.gossip.boot;

import java.util.Map;

import io.gossip.GossipCluster;

/**
 * Callback for contributing labels to the node's metadata that are known only at runtime.
 * Beans of this type are called in {@code @Order} before every start of the node, and an
 * exception fails that start. Use {@link GossipCluster#updateMetadata} for changes while
 * it runs.
 */
@FunctionalInterface
public interface MemberMetadataContributor {

	/**
	 * Adds labels, whose keys must not begin with {@code gossip.}.
	 * @param metadata the labels from the properties and from earlier contributors
	 */
	void contribute(Map<String, String> metadata);

}
