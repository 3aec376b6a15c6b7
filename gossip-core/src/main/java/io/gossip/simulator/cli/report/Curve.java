package io.gossip.simulator.cli.report;

import java.util.List;

/**
 * How changes of one kind spread over the nodes. The share of nodes that a change has
 * reached grows over time.
 *
 * @param change the kind of change
 * @param incidents the changes. Each has reached at least one node.
 */
public record Curve(Change change, List<Incident> incidents) {

	/** The number of steps from the first node to all nodes in {@link #points}. */
	private static final int STEPS = 20;

	/** Returns how long each change took to reach the last node. */
	public Samples slowest() {
		Samples samples = new Samples();
		this.incidents.forEach((incident) -> samples.add(incident.spread().max()));
		return samples;
	}

	/** Returns the change that took the median time to reach the last node. */
	public Incident median() {
		long nanos = slowest().quantile(0.5);
		return this.incidents.stream().filter((each) -> each.spread().max() == nanos).findFirst().orElseThrow();
	}

	/** Returns how soon the changes reached all nodes, in a sentence. */
	public String answer() {
		Samples slowest = slowest();
		return "All " + this.change.effect() + " after " + Units.time(slowest.quantile(0.5)) + ((slowest.size() == 1)
				? "" : "; the slowest of " + slowest.size() + " took " + Units.time(slowest.max()));
	}

	/**
	 * Returns the times at which a change had reached the first node, 5 %, 10 % and so on
	 * of the nodes, and all of them.
	 */
	public static long[] points(Incident incident) {
		Samples spread = incident.spread();
		long[] nanos = new long[STEPS + 1];
		for (int i = 0; i <= STEPS; i++) {
			nanos[i] = spread.quantile((double) i / STEPS);
		}
		return nanos;
	}

}
