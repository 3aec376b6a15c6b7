package io.gossip.boot;

import java.util.Map;

import io.gossip.GossipCluster;

/**
 * Adds metadata that is known only at run time to what the node publishes to all members.
 * Beans of this type are called in {@code @Order} before every start of the node, and an
 * exception fails that start. Use {@link GossipCluster#updateMetadata} for changes while
 * it runs.
 */
@FunctionalInterface
public interface MemberMetadataContributor {

	/**
	 * Adds entries to the given metadata, which has those of the earlier contributors.
	 */
	void contribute(Map<String, String> metadata);

}
