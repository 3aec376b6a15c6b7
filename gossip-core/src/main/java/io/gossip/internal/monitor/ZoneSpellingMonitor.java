package io.gossip.internal.monitor;

import java.util.HashSet;
import java.util.Set;

import io.gossip.ClusterEvent;
import io.gossip.MemberEvent;
import io.gossip.NodeId;
import io.gossip.internal.events.NodeListener;
import io.gossip.internal.support.Warning;
import io.gossip.internal.support.Warnings;

/**
 * Warns while a member's zone differs from that of this node only in letter case. Only
 * the node thread calls the methods.
 */
public final class ZoneSpellingMonitor implements NodeListener {

	private final String zone;

	private final Warnings warnings;

	private final Set<NodeId> differing = new HashSet<>();

	public ZoneSpellingMonitor(String zone, Warnings warnings) {
		this.zone = zone;
		this.warnings = warnings;
	}

	@Override
	public void onEvent(ClusterEvent event) {
		if (!(event instanceof MemberEvent change)) {
			return;
		}
		String other = change.member().zone().name();
		if (!(change instanceof MemberEvent.Removed) && other.equalsIgnoreCase(this.zone) && !other.equals(this.zone)) {
			this.differing.add(change.member().id());
			this.warnings.raise(Warning.ZONE_SPELLING,
					"This node is in the zone '" + this.zone + "', and " + change.member().name() + " in '" + other
							+ "', which count as two zones. If they are one, write gossip.node.zone in the same letter"
							+ " case everywhere.");
		}
		else if (this.differing.remove(change.member().id()) && this.differing.isEmpty()) {
			this.warnings.clear(Warning.ZONE_SPELLING);
		}
	}

}
