package io.gossip.internal.protocol.probe;

import java.util.random.RandomGenerator;

/**
 * This node's estimate of its own health. Score 0 is healthy. The higher the score, the
 * longer this node waits for answers before it accuses others.
 *
 * <p>
 * This adapts Lifeguard (Dadgar et al., 2017, section IV.A). Unlike there, a failed probe
 * or a missed NACK does not raise the score. A late probe timer does, and so does a
 * refuted accusation by or about this node.
 */
public final class LocalHealth {

	private final int max;

	private int score;

	/**
	 * Creates the estimate. At first, the node is healthy.
	 * @param max the maximum score; 0 means that the node always counts as healthy
	 */
	public LocalHealth(int max) {
		this.max = max;
	}

	/**
	 * Changes the score.
	 * @param points positive for signs of bad health, negative for good ones
	 */
	public void add(int points) {
		this.score = Math.min(Math.max(this.score + points, 0), this.max);
	}

	/** Returns the score, 0 to the maximum. */
	public int score() {
		return this.score;
	}

	/**
	 * Returns whether to skip a planned probe. On average, this node makes one in
	 * {@code score + 1}.
	 */
	boolean skipsProbe(RandomGenerator random) {
		return this.score > 0 && random.nextInt(this.score + 1) > 0;
	}

	/**
	 * Lengthens a time according to the score.
	 * @param nanos the time that applies to a healthy node
	 * @return {@code nanos * (score + 1)}
	 */
	public long scale(long nanos) {
		return nanos * (this.score + 1);
	}

}
