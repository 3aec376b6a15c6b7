package io.gossip.simulator.cli.report;

import java.util.Arrays;

/** One change, such as a crash, and when each node learned of it. */
public final class Incident {

	private static final long NEVER = -1;

	private static final long[] NOBODY = {};

	private final long[] knownNanos;

	private long[] suspectedNanos = NOBODY;

	public Incident(int nodes) {
		this.knownNanos = new long[nodes];
		Arrays.fill(this.knownNanos, NEVER);
	}

	/** Records how long after the change a node learned of it. */
	public void knows(int node, long afterNanos) {
		this.knownNanos[node] = afterNanos;
	}

	/** Records how long after the change a node first suspected the changed member. */
	public void suspects(int node, long afterNanos) {
		if (this.suspectedNanos.length == 0) {
			this.suspectedNanos = new long[this.knownNanos.length];
			Arrays.fill(this.suspectedNanos, NEVER);
		}
		if (this.suspectedNanos[node] < 0) {
			this.suspectedNanos[node] = afterNanos;
		}
	}

	public int nodes() {
		return this.knownNanos.length;
	}

	/**
	 * Returns how long after the change a node learned of it, negative if it never did.
	 */
	public long knownNanos(int node) {
		return this.knownNanos[node];
	}

	/**
	 * Returns how long after the change a node suspected the changed member, negative if
	 * it never did.
	 */
	public long suspectedNanos(int node) {
		return (this.suspectedNanos.length == 0) ? NEVER : this.suspectedNanos[node];
	}

	/** Returns the times at which the nodes learned of the change. */
	public Samples spread() {
		Samples samples = new Samples();
		for (long nanos : this.knownNanos) {
			if (nanos >= 0) {
				samples.add(nanos);
			}
		}
		return samples;
	}

}
