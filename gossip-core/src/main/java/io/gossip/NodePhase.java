package io.gossip;

/**
 * The phases of a node's lifecycle, whose changes are {@link NodeEvent.PhaseChanged}
 * events.
 */
public enum NodePhase {

	/** Not started, or stopped. */
	STOPPED,

	/** Started, and waiting for a seed to answer. */
	JOINING,

	/** A member of the cluster, perhaps the only one. */
	JOINED,

	/** The cluster rejected the node, because another live process has its name. */
	CONFLICT,

	/** The node is telling the other members that it leaves. */
	LEAVING,

	/** The node has left the cluster. To rejoin, it must be started again. */
	LEFT,

	/** Stopped because of an internal error. */
	BROKEN

}
