package io.gossip.config;

/**
 * The direction in which member records are sent during anti-entropy (Demers et al. 1987,
 * section 1.3). The setting of the node that initiates the exchange applies.
 */
public enum AntiEntropyMode {

	/** The initiator sends the records that its peer lacks. */
	PUSH,

	/** The initiator receives the records that it lacks. */
	PULL,

	/** Both nodes send the records that the other one lacks. */
	PUSH_PULL;

	/** Returns whether the initiator sends records. */
	public boolean pushes() {
		return this != PULL;
	}

	/** Returns whether the initiator receives records. */
	public boolean pulls() {
		return this != PUSH;
	}

}
