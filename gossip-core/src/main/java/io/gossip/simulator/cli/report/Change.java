package io.gossip.simulator.cli.report;

import java.util.Locale;

/**
 * A kind of change that spreads over the nodes, with the words that reports use for it.
 */
public enum Change {

	CRASH("know of a crash", "it happened", "alive", "failed"),

	SHUTDOWN("know that a member left", "it began", "alive", "left"),

	RESTART("know the new process", "it started", "old process", "new process"),

	UPDATE("have an update", "it was made", "old metadata", "new metadata"),

	BROADCAST("have a broadcast", "it was sent", "without it", "have it"),

	JOIN("see the whole cluster", "the first one started", "some members", "the whole cluster"),

	HEAL("see the whole cluster again", "the heal", "some members", "the whole cluster");

	private final String effect;

	private final String start;

	private final String before;

	private final String after;

	Change(String effect, String start, String before, String after) {
		this.effect = effect;
		this.start = start;
		this.before = before;
		this.after = after;
	}

	/** Returns the name of the change, in lower case. */
	public String key() {
		return name().toLowerCase(Locale.ROOT);
	}

	/** Returns what is true of a node that the change has reached: "know of a crash". */
	public String effect() {
		return this.effect;
	}

	/** Returns the moment from which the time is measured: "it happened". */
	public String start() {
		return this.start;
	}

	/** Returns what a node knows or has before the change reaches it: "old metadata". */
	public String before() {
		return this.before;
	}

	/**
	 * Returns what a node knows or has after the change has reached it: "new metadata".
	 */
	public String after() {
		return this.after;
	}

}
