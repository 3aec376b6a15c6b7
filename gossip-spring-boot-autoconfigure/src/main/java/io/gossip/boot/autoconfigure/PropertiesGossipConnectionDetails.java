package io.gossip.boot.autoconfigure;

import java.util.List;

import io.gossip.boot.GossipConnectionDetails;
import io.gossip.node.GossipNode;

/**
 * Provides the seeds of {@code gossip.seeds}, and fails the start if one is malformed.
 */
final class PropertiesGossipConnectionDetails implements GossipConnectionDetails {

	private final List<String> seeds;

	PropertiesGossipConnectionDetails(GossipProperties properties) {
		this.seeds = List.copyOf(properties.seeds());
		// This builder only checks the seeds. Without it, a malformed seed would be found
		// only when the node joins.
		GossipNode.builder().seeds(this.seeds.toArray(String[]::new));
	}

	@Override
	public List<String> getSeeds() {
		return this.seeds;
	}

}
