package io.gossip.simulator.cli.scenario;

import io.gossip.simulator.cli.report.Samples;
import io.gossip.simulator.internal.SimulatedCluster;

/**
 * Measures how long after the start of a partition each node finds a zone unreachable.
 */
final class CutWatch {

	private final SimulatedCluster simulation;

	private final Samples each = new Samples();

	private final boolean[] sees;

	private final long startNanos;

	CutWatch(SimulatedCluster simulation) {
		this.simulation = simulation;
		this.sees = new boolean[simulation.nodes().size()];
		this.startNanos = simulation.world().nowNanos();
		simulation.statistics().onUnreachable(this::onUnreachable);
	}

	private void onUnreachable(int node) {
		if (!this.sees[node]) {
			this.sees[node] = true;
			this.each.add(this.simulation.world().nowNanos() - this.startNanos);
		}
	}

	/**
	 * Returns how long each node took to find a zone unreachable. Nodes that found none
	 * are not included.
	 */
	Samples each() {
		return this.each;
	}

	/** Returns how many running nodes have not found any zone unreachable. */
	long blind() {
		return this.simulation.nodes().stream().filter((node) -> node.isRunning() && !this.sees[node.index()]).count();
	}

}
