package io.gossip.diagnostics;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.gossip.NodeId;
import io.gossip.Zone;
import org.jspecify.annotations.Nullable;

/**
 * What a node has observed of other members at one moment, in addition to its cluster
 * view.
 *
 * @param stateAges for how long each known member has had its present state
 * @param accusers for each suspect, the members that got no answer from it, the first
 * accuser first
 * @param heard the last view hash of each member that sent one lately, the newest first
 * @param roundTrips the mean round-trip time of pings to the members of each zone
 * @param updateAges how old the latest updates were when they reached this node, null if
 * there were none
 */
public record Observations(Map<NodeId, Duration> stateAges, Map<NodeId, List<NodeId>> accusers, List<HeardView> heard,
		Map<Zone, Duration> roundTrips, @Nullable UpdateAges updateAges) {

	/** The observations of a node that does not run. */
	public static final Observations NONE = new Observations(Map.of(), Map.of(), List.of(), Map.of(), null);

	/**
	 * The view hash that a member sent last. Nodes that see the same live members have
	 * the same view hash.
	 *
	 * @param member the member that sent the view hash
	 * @param viewHash the view hash
	 * @param divergent true if this node did not have the same view hash at any time
	 * within five seconds before or after it arrived. Until this is known, the value is
	 * that of the member's previous view hash
	 * @param ago the time since this node received the view hash
	 */
	public record HeardView(NodeId member, long viewHash, boolean divergent, Duration ago) {
	}

	/**
	 * How old updates were when they reached this node.
	 *
	 * @param median the median age: half of the updates were younger
	 * @param slow the 99th percentile: 99 % of the updates were younger
	 */
	public record UpdateAges(Duration median, Duration slow) {
	}

}
