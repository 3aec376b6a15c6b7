package io.gossip.simulator.internal.world;

import java.util.Map;
import java.util.SortedMap;

import io.gossip.ServiceMetadata;
import io.gossip.config.GossipConfig;
import io.gossip.internal.protocol.MemberMetadata;

/**
 * The default HTTP host of a simulated node, whose address is invented, whereas the
 * servers of its application are real. A node without a server does not publish it, so
 * that its packets are as small as those of a real node.
 */
final class LoopbackHost {

	static final String NAME = "127.0.0.1";

	private LoopbackHost() {
	}

	/** Returns what a node without a runtime publishes. */
	static SortedMap<String, String> metadataOf(GossipConfig config) {
		SortedMap<String, String> metadata = MemberMetadata.of(config);
		removeIfUnused(metadata);
		return metadata;
	}

	static void removeIfUnused(Map<String, String> metadata) {
		if (ServiceMetadata.portOf(metadata) == null && !metadata.containsKey(ServiceMetadata.MANAGEMENT_PORT)) {
			metadata.remove(ServiceMetadata.HTTP_HOST, NAME);
		}
	}

}
