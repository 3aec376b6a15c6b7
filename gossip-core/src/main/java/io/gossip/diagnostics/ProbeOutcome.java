package io.gossip.diagnostics;

/**
 * The result of a probe, which is an attempt to get an answer from a member (the target).
 */
public enum ProbeOutcome {

	/** The target answered before the ping timeout. */
	DIRECT,

	/**
	 * The target answered only after the ping timeout, or through a helper. A helper is a
	 * member that pings the target for this node.
	 */
	INDIRECT,

	/** The probe ended without an answer from the target. */
	TIMEOUT

}
