package io.gossip.boot.autoconfigure;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.gossip.boot.GossipConnectionDetails;
import io.gossip.config.SeedProvider;
import io.gossip.node.GossipNode;

/**
 * Provides the seeds that the {@code gossip.seeds} and {@code gossip.seeds-file}
 * properties name. If {@code gossip.seeds} has a malformed seed, the application fails to
 * start. The file is read again at every attempt to join.
 */
final class PropertiesGossipConnectionDetails implements GossipConnectionDetails {

	private final List<String> seeds;

	PropertiesGossipConnectionDetails(GossipProperties properties) {
		List<String> all = new ArrayList<>(properties.seeds());
		// This builder only checks the seeds. Without it, a malformed seed would be found
		// only when the node joins.
		GossipNode.builder().seeds(all.toArray(String[]::new));
		Path file = PathSetting.parse("seeds-file", properties.seedsFile(), "a file");
		if (file != null) {
			// This adds only the path of the file, as one seed. The node reads the file
			// itself at each attempt to join.
			all.addAll(SeedProvider.ofFile(file).seeds());
		}
		this.seeds = List.copyOf(all);
	}

	@Override
	public List<String> getSeeds() {
		return this.seeds;
	}

}
