package io.gossip;

/**
 * The phases of a node's lifecycle. Each transition is reported as a
 * {@link NodeEvent.PhaseChanged} event, except to the event listeners of a Spring context
 * that is closing.
 */
public enum NodePhase {

	/** Not started, or stopped. */
	STOPPED,

	/** Started, and waiting for a seed to answer. */
	JOINING,

	/** A member of the cluster, possibly the only one. */
	JOINED,

	/** Rejected by the cluster, because another live process uses the same name. */
	CONFLICT,

	/** Announcing a graceful leave to the other members. */
	LEAVING,

	/** No longer a member. The node must be started again to rejoin. */
	LEFT,

	/**
	 * Stopped because of an internal error, or because the node's thread has ended. If
	 * the thread has ended or the heap is full, this phase may come without an event.
	 */
	BROKEN

}
