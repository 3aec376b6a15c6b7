package io.gossip.simulator.cli.picture;

import java.util.Locale;

/**
 * What the picture shows of a node at a time. Each state has a color. The first five
 * states say what the node knows about one change, such as a crash. {@link #SUSPECTED},
 * {@link #FAILED} and {@link #LEFT} are what it believes of the changed member. The next
 * four states say how many members the node can reach.
 */
public enum State {

	/** The change has not reached the node yet. */
	BEFORE,

	SUSPECTED, FAILED, LEFT,

	/** The change has reached the node. */
	CHANGED,

	/** The node reaches at least nine of ten members. */
	ALL,

	/** The node reaches at least half of the members. */
	MOST,

	/** The node reaches less than half of the members. */
	FEW,

	/** The node reaches no other member. */
	ALONE,

	/** The process is paused or does not run. */
	DOWN;

	/** Returns the name of the class in the style sheet of the picture. */
	String look() {
		return name().toLowerCase(Locale.ROOT);
	}

}
