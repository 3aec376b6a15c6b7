package io.gossip.simulator.cli.scenario;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.gossip.NodePhase;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Node;

/**
 * Measures how long nodes that can reach each other had different views. It compares
 * their view hashes every 100 ms.
 */
final class Disagreement {

	private static final Duration INTERVAL = Duration.ofMillis(100);

	private final SimulatedCluster simulation;

	private final Runnable alsoLook;

	private int times;

	private boolean watching;

	/**
	 * Creates the measurement without starting it.
	 * @param alsoLook runs as often as the view hashes are compared
	 */
	Disagreement(SimulatedCluster simulation, Runnable alsoLook) {
		this.simulation = simulation;
		this.alsoLook = alsoLook;
	}

	void begin() {
		this.watching = true;
		this.simulation.after(INTERVAL, this::look);
	}

	void end() {
		this.watching = false;
	}

	private void look() {
		if (!this.watching) {
			return;
		}
		this.times += isThereAny() ? 1 : 0;
		this.alsoLook.run();
		this.simulation.after(INTERVAL, this::look);
	}

	/**
	 * Returns whether two nodes that can reach each other have different view hashes. To
	 * save time, each node is compared only with the first one that it can reach.
	 */
	private boolean isThereAny() {
		List<Node> speakers = new ArrayList<>(2);
		for (Node node : this.simulation.nodes()) {
			if (node.isResponsive() && node.phase() == NodePhase.JOINED && differs(speakers, node)) {
				return true;
			}
		}
		return false;
	}

	private boolean differs(List<Node> speakers, Node node) {
		for (Node speaker : speakers) {
			if (!this.simulation.network().isBlocked(speaker.index(), node.index())
					&& !this.simulation.network().isBlocked(node.index(), speaker.index())) {
				return speaker.engine().viewHash() != node.engine().viewHash();
			}
		}
		speakers.add(node);
		return false;
	}

	/** Returns how long nodes that can reach each other had different views. */
	double seconds() {
		return this.times * (INTERVAL.toMillis() / 1000.0);
	}

}
