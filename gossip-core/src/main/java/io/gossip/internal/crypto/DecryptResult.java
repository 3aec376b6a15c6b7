package io.gossip.internal.crypto;

/** The result of the attempt to decrypt an encrypted datagram. */
public enum DecryptResult {

	/** The datagram is genuine and new. */
	DECRYPTED,

	/**
	 * The sender has encrypted the same datagram with two keys, and this node has
	 * decrypted the other copy before. This is normal while the cluster changes its key.
	 */
	SECOND_COPY,

	/** The datagram is plaintext, and this node accepts that. */
	PLAINTEXT,

	/** The datagram is plaintext. */
	NOT_ENCRYPTED,

	/** The datagram is shorter than an empty encrypted one. */
	TRUNCATED,

	/** The datagram is encrypted with a key that this node does not have. */
	UNKNOWN_KEY,

	/** The datagram was received before, or is so old that this node cannot tell. */
	REPLAYED,

	/**
	 * The datagram was changed, or its sender does not have the key that the datagram
	 * names.
	 */
	FORGED

}
