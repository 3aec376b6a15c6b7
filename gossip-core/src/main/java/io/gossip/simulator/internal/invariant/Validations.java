package io.gossip.simulator.internal.invariant;

import java.util.ArrayList;
import java.util.List;

import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.NodePhase;
import io.gossip.internal.protocol.wire.MemberRecord;
import io.gossip.internal.text.ViewHashes;
import io.gossip.simulator.internal.statistics.Statistics;
import io.gossip.simulator.internal.world.Node;
import io.gossip.simulator.internal.world.World;
import org.jspecify.annotations.Nullable;

/** The rules that must hold when all faults have ended and all updates have spread. */
public final class Validations {

	/**
	 * The maximum number of nodes whose views are checked member by member, in each group
	 * of connected nodes. Another rule checks that all nodes of a group have equal view
	 * hashes, so the remaining views need no check.
	 */
	private static final int MAX_VIEWS = 300;

	private static final int MAX_QUEUE = 16;

	/**
	 * The traffic of nodes is compared only if it was measured for at least this many
	 * seconds. In a shorter time, random differences are too large.
	 */
	private static final double MIN_LOAD_SECONDS = 30;

	private static final double MAX_LOAD_FACTOR = 2;

	/**
	 * All nodes that can reach each other have equal view hashes and see exactly each
	 * other.
	 */
	static final Validation ONE_VIEW = Validations::oneView;

	/** No running, reachable node counts as failed or is unknown. */
	static final Validation NO_FALSE_POSITIVES = Validations::noFalsePositives;

	/** No node has many queued rumors or a running suspicion timer. */
	public static final Validation QUEUES_ARE_SMALL = Validations::queuesAreSmall;

	/** No node of an idle cluster sends more than twice the average. */
	public static final Validation LOAD_IS_FLAT = Validations::loadIsFlat;

	public static final List<Validation> STANDARD = List.of(ONE_VIEW, NO_FALSE_POSITIVES, QUEUES_ARE_SMALL);

	private Validations() {
	}

	private static @Nullable String oneView(World world) {
		for (List<Node> group : groups(world)) {
			Node first = group.getFirst();
			for (Node node : group) {
				if (node.phase() != NodePhase.JOINED) {
					return node.name() + " is " + node.phase() + ", not JOINED";
				}
				if (node.engine().viewHash() != first.engine().viewHash()) {
					return "views differ: " + describe(first) + ", " + describe(node) + difference(first, node);
				}
			}
			if (first.view().size() != group.size()) {
				return group.size() + " nodes reach each other, but " + describe(first);
			}
		}
		return null;
	}

	private static String describe(Node node) {
		return node.name() + " holds " + node.view().size() + " members, view hash "
				+ ViewHashes.format(node.engine().viewHash());
	}

	private static String difference(Node one, Node other) {
		for (MemberStatus status : live(one)) {
			MemberStatus theirs = other.view().find(status.member().id()).orElse(null);
			if (theirs == null || !theirs.state().isLive()
					|| !MemberRecord.isIdentical(theirs.member(), status.member())) {
				return "; the first holds " + text(status) + ", the second " + text(theirs);
			}
		}
		for (MemberStatus status : live(other)) {
			MemberStatus theirs = one.view().find(status.member().id()).orElse(null);
			if (theirs == null || !theirs.state().isLive()) {
				return "; the first holds " + text(theirs) + ", the second " + text(status);
			}
		}
		return ", although they hold the same members";
	}

	private static String text(@Nullable MemberStatus status) {
		if (status == null) {
			return "nothing";
		}
		return status.member().name() + " " + status.state() + "@" + status.incarnation() + " instance "
				+ Integer.toHexString(status.member().startId()) + " content " + status.member().contentVersion()
				+ " at " + status.member().address();
	}

	/**
	 * Splits the nodes into groups that partitions separate from each other. If a
	 * partition blocks packets in one direction only, the nodes stay in the same group.
	 * Each group must behave like a cluster of its own. Nodes that are stopped or leaving
	 * are in no group.
	 */
	private static List<List<Node>> groups(World world) {
		List<List<Node>> groups = new ArrayList<>();
		for (Node node : world.nodes()) {
			if (node.isStaying()) {
				groupOf(world, groups, node).add(node);
			}
		}
		return groups;
	}

	private static List<Node> groupOf(World world, List<List<Node>> groups, Node node) {
		for (List<Node> group : groups) {
			int representative = group.getFirst().index();
			if (!world.network().isBlocked(representative, node.index())
					|| !world.network().isBlocked(node.index(), representative)) {
				return group;
			}
		}
		List<Node> group = new ArrayList<>();
		groups.add(group);
		return group;
	}

	private static @Nullable String noFalsePositives(World world) {
		for (List<Node> group : groups(world)) {
			for (Node observer : group.subList(0, Math.min(group.size(), MAX_VIEWS))) {
				for (Node subject : group) {
					MemberState state = observer.stateOf(subject);
					if (state == null || !state.isLive()) {
						return observer.name() + " sees " + subject.name() + " as "
								+ ((state != null) ? state : "unknown") + ", although it runs and is reachable";
					}
				}
			}
		}
		return null;
	}

	private static @Nullable String loadIsFlat(World world) {
		Statistics statistics = world.statistics();
		double seconds = (world.nowNanos() - statistics.sinceNanos()) / 1e9;
		if (seconds < MIN_LOAD_SECONDS) {
			return null;
		}
		long all = 0;
		for (Node node : world.nodes()) {
			all += statistics.bytesSent(node.index());
		}
		double mean = (double) all / world.nodes().size();
		for (Node node : world.nodes()) {
			if (statistics.bytesSent(node.index()) > MAX_LOAD_FACTOR * mean) {
				return node.name() + " sends " + Math.round(statistics.bytesSent(node.index()) / seconds)
						+ " B/s, a node on average " + Math.round(mean / seconds) + " B/s";
			}
		}
		return null;
	}

	private static @Nullable String queuesAreSmall(World world) {
		for (Node node : world.nodes()) {
			if (node.isRunning() && node.engine().rumorsQueued() > MAX_QUEUE) {
				return node.name() + " still has " + node.engine().rumorsQueued() + " rumors to send";
			}
			if (node.isRunning() && node.engine().suspicionsRunning() > 0) {
				return node.name() + " still has " + node.engine().suspicionsRunning() + " suspicions running";
			}
		}
		return null;
	}

	private static List<MemberStatus> live(Node node) {
		return node.view().all().stream().filter((status) -> status.state().isLive()).toList();
	}

}
