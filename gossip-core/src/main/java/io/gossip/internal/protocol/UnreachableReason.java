package io.gossip.internal.protocol;

/** The reason why a frame could not be delivered. */
public enum UnreachableReason {

	/**
	 * The host refused the connection. No process listens at the address, or a firewall
	 * rejects it.
	 */
	REFUSED,

	/**
	 * The host could not be reached, or unsent frames waited for too long. This constant
	 * is also used if the two sides have no common key, or if one of them refuses the
	 * certificate of the other. All this is no evidence that the member has failed.
	 */
	TIMEOUT,

	/** The connection broke, or the peer stopped acknowledging frames. */
	BROKEN,

	/** This node has too many open connections or too many unsent bytes. */
	OVERLOAD,

	/**
	 * The other side closed or reset an established connection that this node had opened.
	 * Its process may have ended, or the connection was idle or one too many.
	 */
	CLOSED,

	/** One side has a new certificate, and has ended the connection in good order. */
	REPLACED

}
