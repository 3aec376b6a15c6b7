package io.gossip.internal.counters;

/** The entries of {@link Counters} that have no further dimension. */
public enum Counter {

	/** A member became suspected. */
	SUSPICIONS,

	/** A suspected member is considered alive again. */
	SUSPICIONS_REFUTED,

	/** A member was declared failed. */
	FAILURES,

	/** A failed member came back without a restart. */
	FAILURES_REFUTED,

	/** This node refuted a false claim about itself. */
	SELF_REFUTATIONS,

	/** A membership update arrived that this node already knew. */
	RUMORS_DUPLICATE,

	/** A message of a topic was gossiped, or sent to one member. */
	MESSAGES_SENT,

	/** A message of a topic arrived. */
	MESSAGES_RECEIVED,

	/** A broadcast arrived that this node had already received. */
	MESSAGES_DUPLICATE,

	/** This node started an anti-entropy exchange. */
	SYNCS,

	/** An attempt to join failed. */
	JOIN_ATTEMPTS,

	/** Another running process was found to use this node's identity. */
	IDENTITY_CONFLICTS,

	/** The view hash of a member was compared with this node's. */
	VIEW_HASHES_COMPARED,

	/** A compared view hash equalled none of this node's recent ones. */
	VIEW_HASHES_DIFFERENT,

	/** A datagram or frame arrived. */
	PACKETS_RECEIVED,

	/** The payload of the datagrams and frames that arrived. */
	BYTES_RECEIVED

}
