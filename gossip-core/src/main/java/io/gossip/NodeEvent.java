package io.gossip;

/** An event that concerns this node itself rather than another member. */
public sealed interface NodeEvent extends ClusterEvent {

	/**
	 * This node has entered a new phase of its lifecycle. An application that builds its
	 * own set of members from {@link MemberEvent}s should clear it at
	 * {@link NodePhase#JOINING}, which is the first phase after every start.
	 *
	 * @param previous the previous phase
	 * @param phase the new phase
	 */
	record PhaseChanged(NodePhase previous, NodePhase phase) implements NodeEvent {
	}

	/**
	 * This node sees no other member, although it has seeds or has lost several members
	 * at once.
	 */
	record Isolated() implements NodeEvent {
	}

	/** This node was isolated and sees another member again. */
	record Reconnected() implements NodeEvent {
	}

	/**
	 * No member of a zone answers. They are not declared failed yet, because the link
	 * between the zones may be at fault, but they should not receive requests.
	 *
	 * @param zone the zone
	 */
	record ZoneUnreachable(Zone zone) implements NodeEvent {
	}

	/**
	 * Members of an unreachable zone answer again.
	 *
	 * @param zone the zone
	 */
	record ZoneReachable(Zone zone) implements NodeEvent {
	}

	/**
	 * Another live process uses this node's name, so one of them must stop or be renamed.
	 * The event is repeated once a minute while the conflict lasts.
	 *
	 * @param duplicate the address of the other process
	 */
	record NameConflict(Address duplicate) implements NodeEvent {
	}

}
