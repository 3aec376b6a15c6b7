package io.gossip.boot.endpoint;

import java.util.List;

import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.diagnostics.NodeStatus;

/**
 * The limit of one kind of traffic, and how often the node has reached it. Probes have no
 * limit.
 *
 * @param traffic {@code rumor} (membership updates), {@code message} (broadcasts),
 * {@code bulk} (anti-entropy) or {@code snapshot} (answers to joiners)
 * @param bytesPerSecond maximum bytes per second; the node may send more while many
 * members start at once
 * @param postponed how often the node sent something later because of the limit, or
 * referred a joiner to other members
 */
record BudgetDescriptor(String traffic, long bytesPerSecond, long postponed) {

	static List<BudgetDescriptor> of(NodeStatus status, GossipConfig config) {
		int rumorBytes = config.get(AdvancedSettings.MAX_RUMOR_TRAFFIC);
		return List.of(new BudgetDescriptor("rumor", rumorBytes, drops(status, "rumor-budget")),
				new BudgetDescriptor("message", AdvancedSettings.MESSAGES_FACTOR * rumorBytes,
						drops(status, "message-budget")),
				new BudgetDescriptor("bulk", config.get(AdvancedSettings.MAX_SYNC_TRAFFIC),
						drops(status, "bulk-budget")),
				new BudgetDescriptor("snapshot", config.get(AdvancedSettings.MAX_SNAPSHOT_TRAFFIC),
						drops(status, "snapshots-limit")));
	}

	private static long drops(NodeStatus status, String reason) {
		return status.drops().getOrDefault(reason, 0L);
	}

}
