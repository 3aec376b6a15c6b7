package io.gossip.boot.endpoint;

import java.time.Instant;
import java.util.List;
import java.util.Map;

import io.gossip.boot.cache.CachesDescriptor;
import io.gossip.diagnostics.SecurityStatus;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The cluster as this node knows it.
 *
 * @param time the time of this answer
 * @param version a text that changes whenever members or events change. A client can send
 * it with the next request. If nothing has changed, members, events and settings are then
 * left out
 * @param node this node
 * @param cluster the name of the cluster
 * @param viewHash the hash of the members that this node sees; nodes with equal view
 * hashes have the same members
 * @param members all known members, this node included; null if the client already has
 * this version
 * @param zones the zones of these members
 * @param status the state of the protocol
 * @param queues how many updates, broadcasts and events wait
 * @param budgets the traffic limits
 * @param security how the node encrypts its packets, with the ids of its keys
 * @param sentinels the members whose view this node compares with its own
 * @param spread how long updates took to reach this node, or null if there were none
 * @param views which members hold which view, the view of this node first
 * @param jobs the scheduled jobs of this node's service
 * @param caches the caches of this instance
 * @param ownership the owners of the keys that this application uses
 * @param values who set the cluster values that changed last, newest first
 * @param events recent events, newest first; null if the client already has this version
 * @param settings the effective value of each property, without secrets; null if the
 * client already has this version
 */
record GossipDescriptor(Instant time, String version, NodeDescriptor node, String cluster, String viewHash,
		@Nullable List<MemberDescriptor> members, List<ZoneDescriptor> zones, StatusDescriptor status,
		QueuesDescriptor queues, List<BudgetDescriptor> budgets, SecurityStatus security,
		List<SentinelDescriptor> sentinels, @Nullable SpreadDescriptor spread, List<ViewDescriptor> views,
		List<JobDescriptor> jobs, CachesDescriptor caches, OwnershipDescriptor ownership, List<ValueDescriptor> values,
		@Nullable List<EventDescriptor> events,
		@Nullable Map<String, String> settings) implements OperationResponseBody {
}
