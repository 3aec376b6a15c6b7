package io.gossip.simulator;

import io.gossip.simulator.internal.network.Cut;

/**
 * A partition of the simulated network, such as {@link Simulation#partition} creates.
 * This class is not thread-safe.
 */
public final class Partition {

	private final Cut cut;

	Partition(Cut cut) {
		this.cut = cut;
	}

	/** Ends the partition, so that it no longer blocks any packets. */
	public void heal() {
		this.cut.heal();
	}

}
