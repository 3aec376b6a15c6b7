package io.gossip.simulator.cli.scenario;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;

import io.gossip.ClusterEvent;
import io.gossip.MemberEvent;
import io.gossip.NodePhase;
import io.gossip.simulator.cli.report.Incident;
import io.gossip.simulator.cli.report.Samples;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Node;
import io.gossip.simulator.internal.world.SimulationListener;

/**
 * Measures how long changes of members, such as crashes, take to reach the other nodes.
 * It can track several changes at once.
 */
final class PropagationTracker implements SimulationListener {

	private final SimulatedCluster simulation;

	private final List<Spread> active = new ArrayList<>();

	private final Samples first = new Samples();

	private final Samples ninetyNine = new Samples();

	private final Samples all = new Samples();

	private final List<Incident> incidents = new ArrayList<>();

	private int abandoned;

	PropagationTracker(SimulatedCluster simulation) {
		this.simulation = simulation;
		simulation.listen(this);
	}

	/**
	 * Starts to track a change of a node. The change must reach all other nodes that run,
	 * have joined, and are not partitioned from the changed node.
	 * @param subject the node that changes
	 * @param isTheNews matches the events with which other nodes report the change
	 * @param whenDone runs when the change has reached all these nodes
	 */
	Spread watch(Node subject, Predicate<MemberEvent> isTheNews, Runnable whenDone) {
		BitSet missing = new BitSet(this.simulation.nodes().size());
		for (Node node : this.simulation.nodes()) {
			missing.set(node.index(), node != subject && hasJoined(node) && !isCutOff(subject, node));
		}
		Spread spread = new Spread(subject, isTheNews, this.simulation.world().nowNanos(), missing,
				new Incident(this.simulation.nodes().size()), whenDone);
		this.active.add(spread);
		return spread;
	}

	/**
	 * Returns whether a node has joined. A node that is still joining may learn of a
	 * change from the member table of its seed. It then emits no event that shows when it
	 * learned of the change, so this class does not wait for it.
	 */
	private static boolean hasJoined(Node node) {
		return node.isStaying() && node.phase() == NodePhase.JOINED;
	}

	private boolean isCutOff(Node one, Node other) {
		return this.simulation.network().isBlocked(one.index(), other.index());
	}

	@Override
	public void onEvent(Node observer, long atNanos, ClusterEvent any) {
		if (!(any instanceof MemberEvent event)) {
			return;
		}
		for (int i = this.active.size() - 1; i >= 0; i--) {
			Spread spread = this.active.get(i);
			if (spread.heard(observer, atNanos, event)) {
				finishIfDone(i);
			}
		}
	}

	/** From now on, tracked changes need not reach this node, because it stops. */
	void excuse(Node node) {
		for (int i = this.active.size() - 1; i >= 0; i--) {
			this.active.get(i).excuse(node);
			finishIfDone(i);
		}
	}

	/**
	 * From now on, a tracked change need not reach the nodes that a partition separates
	 * from the changed node.
	 */
	void excuseCutOff() {
		for (int i = this.active.size() - 1; i >= 0; i--) {
			Spread spread = this.active.get(i);
			spread.excuseIf(this.simulation, (node) -> isCutOff(spread.subject(), node));
			finishIfDone(i);
		}
	}

	/**
	 * Stops tracking a change.
	 * @return whether some nodes did not know of the change yet
	 */
	boolean abandon(Spread spread) {
		boolean wasActive = this.active.remove(spread);
		this.abandoned += wasActive ? 1 : 0;
		return wasActive;
	}

	/**
	 * Stops tracking all changes of a node that is about to stop, because they may never
	 * reach all nodes.
	 */
	void abandon(Node subject) {
		int before = this.active.size();
		this.active.removeIf((spread) -> spread.subject() == subject);
		this.abandoned += before - this.active.size();
	}

	private void finishIfDone(int position) {
		Spread spread = this.active.get(position);
		if (!spread.isDone()) {
			return;
		}
		this.active.remove(position);
		if (spread.lastNanos() >= 0) {
			this.first.add(spread.firstNanos());
			this.ninetyNine.add(spread.ninetyNineNanos());
			this.all.add(spread.lastNanos());
			this.incidents.add(spread.incident());
		}
		spread.done();
	}

	/** Returns whether a tracked change of this node has not reached all others yet. */
	boolean isBusy(Node subject) {
		return this.active.stream().anyMatch((spread) -> spread.subject() == subject);
	}

	/** Returns how many tracked changes have not reached 99 % of the nodes yet. */
	long unheard() {
		return this.active.stream().filter((spread) -> spread.ninetyNineNanos() < 0).count();
	}

	/** Returns how many tracked changes have not reached all nodes yet. */
	int active() {
		return this.active.size();
	}

	/**
	 * Returns how many changes had not reached all nodes when {@link #abandon} ended
	 * their tracking.
	 */
	int abandoned() {
		return this.abandoned;
	}

	/**
	 * Returns how long each change that reached all nodes took to reach the first one.
	 */
	Samples first() {
		return this.first;
	}

	/** Returns how long each change took to reach 99 % of the nodes. */
	Samples ninetyNine() {
		return this.ninetyNine;
	}

	/** Returns how long each change took to reach all nodes. */
	Samples all() {
		return this.all;
	}

	/** Returns the changes that reached all nodes, and when each node learned of them. */
	List<Incident> incidents() {
		return this.incidents;
	}

}
