package io.gossip.simulator.internal.network;

import java.util.Arrays;
import java.util.function.ToIntFunction;

/**
 * A cut through the simulated network, that is, a partition. Each node is assigned to a
 * side, and nodes on different sides cannot reach each other. Nodes on side 0 are not
 * affected. A one-way partition blocks only packets from a lower side to a higher one.
 * Instead of sides, it can also separate chosen pairs of nodes.
 */
public final class Cut {

	private final ToIntFunction<NetworkNode> sideOf;

	private final Pairs pairs;

	private final boolean oneWay;

	private byte[] sides = new byte[0];

	private boolean healed;

	public Cut(ToIntFunction<NetworkNode> sideOf, boolean oneWay) {
		this.sideOf = sideOf;
		this.oneWay = oneWay;
		this.pairs = (from, to) -> areOnSeparateSides(from, to);
	}

	/** Creates a partition that blocks chosen pairs of nodes instead of sides. */
	public Cut(Pairs pairs) {
		this.sideOf = (node) -> 0;
		this.oneWay = false;
		this.pairs = pairs;
	}

	/** Ends the partition, so that it no longer blocks any packets. */
	public void heal() {
		this.healed = true;
	}

	/** Returns whether the partition is healed. */
	public boolean isHealed() {
		return this.healed;
	}

	/** Assigns a node to its side. */
	void place(NetworkNode node) {
		int side = this.sideOf.applyAsInt(node);
		if (side < 0 || side > Byte.MAX_VALUE) {
			throw new IllegalArgumentException("side " + side + " of " + node.name() + " is not within 0 to 127");
		}
		if (node.index() >= this.sides.length) {
			this.sides = Arrays.copyOf(this.sides, Math.max(16, 2 * node.index()));
		}
		this.sides[node.index()] = (byte) side;
	}

	boolean blocks(int from, int to) {
		return this.pairs.areCut(from, to);
	}

	private boolean areOnSeparateSides(int from, int to) {
		int sideFrom = this.sides[from];
		int sideTo = this.sides[to];
		if (sideFrom == 0 || sideTo == 0 || sideFrom == sideTo) {
			return false;
		}
		return !this.oneWay || sideFrom < sideTo;
	}

	/** Decides which pairs of nodes the partition separates. */
	@FunctionalInterface
	public interface Pairs {

		/** Returns whether packets from one node to another are blocked. */
		boolean areCut(int from, int to);

	}

}
