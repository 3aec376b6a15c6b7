package io.gossip.simulator.internal;

import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Function;

import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.protocol.engine.EngineSetup;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.simulator.internal.network.SeededRandom;
import io.gossip.simulator.internal.world.Node;
import io.gossip.simulator.internal.world.SimulationSettings;

/**
 * Builds a {@link SimulatedCluster}. By default, it has three nodes in one zone,
 * connected by a network without faults. This class is not thread-safe.
 */
public final class SimulatedClusterBuilder {

	private String scenario = "world";

	private String command = "";

	private int nodes = 3;

	private int zones = 1;

	private int racksPerZone = 1;

	private int seeds = 3;

	private long seed = 1;

	private Duration startSpread = Duration.ofMillis(200);

	private GossipConfig config = GossipConfig.defaults();

	private LinkSettings withinZone = LinkSettings.ofLatency(Duration.ofNanos(500_000));

	private LinkSettings betweenZones = LinkSettings.ofLatency(Duration.ofMillis(2));

	private boolean recordsEvents = true;

	private boolean encryptsDatagrams;

	private BiConsumer<Node, GossipConfig.Builder> nodeConfig = (node, builder) -> {
	};

	private Function<EngineSetup, GossipEngine> engines = GossipEngine::new;

	SimulatedClusterBuilder() {
	}

	/**
	 * Sets the name of the scenario and the command that reproduces the run. Both appear
	 * in failure messages.
	 */
	public SimulatedClusterBuilder scenario(String name, String reproducingCommand) {
		this.scenario = name;
		this.command = reproducingCommand;
		return this;
	}

	/** Sets the number of nodes, which must be at least 1. The default is 3. */
	public SimulatedClusterBuilder nodes(int count) {
		this.nodes = atLeastOne("nodes", count);
		return this;
	}

	/**
	 * Sets the number of zones, from 1 (the default) to 64. Nodes are assigned to zones
	 * round-robin.
	 */
	public SimulatedClusterBuilder zones(int count) {
		this.zones = atLeastOne("zones", count);
		return this;
	}

	/**
	 * Sets the number of racks in each zone, which must be at least 1 (the default). The
	 * nodes of a zone are assigned to its racks round-robin.
	 */
	public SimulatedClusterBuilder racksPerZone(int count) {
		this.racksPerZone = atLeastOne("racksPerZone", count);
		return this;
	}

	/**
	 * Sets how many of the first nodes act as seeds, through which the others join. There
	 * must be at least one, and the default is 3.
	 */
	public SimulatedClusterBuilder seedNodes(int count) {
		this.seeds = atLeastOne("seedNodes", count);
		return this;
	}

	/**
	 * Sets the random seed, 1 by default. The same seed always produces the same run.
	 * Unless the configuration names the cluster, the seed also determines the cluster's
	 * name and therefore the identities of the members.
	 */
	public SimulatedClusterBuilder seed(long value) {
		this.seed = value;
		return this;
	}

	/**
	 * Sets the period in which the nodes start at random times, 200 ms by default. The
	 * first node starts as soon as the simulation runs.
	 */
	public SimulatedClusterBuilder startSpread(Duration spread) {
		this.startSpread = spread;
		return this;
	}

	/** Sets the common configuration of all nodes. */
	public SimulatedClusterBuilder config(GossipConfig common) {
		this.config = common;
		return this;
	}

	/** Sets the link between nodes of the same zone. */
	public SimulatedClusterBuilder withinZone(LinkSettings profile) {
		this.withinZone = profile;
		return this;
	}

	/** Sets the link between nodes of different zones. */
	public SimulatedClusterBuilder betweenZones(LinkSettings profile) {
		this.betweenZones = profile;
		return this;
	}

	/**
	 * Sets whether the nodes record their events, which they do by default. Recording
	 * uses a lot of memory in large simulations.
	 */
	public SimulatedClusterBuilder recordsEvents(boolean records) {
		this.recordsEvents = records;
		return this;
	}

	/**
	 * Sets whether datagrams are actually encrypted with the configured key. By default,
	 * the simulation only accounts for the bytes that encryption would add, which is
	 * faster.
	 */
	public SimulatedClusterBuilder encryptsDatagrams(boolean encryption) {
		this.encryptsDatagrams = encryption;
		return this;
	}

	/**
	 * Adjusts the common configuration for individual nodes, for example to give them a
	 * service with {@code builder.set(Settings.SERVICE, "orders")}. To count as
	 * {@linkplain io.gossip.ClusterView#instancesOf instances} that can be called, they
	 * also need {@code Settings.HTTP_PORT}. The simulation assigns names, zones and
	 * addresses itself.
	 * @param adjustment called at each start of a node, or only once if
	 * {@link Node#cluster()} is used
	 */
	public SimulatedClusterBuilder configure(BiConsumer<Node, GossipConfig.Builder> adjustment) {
		this.nodeConfig = adjustment;
		return this;
	}

	/**
	 * Replaces the protocol engine of all nodes. Tests pass an engine with a bug, to
	 * check that the simulator finds the bug.
	 */
	public SimulatedClusterBuilder engines(Function<EngineSetup, GossipEngine> factory) {
		this.engines = factory;
		return this;
	}

	/** Creates the simulation. Its nodes are not started yet. */
	public SimulatedCluster build() {
		if (this.zones > 64) {
			throw new IllegalArgumentException("zones " + this.zones + " must not exceed 64");
		}
		return new SimulatedCluster(new SimulationSettings(this.scenario, this.command, this.nodes, this.zones,
				this.racksPerZone, Math.min(this.seeds, this.nodes), this.seed, this.startSpread, withClusterName(),
				this.withinZone, this.betweenZones, this.recordsEvents, this.encryptsDatagrams, this.nodeConfig,
				this.engines));
	}

	/** The identities of members, and thus the rings, follow from the cluster's name. */
	private GossipConfig withClusterName() {
		String name = this.config.get(Settings.CLUSTER);
		return name.equals(GossipConfig.defaults().get(Settings.CLUSTER)) ? this.config.toBuilder()
			.set(Settings.CLUSTER, name + "-" + Long.toUnsignedString(SeededRandom.shifted(this.seed)))
			.build() : this.config;
	}

	private static int atLeastOne(String name, int value) {
		if (value < 1) {
			throw new IllegalArgumentException(name + " " + value + " must be 1 or more");
		}
		return value;
	}

}
