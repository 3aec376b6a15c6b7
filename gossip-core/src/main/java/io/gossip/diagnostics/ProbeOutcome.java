package io.gossip.diagnostics;

/**
 * The result of a probe, which is an attempt to get an answer from a member (the target).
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
