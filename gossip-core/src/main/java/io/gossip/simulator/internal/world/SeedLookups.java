package io.gossip.simulator.internal.world;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.gossip.Address;

/**
 * Simulates the name lookups of the seeds. If a seed moves to another address, the other
 * nodes learn the new address after a while, as with DNS.
 */
final class SeedLookups {

	/**
	 * The time after which running nodes look up the new address of a seed that has
	 * moved.
	 */
	private static final long TTL_NANOS = 30_000_000_000L;

	private final World world;

	/**
	 * By number of the node: how many times seeds had moved at its last lookup. If they
	 * have moved since then, the node must look them up again.
	 */
	private final Map<Integer, Integer> known = new TreeMap<>();

	private int moves;

	SeedLookups(World world) {
		this.world = world;
	}

	/** Returns the current addresses of the seeds. */
	List<Address> lookUp(Node node) {
		int seeds = this.world.settings().seeds();
		List<Address> addresses = new ArrayList<>(seeds);
		for (int i = 0; i < seeds; i++) {
			if (seeds > 1 || i != node.index()) {
				addresses.add(this.world.nodes().get(i).address());
			}
		}
		this.known.put(node.index(), this.moves);
		return addresses;
	}

	/** If the moved node is a seed, lets the other nodes look up its address later. */
	void moved(Node node) {
		if (node.index() < this.world.settings().seeds()) {
			this.moves++;
			refreshLater();
		}
	}

	private void refreshLater() {
		this.world.at(this.world.nowNanos() + TTL_NANOS, this::refresh);
	}

	private void refresh() {
		boolean isAnyPaused = false;
		for (Node node : this.world.nodes()) {
			if (node.isRunning() && node.runtime() == null && this.known.getOrDefault(node.index(), 0) != this.moves) {
				if (node.isResponsive()) {
					this.world.joinSeeds(node);
				}
				else {
					isAnyPaused = true;
				}
			}
		}
		if (isAnyPaused) {
			refreshLater();
		}
	}

}
