package io.gossip.diagnostics;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.gossip.Internal;
import io.gossip.NodeId;
import io.gossip.Zone;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of what a node has observed about other members, beyond its view.
 *
 * @param stateAges how long each known member has been in its current state. An age stops
 * growing at 24 days, and restarts from zero after 49.
 * @param accusers for each suspected member, the members whose probes it did not answer,
 * starting with the first accuser
 * @param heard the latest view hash of each member that sent one recently, newest first
 * @param roundTrips the mean round-trip time of pings to the members of each zone
 * @param updateAges how long recent updates took to reach this node, or null if there
 * were none
 * @param tcpFails the live members to which TCP connections from this node fail or stall.
 * The node also reports these members in a warning.
 */
public record Observations(Map<NodeId, Duration> stateAges, Map<NodeId, List<NodeId>> accusers, List<HeardView> heard,
		Map<Zone, Duration> roundTrips, @Nullable UpdateAges updateAges, List<NodeId> tcpFails) {

	/**
	 * The observations of a node that is not running.
	 * @hidden
	 */
	@Internal
	public static final Observations NONE = new Observations(Map.of(), Map.of(), List.of(), Map.of(), null, List.of());

	/**
	 * The latest view hash received from a member. Nodes that see the same live members
	 * have the same view hash.
	 *
	 * @param member the member that sent the view hash
	 * @param viewHash the view hash
	 * @param divergent whether the member counts towards the divergence. It counts if its
	 * hash is recent and does not match this node's hash. A hash also matches if this
	 * node had the same hash at any time in the five seconds before it arrived.
	 * @param ago the time since this node received the view hash
	 */
	public record HeardView(NodeId member, long viewHash, boolean divergent, Duration ago) {
	}

	/**
	 * How long membership updates took to reach this node.
	 *
	 * @param median the median
	 * @param p99 the 99th percentile
	 */
	public record UpdateAges(Duration median, Duration p99) {
	}

}
