package io.gossip.internal.protocol.rumor;

/** The kind of information that a rumor carries. */
public enum RumorKind {

	/** The state and incarnation of a member. */
	LIVENESS,

	/** The state, incarnation and content of a member. */
	RECORD

}
