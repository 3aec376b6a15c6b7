package io.gossip.simulator.internal.invariant;

import java.time.Duration;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

import io.gossip.ClusterEvent;
import io.gossip.MemberEvent;
import io.gossip.NodeEvent;
import io.gossip.config.AdvancedSettings;
import io.gossip.internal.counters.DropReason;
import io.gossip.simulator.internal.world.Invariant;
import io.gossip.simulator.internal.world.Node;
import io.gossip.simulator.internal.world.World;
import org.jspecify.annotations.Nullable;

/**
 * Checks that only a member itself can refute what others say about it. If a node has
 * called a member suspect, failed or left, it may call that member alive again only at a
 * higher incarnation. The incarnations in the events of a node about the same member must
 * not fall.
 *
 * <p>
 * Members of a zone that the node has found unreachable are not checked. When their zone
 * answers again, the node takes back its accusations of all these members together,
 * without waiting for a higher incarnation of each. The same holds for members that the
 * node has marked as failed because it was isolated. Such failures have no accuser.
 */
final class AccusationsAreFinal implements Invariant {

	/**
	 * For each pair of nodes: twice the incarnation of the subject in the last event of
	 * the observer, plus one if the observer accuses the subject.
	 */
	private final Map<Pair, Long> held = new TreeMap<>(
			Comparator.comparingInt(Pair::observer).thenComparingInt(Pair::epoch).thenComparingInt(Pair::subject));

	/**
	 * The nodes that were isolated from all others. They take back the failures that they
	 * concluded from the silence, so they are not checked.
	 */
	private final BitSet isolated = new BitSet();

	/**
	 * The node that emitted an event (observer), and the node that the event is about
	 * (subject). The epoch changes when the observer restarts, because its new process
	 * remembers nothing.
	 */
	private record Pair(int observer, int epoch, int subject) {
	}

	@Override
	public @Nullable String onEvent(World world, Node observer, ClusterEvent any) {
		if (any instanceof NodeEvent.Isolated) {
			this.isolated.set(observer.index());
		}
		if (!(any instanceof MemberEvent event)) {
			return null;
		}
		Node subject = world.node(event.member().id());
		if (subject == null || !observer.isRunning() || !Watched.includes(world, observer)) {
			return null;
		}
		Pair pair = new Pair(observer.index(), observer.epoch(), subject.index());
		long before = this.held.getOrDefault(pair, 0L);
		boolean isDeduced = event instanceof MemberEvent.Failed failed && failed.accuser() == null;
		boolean accuses = event instanceof MemberEvent.Suspected
				|| (event instanceof MemberEvent.Removed && !isDeduced);
		boolean isAnswer = event instanceof MemberEvent.Joined || event instanceof MemberEvent.Recovered
				|| (event instanceof MemberEvent.Updated update && update.isRestart());
		boolean staysAccused = !isAnswer && !isDeduced && (before & 1) != 0;
		this.held.put(pair, 2 * event.incarnation() + ((accuses || staysAccused) ? 1 : 0));
		if (this.isolated.get(observer.index()) || world.statistics().hasCut(observer, subject.zoneIndex())) {
			return null;
		}
		if (event.incarnation() < before >> 1 && !mayHaveForgotten(world)) {
			return observer.name() + " held " + subject.name() + " at incarnation " + (before >> 1) + ", but now at "
					+ event.incarnation();
		}
		if (isAnswer && (before & 1) != 0 && event.incarnation() == before >> 1 && !mayHaveForgotten(world)) {
			return observer.name() + " takes back what it said of " + subject.name() + " at incarnation "
					+ event.incarnation() + ", without a higher incarnation";
		}
		return null;
	}

	/**
	 * Returns whether nodes may have dropped tombstones, the records of failed and left
	 * members. If the tombstone of a member was dropped, the member may come back at an
	 * old incarnation. This reads the counters of all nodes, so ask it last.
	 */
	static boolean mayHaveForgotten(World world) {
		return Duration.ofNanos(world.nowNanos())
			.compareTo(world.settings().config().get(AdvancedSettings.RETENTION)) >= 0
				|| world.statistics().drops(DropReason.TOMBSTONES_LIMIT) > 0;
	}

}
