package io.gossip.simulator;

import java.util.function.BiConsumer;

import io.gossip.config.GossipConfig;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.SimulatedClusterBuilder;

/**
 * Builds a {@link Simulation}. By default, it has three nodes in one zone, connected by a
 * network without faults. This class is not thread-safe.
 */
public final class SimulationBuilder {

	private final SimulatedClusterBuilder builder = SimulatedCluster.builder();

	private BiConsumer<SimulatedNode, GossipConfig.Builder> adjustment = (node, config) -> {
	};

	SimulationBuilder() {
	}

	/** Sets the number of nodes, which must be at least 1. The default is 3. */
	public SimulationBuilder nodes(int count) {
		this.builder.nodes(count);
		return this;
	}

	/**
	 * Sets the number of zones, from 1 (the default) to 64. Nodes are assigned to zones
	 * round-robin.
	 */
	public SimulationBuilder zones(int count) {
		this.builder.zones(count);
		return this;
	}

	/**
	 * Sets how many of the first nodes act as seeds, through which the others join. There
	 * must be at least one, and the default is 3.
	 */
	public SimulationBuilder seedNodes(int count) {
		this.builder.seedNodes(count);
		return this;
	}

	/**
	 * Sets the random seed, 1 by default. The same seed always produces the same run.
	 * Unless the configuration names the cluster, the seed also determines the cluster's
	 * name and therefore the identities of the members.
	 */
	public SimulationBuilder seed(long value) {
		this.builder.seed(value);
		return this;
	}

	/** Sets the common configuration of all nodes. */
	public SimulationBuilder config(GossipConfig common) {
		this.builder.config(common);
		return this;
	}

	/**
	 * Adjusts the common configuration for individual nodes, for example to give them a
	 * service with {@code builder.set(Settings.SERVICE, "orders")}. To count as
	 * {@linkplain io.gossip.ClusterView#instancesOf instances} that can be called, they
	 * also need {@code Settings.HTTP_PORT}. The simulation assigns names, zones and
	 * addresses itself. Because these addresses are invented, {@code Settings.HTTP_HOST}
	 * is {@code 127.0.0.1} by default, so that a member's URI leads to this machine.
	 * @param adjustment called at each start of a node, or only once if
	 * {@link SimulatedNode#cluster()} is used
	 */
	public SimulationBuilder configure(BiConsumer<SimulatedNode, GossipConfig.Builder> adjustment) {
		this.adjustment = adjustment;
		return this;
	}

	/**
	 * Sets the link between nodes of the same zone, by default with a latency of 0.5 ms.
	 */
	public SimulationBuilder withinZone(LinkProfile profile) {
		this.builder.withinZone(profile.settings());
		return this;
	}

	/**
	 * Sets the link between nodes of different zones, by default with a latency of 2 ms.
	 */
	public SimulationBuilder betweenZones(LinkProfile profile) {
		this.builder.betweenZones(profile.settings());
		return this;
	}

	/**
	 * Sets whether the nodes record their events, which they do by default. Recording
	 * uses a lot of memory in large simulations.
	 */
	public SimulationBuilder recordsEvents(boolean records) {
		this.builder.recordsEvents(records);
		return this;
	}

	/** Creates the simulation. Its nodes are not started yet. */
	public Simulation build() {
		return new Simulation(this.builder, this.adjustment);
	}

}
