package io.gossip.simulator.internal.invariant;

import io.gossip.simulator.internal.world.Node;
import io.gossip.simulator.internal.world.SimulationSettings;
import io.gossip.simulator.internal.world.World;

/**
 * Selects the nodes that expensive invariants check: all nodes of a small simulation, and
 * evenly distributed samples of a large one.
 */
final class Watched {

	private static final int NODES = 64;

	private Watched() {
	}

	static boolean includes(World world, Node node) {
		SimulationSettings settings = world.settings();
		return settings.isSmall() || node.index() % (settings.nodes() / NODES) == 0;
	}

}
