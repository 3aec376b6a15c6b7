package io.gossip.simulator.cli.scenario;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;

import io.gossip.ClusterEvent;
import io.gossip.MemberEvent;
import io.gossip.simulator.cli.report.Incident;
import io.gossip.simulator.cli.report.Samples;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Node;
import io.gossip.simulator.internal.world.SimulationListener;

/**
 * Measures, for each node, how long after the end of a fault its view changed for the
 * last time. Suspicions and recoveries do not count as changes, because a suspected
 * member is still a member.
 */
final class HealWatch implements SimulationListener {

	private final SimulatedCluster simulation;

	private final long[] lastNanos;

	private final Incident heal;

	private long startNanos;

	HealWatch(SimulatedCluster simulation) {
		this.simulation = simulation;
		this.lastNanos = new long[simulation.nodes().size()];
		this.heal = new Incident(simulation.nodes().size());
		simulation.listen(this);
	}

	@Override
	public void onEvent(Node observer, long atNanos, ClusterEvent event) {
		if (!(event instanceof MemberEvent.Suspected) && !(event instanceof MemberEvent.Recovered)) {
			this.lastNanos[observer.index()] = atNanos;
		}
	}

	/** Starts to measure. Call this when the fault ends. */
	void begin() {
		this.startNanos = this.simulation.world().nowNanos();
		Arrays.fill(this.lastNanos, this.startNanos);
	}

	/**
	 * Lets virtual time pass until all nodes have the same view and can reach all zones.
	 * Then records, for each node, how long after {@link #begin()} its view changed for
	 * the last time.
	 * @return whether this happened within the limit
	 */
	boolean await(Duration limit) {
		if (!this.simulation.runUntil((world) -> world.isConverged() && reachAllZones(world), limit)) {
			return false;
		}
		for (int node = 0; node < this.lastNanos.length; node++) {
			this.heal.knows(node, this.lastNanos[node] - this.startNanos);
		}
		return true;
	}

	private static boolean reachAllZones(SimulatedCluster simulation) {
		return simulation.nodes()
			.stream()
			.allMatch((node) -> !node.isRunning() || simulation.statistics().zonesUnreachable(node) == 0);
	}

	/**
	 * Returns, for each node, how long after the end of the fault its view changed for
	 * the last time.
	 */
	Samples each() {
		return this.heal.spread();
	}

	/**
	 * Returns the same times as {@link #each()}, together with the nodes. Reports and
	 * pictures show them as a curve.
	 */
	List<Incident> incidents() {
		return List.of(this.heal);
	}

}
