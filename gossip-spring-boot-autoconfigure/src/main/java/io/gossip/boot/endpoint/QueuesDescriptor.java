package io.gossip.boot.endpoint;

import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.diagnostics.NodeStatus;

/**
 * The lengths of the queues and their limits.
 *
 * @param rumors membership updates that wait to be sent
 * @param maxRumors the maximum number of waiting updates
 * @param oldestRumorMillis the age of the oldest update that waits to be sent, or 0 if
 * none waits
 * @param broadcasts broadcasts that wait to be sent to other members
 * @param maxBroadcasts the maximum number of waiting broadcasts
 * @param events membership events that wait for listeners
 * @param maxEvents how many events may wait before events about the same member are
 * merged
 * @param eventsCoalesced how many events were merged because listeners were too slow
 * @param listenerErrors how many exceptions listeners threw
 */
record QueuesDescriptor(int rumors, int maxRumors, long oldestRumorMillis, int broadcasts, int maxBroadcasts,
		int events, int maxEvents, long eventsCoalesced, long listenerErrors) {

	static QueuesDescriptor of(NodeStatus status, GossipConfig config) {
		return new QueuesDescriptor(status.rumorsQueued(), config.get(AdvancedSettings.MAX_RUMORS),
				status.oldestRumorAge().toMillis(), status.messagesQueued(),
				config.get(AdvancedSettings.MAX_QUEUED_BROADCASTS), status.eventsQueued(),
				config.get(AdvancedSettings.MAX_QUEUED_EVENTS), status.eventsCoalesced(), status.listenerErrors());
	}

}
