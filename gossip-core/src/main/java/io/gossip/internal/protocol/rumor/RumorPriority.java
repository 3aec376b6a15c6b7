package io.gossip.internal.protocol.rumor;

/**
 * The priority of a rumor. The priorities take turns: out of {@link #TURNS} packets, each
 * priority goes first in a fixed number of them.
 */
public enum RumorPriority {

	/** A node's updates about its own state, and its record when it joins. */
	URGENT(4),

	/** Failures, departures, suspicions and refutations of other members. */
	STATE(2),

	/** New members and changed metadata. */
	CONTENT(2);

	/** The number of packets after which the turns repeat. */
	static final int TURNS = 8;

	private final int turns;

	RumorPriority(int turns) {
		this.turns = turns;
	}

	/**
	 * Returns the number of packets out of {@link #TURNS} in which this priority goes
	 * first.
	 */
	int turns() {
		return this.turns;
	}

}
