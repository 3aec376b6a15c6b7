package io.gossip.boot;

import java.util.List;

import io.gossip.config.SeedProvider;

import org.springframework.boot.autoconfigure.service.connection.ConnectionDetails;

/**
 * Provides the seeds through which the node joins. A bean of this type replaces the
 * {@code gossip.seeds} property. Tests ignore it unless {@code gossip.test.seed-beans} is
 * true, so that they never join a real cluster.
 */
@FunctionalInterface
public interface GossipConnectionDetails extends ConnectionDetails {

	/**
	 * Returns the current seeds. The node calls this method before each attempt to join,
	 * and regularly afterwards. It runs on a background thread and may block.
	 * @return the seeds in one of the forms that {@link SeedProvider} lists; empty if
	 * there are none
	 */
	List<String> getSeeds();

}
