package io.gossip.internal.crypto;

/** The result of the attempt to open a sealed datagram. */
public enum Opening {

	/** The datagram is genuine and new. */
	OPENED,

	/**
	 * The sender has encrypted the same datagram with two keys, and this node has opened
	 * the other copy before. This is normal while the cluster changes its key.
	 */
	SECOND_COPY,

	/** The datagram is plaintext, and this node accepts that. */
	PLAINTEXT,

	/** The datagram is plaintext. */
	NOT_ENCRYPTED,

	/** The datagram is shorter than an empty sealed one. */
	TRUNCATED,

	/** The datagram is sealed with a key that this node does not have. */
	UNKNOWN_KEY,

	/** The datagram was received before, or is so old that this node cannot tell. */
	REPLAYED,

	/**
	 * The datagram was changed, or its sender does not have the key that the datagram
	 * names.
	 */
	FORGED

}
