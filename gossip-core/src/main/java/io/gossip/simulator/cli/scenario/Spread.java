package io.gossip.simulator.cli.scenario;

import java.util.BitSet;
import java.util.function.Predicate;

import io.gossip.MemberEvent;
import io.gossip.simulator.cli.report.Incident;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Node;

/**
 * Measures how long one change of a member, such as a crash, takes to reach the other
 * nodes. A node counts as knowing the change when it emits a membership event about it.
 */
final class Spread {

	private final Node subject;

	private final Predicate<MemberEvent> isTheNews;

	private final long startNanos;

	private final BitSet missing;

	private final Runnable whenDone;

	/**
	 * One percent of the nodes. When at most this many do not know of the change yet, it
	 * has reached 99 %.
	 */
	private final int lastPercent;

	private int missingCount;

	private long firstNanos = -1;

	private long ninetyNineNanos = -1;

	private long lastNanos = -1;

	private final Incident incident;

	Spread(Node subject, Predicate<MemberEvent> isTheNews, long startNanos, BitSet missing, Incident incident,
			Runnable whenDone) {
		this.subject = subject;
		this.isTheNews = isTheNews;
		this.startNanos = startNanos;
		this.missing = missing;
		this.missingCount = missing.cardinality();
		this.lastPercent = this.missingCount / 100;
		this.incident = incident;
		this.whenDone = whenDone;
	}

	/**
	 * Handles an event that a node emitted. Returns whether it is the first event by
	 * which this node reports the change.
	 */
	boolean heard(Node observer, long atNanos, MemberEvent event) {
		if (event.member().id().value() != this.subject.id().value() || !this.missing.get(observer.index())) {
			return false;
		}
		if (!this.isTheNews.test(event)) {
			if (event instanceof MemberEvent.Suspected) {
				this.incident.suspects(observer.index(), atNanos - this.startNanos);
			}
			return false;
		}
		this.missing.clear(observer.index());
		this.missingCount--;
		this.lastNanos = atNanos - this.startNanos;
		this.incident.knows(observer.index(), this.lastNanos);
		this.firstNanos = (this.firstNanos < 0) ? this.lastNanos : this.firstNanos;
		if (this.ninetyNineNanos < 0 && this.missingCount <= this.lastPercent) {
			this.ninetyNineNanos = this.lastNanos;
		}
		return true;
	}

	/** From now on, the change need not reach this node, for example because it stops. */
	void excuse(Node node) {
		if (this.missing.get(node.index())) {
			this.missing.clear(node.index());
			this.missingCount--;
		}
	}

	/**
	 * From now on, the change need not reach the nodes for which the condition is true.
	 */
	void excuseIf(SimulatedCluster simulation, Predicate<Node> condition) {
		for (int i = this.missing.nextSetBit(0); i >= 0; i = this.missing.nextSetBit(i + 1)) {
			if (condition.test(simulation.node(i))) {
				excuse(simulation.node(i));
			}
		}
	}

	boolean isDone() {
		return this.missingCount == 0;
	}

	void done() {
		this.whenDone.run();
	}

	/** Returns when each node learned of the change. */
	Incident incident() {
		return this.incident;
	}

	Node subject() {
		return this.subject;
	}

	/**
	 * Returns how long the first node took to learn of the change, negative if no node
	 * knows of it.
	 */
	long firstNanos() {
		return this.firstNanos;
	}

	/**
	 * Returns how long 99 % of the nodes took to learn of the change, negative if fewer
	 * know of it.
	 */
	long ninetyNineNanos() {
		return (this.ninetyNineNanos < 0 && isDone()) ? this.lastNanos : this.ninetyNineNanos;
	}

	/**
	 * Returns how long the change took to reach the last of the nodes that know of it,
	 * negative if no node knows of it.
	 */
	long lastNanos() {
		return this.lastNanos;
	}

}
