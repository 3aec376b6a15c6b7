package io.gossip.simulator.internal.statistics;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** The bytes that the nodes sent, second by second. */
public final class Traffic {

	private static final long SECOND_NANOS = 1_000_000_000L;

	private final List<Second> seconds = new ArrayList<>();

	/** By node: the bytes that it sent in the current second. */
	private final int[] bytes;

	private long currentSecond;

	public Traffic(int nodes) {
		this.bytes = new int[nodes];
	}

	/**
	 * Counts bytes that a node sends. The time never goes back. Nodes that a test adds to
	 * the simulation do not count.
	 */
	public void add(int node, long nowNanos, int count) {
		while (this.currentSecond < nowNanos / SECOND_NANOS) {
			this.seconds.add(new Second(Arrays.stream(this.bytes).average().orElse(0),
					Arrays.stream(this.bytes).max().orElse(0)));
			Arrays.fill(this.bytes, 0);
			this.currentSecond++;
		}
		if (node < this.bytes.length) {
			this.bytes[node] += count;
		}
	}

	/** Returns the complete seconds, in order. */
	public List<Second> seconds() {
		return Collections.unmodifiableList(this.seconds);
	}

	/**
	 * One second.
	 *
	 * @param mean the mean of the bytes that the nodes sent
	 * @param max the bytes of the node that sent the most
	 */
	public record Second(double mean, int max) {
	}

}
