package io.gossip.config;

/**
 * The direction in which member records are sent during anti-entropy (Demers et al. 1987,
 * section 1.3). The settings of the node that starts the comparison decide the direction.
 */
public enum AntiEntropyMode {

	/** The node that starts the comparison sends the records that the peer lacks. */
	PUSH,

	/** The node that starts the comparison receives the records that it lacks. */
	PULL,

	/** Both nodes send the records that the other one lacks. */
	PUSH_PULL;

	/** Returns whether the node that starts the comparison sends records. */
	public boolean gives() {
		return this != PULL;
	}

	/** Returns whether the node that starts the comparison receives records. */
	public boolean takes() {
		return this != PUSH;
	}

}
