package io.gossip;

/** The phases in the life of a node. */
public enum NodePhase {

	/** Not started, or stopped. */
	STOPPED,

	/** Started, and waiting for a seed to answer. */
	JOINING,

	/** A member of the cluster, perhaps the only one. */
	JOINED,

	/** The cluster refused the node, because another live process has its name. */
	CONFLICT,

	/** The node is telling the other members that it leaves. */
	LEAVING,

	/** The node has left the cluster. To rejoin, it must be started again. */
	LEFT,

	/** Stopped because of an internal error. */
	BROKEN

}
