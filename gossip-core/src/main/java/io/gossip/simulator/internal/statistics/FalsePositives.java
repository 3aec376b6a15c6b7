package io.gossip.simulator.internal.statistics;

import java.util.BitSet;
import java.util.Map;
import java.util.TreeMap;

import io.gossip.MemberEvent;
import io.gossip.simulator.internal.network.Network;
import org.jspecify.annotations.Nullable;

/**
 * Counts the mistakes of failure detection: healthy, reachable members that were
 * suspected or declared failed. Each incarnation of a member counts once, no matter how
 * many nodes report it.
 *
 * <p>
 * Two nodes can reach each other if no partition separates them, even if packets between
 * them get lost. A member is healthy if it runs at normal speed and was not stopped,
 * paused or slowed within the last ten seconds. A pause of up to
 * {@code failure-detection.tolerated-pause} justifies a suspicion, but not a failure.
 *
 * <p>
 * If a scenario pauses or isolates chosen members again and again, these never count as
 * healthy. All other running members then always do.
 */
public final class FalsePositives {

	private final Network network;

	private @Nullable BitSet blocked;

	/**
	 * By number of the member: the last incarnation that was counted as wrongly
	 * suspected.
	 */
	private final Map<Integer, Long> suspected = new TreeMap<>();

	private final Map<Integer, Long> dead = new TreeMap<>();

	private final Map<Integer, Long> deadByHealthy = new TreeMap<>();

	private long suspicions;

	private long deaths;

	private long deathsByHealthy;

	FalsePositives(Network network) {
		this.network = network;
	}

	/**
	 * Sets the members that the scenario pauses or isolates. From now on, these never
	 * count as healthy, and all other running members always do.
	 */
	public void blocked(BitSet nodes) {
		this.blocked = nodes;
	}

	void onSuspected(ObservedNode observer, ObservedNode subject, MemberEvent event) {
		if (event.incarnation() > this.suspected.getOrDefault(subject.index(), 0L) && isWell(subject)
				&& reach(observer, subject)) {
			this.suspected.put(subject.index(), event.incarnation());
			this.suspicions++;
		}
	}

	/**
	 * Counts a {@code Failed} event as a mistake if the member was healthy and the
	 * reporting node could reach it.
	 * @param observer the node that emitted the event
	 * @param subject the member that was declared failed
	 * @param event the event
	 * @param accuser the node that suspected the subject first, or the observer if that
	 * node is unknown
	 */
	void onFailed(ObservedNode observer, ObservedNode subject, MemberEvent event, ObservedNode accuser) {
		if (event.incarnation() <= this.deadByHealthy.getOrDefault(subject.index(), 0L) || !mustLive(subject)
				|| !reach(observer, subject)) {
			return;
		}
		if (event.incarnation() > this.dead.getOrDefault(subject.index(), 0L)) {
			this.dead.put(subject.index(), event.incarnation());
			this.deaths++;
		}
		if (isWell(accuser)) {
			this.deadByHealthy.put(subject.index(), event.incarnation());
			this.deathsByHealthy++;
		}
	}

	private boolean isWell(ObservedNode node) {
		return (this.blocked != null) ? node.isStaying() && !this.blocked.get(node.index())
				: node.isStaying() && node.isHealthy();
	}

	private boolean mustLive(ObservedNode node) {
		return (this.blocked != null) ? isWell(node) : node.isStaying() && node.mustLive();
	}

	private boolean reach(ObservedNode one, ObservedNode other) {
		return !this.network.isBlocked(one.index(), other.index())
				&& !this.network.isBlocked(other.index(), one.index());
	}

	/**
	 * Returns how many incarnations of healthy members were suspected by a node that
	 * could reach them.
	 */
	public long suspicions() {
		return this.suspicions;
	}

	/**
	 * Returns how many incarnations of healthy members were declared failed by a node
	 * that could reach them.
	 */
	public long deaths() {
		return this.deaths;
	}

	/**
	 * Returns how many of the {@link #deaths()} had a healthy accuser. A paused or slow
	 * accuser may be wrong because of its own problem.
	 */
	public long deathsByHealthy() {
		return this.deathsByHealthy;
	}

}
