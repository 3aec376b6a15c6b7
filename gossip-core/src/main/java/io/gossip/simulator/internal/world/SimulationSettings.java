package io.gossip.simulator.internal.world;

import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Function;

import io.gossip.config.GossipConfig;
import io.gossip.internal.protocol.engine.EngineSetup;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.simulator.internal.network.LinkSettings;

/**
 * The settings of a simulation.
 *
 * @param scenario the name of the scenario, for reports
 * @param command the command that reproduces the run
 * @param nodes the initial number of nodes
 * @param zones the number of zones, to which the nodes are assigned in turn
 * @param racksPerZone the number of racks in each zone, to which its nodes are assigned
 * in turn
 * @param seeds the number of seeds. These are the first nodes.
 * @param seed the random seed
 * @param startSpread the period in which the nodes start at random times
 * @param config the common configuration of all nodes
 * @param withinZone the link between nodes of the same zone
 * @param betweenZones the link between nodes of different zones
 * @param recordsEvents whether the nodes record their events
 * @param encryptsDatagrams whether datagrams are really encrypted with the key in the
 * configuration. If not, a key only makes them longer.
 * @param nodeConfig adjusts the common configuration for one node
 * @param engines creates the engines of the nodes
 */
public record SimulationSettings(String scenario, String command, int nodes, int zones, int racksPerZone, int seeds,
		long seed, Duration startSpread, GossipConfig config, LinkSettings withinZone, LinkSettings betweenZones,
		boolean recordsEvents, boolean encryptsDatagrams, BiConsumer<Node, GossipConfig.Builder> nodeConfig,
		Function<EngineSetup, GossipEngine> engines) {

	/**
	 * The maximum number of nodes of a small simulation. Larger simulations skip
	 * expensive checks, or check only some nodes.
	 */
	static final int SMALL = 300;

	public boolean isSmall() {
		return this.nodes <= SMALL;
	}

}
