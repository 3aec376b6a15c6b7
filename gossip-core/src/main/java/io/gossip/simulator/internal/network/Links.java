package io.gossip.simulator.internal.network;

import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the link between two nodes. There is one link for each pair of zones. A short
 * table holds exceptions, which are links for single nodes. A link for each pair of nodes
 * would need too much memory.
 */
public final class Links {

	/** Stands for all nodes when it is passed to {@link #exception}. */
	public static final int ANY = -1;

	private final int zones;

	private final Link[] byZonePair;

	/**
	 * The links of single nodes, by sender and receiver. {@link #key} combines their
	 * numbers.
	 */
	private final Map<Long, Link> exceptions = new TreeMap<>();

	public Links(int zones, LinkSettings within, LinkSettings between) {
		this.zones = zones;
		this.byZonePair = new Link[zones * zones];
		Link near = new Link(within);
		Link far = new Link(between);
		for (int from = 0; from < zones; from++) {
			for (int to = 0; to < zones; to++) {
				this.byZonePair[from * zones + to] = (from == to) ? near : far;
			}
		}
	}

	/** Changes the link from one zone to another, in this direction only. */
	public void zonePair(int from, int to, LinkSettings profile) {
		this.byZonePair[from * this.zones + to] = new Link(profile);
	}

	/**
	 * Sets the link from one node to another, instead of the link between their zones.
	 * {@link #ANY} stands for all nodes.
	 */
	public void exception(int from, int to, LinkSettings profile) {
		this.exceptions.put(key(from, to), new Link(profile));
	}

	/**
	 * Removes the exceptions for links from and to a node. Exceptions for other nodes
	 * stay.
	 */
	public void clearExceptions(int node) {
		this.exceptions.keySet().removeIf((key) -> (int) (key >>> 32) == node + 1 || key.intValue() == node + 1);
	}

	/** Removes all exceptions, so that the links between the zones apply again. */
	public void clearExceptions() {
		this.exceptions.clear();
	}

	/**
	 * Returns the link from one node to another. An exception for exactly these two nodes
	 * comes first. Next is one from the sender to all nodes, then one from all nodes to
	 * the receiver. If there is no exception, the link between the zones applies.
	 */
	Link between(NetworkNode from, NetworkNode to) {
		Link link = null;
		if (!this.exceptions.isEmpty()) {
			Link ofReceiver = this.exceptions.get(key(ANY, to.index()));
			Link ofSender = this.exceptions.getOrDefault(key(from.index(), ANY), ofReceiver);
			link = this.exceptions.getOrDefault(key(from.index(), to.index()), ofSender);
		}
		return (link != null) ? link : this.byZonePair[from.zoneIndex() * this.zones + to.zoneIndex()];
	}

	private static long key(int from, int to) {
		return ((long) (from + 1) << 32) | (to + 1);
	}

}
