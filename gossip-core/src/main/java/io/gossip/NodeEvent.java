package io.gossip;

/** A change in the situation of this node itself. */
public sealed interface NodeEvent extends ClusterEvent {

	/**
	 * This node has entered another phase of its lifecycle. An application that builds
	 * its own set of members from {@link MemberEvent}s should clear it at
	 * {@link NodePhase#JOINING}, with which every start begins.
	 *
	 * @param previous the phase before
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
	 * between the zones may be at fault, but they should get no requests.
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
	 * Another live process has the name of this node, so one of them must stop or be
	 * renamed. The event is repeated once a minute while the conflict lasts.
	 *
	 * @param duplicate the address of the other process
	 */
	record NameConflict(Address duplicate) implements NodeEvent {
	}

}
