package io.gossip.boot.autoconfigure;

import io.gossip.ServiceMetadata;
import io.gossip.boot.lifecycle.NodeParticipant;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import org.jspecify.annotations.Nullable;

/**
 * Tells the startup checks whether the application uses jobs, cache invalidation or
 * ownership, which go wrong if an instance cannot reach the other instances. The checks
 * ask two questions:
 * <ul>
 * <li>What would go wrong if this instance had no seed on another host? If a feature is
 * in use, this record names the harm, and a deployed instance then fails to start.
 * <li>Must startup fail if a seed refuses this instance, even in protected mode, which
 * otherwise tolerates that? It must if there are jobs or caches with invalidation.
 * </ul>
 *
 * <p>
 * This record has no state. It asks the node each time and does not look for beans,
 * because an application can use these features without a bean, or in a child context.
 */
record BuiltInFeatures(GossipNode node) implements NodeParticipant {

	@Override
	public @Nullable String findHarmOfBeingAlone() {
		if (this.node.services().hasJobs()) {
			return "It has scheduled jobs, and every replica would run all of them.";
		}
		if (hasSharedCaches()) {
			return "It has shared caches, and every replica would miss the others' evictions.";
		}
		if (this.node.config().get(Settings.OWNERSHIP_ENABLED) && this.node.services().isOwnershipUsed()) {
			return "It uses Ownership, and every replica would own all keys.";
		}
		return null;
	}

	@Override
	public boolean needsItsCluster() {
		return this.node.services().hasJobs() || hasSharedCaches();
	}

	private boolean hasSharedCaches() {
		return this.node.services().libraryMetadata().containsKey(ServiceMetadata.CACHES);
	}

}
