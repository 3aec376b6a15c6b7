package io.gossip.internal.protocol;

/** The reason why a frame could not be delivered. */
public enum UnreachableReason {

	/**
	 * The host refused the connection, so no process listens at the address. This is
	 * evidence that the member has failed.
	 */
	REFUSED,

	/**
	 * The host could not be reached, or unsent frames waited for too long. This constant
	 * is also used if the two sides have no common key, or if one of them refuses the
	 * certificate of the other. All this is no evidence that the member has failed.
	 */
	TIMEOUT,

	/**
	 * The stream broke, or the peer closed it, perhaps because it has too many streams.
	 */
	BROKEN,

	/** This node has too many open streams or too many unsent bytes. */
	OVERLOAD

}
