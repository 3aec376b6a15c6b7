package io.gossip.boot;

import java.util.Map;

import io.gossip.GossipCluster;

/**
 * Callback for contributing node metadata that is known only at runtime. Beans of this
 * type are called in {@code @Order} before every start of the node, and an exception
 * fails that start. Use {@link GossipCluster#updateMetadata} for changes while it runs.
 */
@FunctionalInterface
public interface MemberMetadataContributor {

	/**
	 * Adds entries to the metadata, which already contains those of earlier contributors.
	 */
	void contribute(Map<String, String> metadata);

}
