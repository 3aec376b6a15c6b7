package io.gossip.boot.autoconfigure;

import java.util.List;

import io.gossip.boot.GossipConnectionDetails;

/**
 * Provides the seeds of {@code gossip.seeds}.
 */
final class PropertiesGossipConnectionDetails implements GossipConnectionDetails {

	private final List<String> seeds;

	PropertiesGossipConnectionDetails(GossipProperties properties) {
		this.seeds = properties.seeds().stream().filter((seed) -> !seed.isBlank()).toList();
	}

	@Override
	public List<String> getSeeds() {
		return this.seeds;
	}

}
