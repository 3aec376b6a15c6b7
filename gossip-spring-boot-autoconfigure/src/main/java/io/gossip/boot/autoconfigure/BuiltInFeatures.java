package io.gossip.boot.autoconfigure;

import io.gossip.ServiceMetadata;
import io.gossip.boot.lifecycle.NodeParticipant;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import org.jspecify.annotations.Nullable;

/**
 * Speaks for jobs, shared caches and ownership. It asks the node, because an application
 * can use them without a bean, or in a child context.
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
