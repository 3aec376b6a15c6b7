package io.gossip.boot.endpoint;

import java.util.List;
import java.util.Map;

import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.diagnostics.NodeStatus;
import org.jspecify.annotations.Nullable;

/**
 * The state of the protocol on this node.
 *
 * @param isolated whether all other members are silent, or no seed was reached in time
 * @param silentTogether the members that went silent together, which may be a partition
 * @param joinAttempts how many attempts to join the node has begun since it last saw
 * another member
 * @param localHealth the local health score: 0 is best, and the score rises while this
 * node is slow or misses packets
 * @param maxLocalHealth the worst possible local health score, from the settings
 * @param divergence the share of the members heard recently whose view hash differs from
 * this node's. Suspicions do not change a view hash
 * @param divergentPeers the number of those members
 * @param suspicionsPerMinute how many times a member became suspect within the last
 * minute
 * @param suspicions how many times a member became suspect since the start
 * @param suspicionsRefuted how many of these suspicions the suspected members refuted
 * @param failures how many members were declared failed since the start
 * @param failuresRefuted how many of these members came back without a restart. They had
 * not crashed
 * @param drops how often this node dropped a packet or skipped some work, by reason
 * @param duplicate the address of another live process with the name of this node, or
 * null if there is none
 * @param warnings the problems that an operator should solve, one sentence each
 * @param failure the internal error that stopped the node, or null if there is none
 */
record StatusDescriptor(boolean isolated, List<String> silentTogether, int joinAttempts, int localHealth,
		int maxLocalHealth, double divergence, int divergentPeers, int suspicionsPerMinute, long suspicions,
		long suspicionsRefuted, long failures, long failuresRefuted, Map<String, Long> drops,
		@Nullable String duplicate, List<String> warnings, @Nullable String failure) {

	static StatusDescriptor of(NodeStatus status, GossipConfig config, List<String> warnings) {
		return new StatusDescriptor(status.isolated(), status.silentTogether(), status.joinAttempts(),
				status.localHealth(), config.get(AdvancedSettings.MAX_LOCAL_HEALTH), status.divergence(),
				status.divergentPeers(), status.suspicionsPerMinute(), status.suspicions(), status.suspicionsRefuted(),
				status.failures(), status.failuresRefuted(), status.drops(),
				(status.duplicate() != null) ? status.duplicate().toString() : null, warnings,
				(status.failure() != null) ? status.failure().toString() : null);
	}

}
