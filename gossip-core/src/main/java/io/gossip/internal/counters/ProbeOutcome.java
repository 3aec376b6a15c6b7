package io.gossip.internal.counters;

/**
 * The outcome of a probe, in which this node checks whether a member (the target)
 * responds.
 */
public enum ProbeOutcome {

	/** The target answered before the ping timeout. */
	DIRECT,

	/**
	 * The target answered only after the ping timeout, or through an indirect probe by
	 * another member.
	 */
	INDIRECT,

	/** The probe ended without an answer from the target. */
	TIMEOUT

}
