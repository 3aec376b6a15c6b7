package io.gossip;

/**
 * The state of a member as this node knows it. If two reports about the same incarnation
 * of a member conflict, the state that is declared later in this enum takes precedence.
 */
public enum MemberState {

	/** The member is considered healthy. */
	ALIVE,

	/**
	 * The member did not answer a probe. It remains a member until it is declared failed.
	 */
	SUSPECT,

	/** The member did not refute a suspicion in time and was declared failed. */
	FAILED,

	/** The member shut down gracefully. */
	LEFT;

	private static final MemberState[] STATES = values();

	/**
	 * Returns whether a member in this state is part of the cluster. That is wider than
	 * {@link #ALIVE}, because a {@link #SUSPECT} member is live too.
	 */
	public boolean isLive() {
		return this == ALIVE || this == SUSPECT;
	}

	/**
	 * Returns the state with the given ordinal. Unlike {@code values()}, this method does
	 * not copy an array.
	 * @param ordinal 0 to 3
	 * @hidden
	 */
	@Internal
	public static MemberState of(int ordinal) {
		return STATES[ordinal];
	}

}
