package io.gossip.internal.ownership;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.gossip.ClusterEvent;
import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.NodeEvent;
import io.gossip.NodeId;
import io.gossip.ServiceMetadata;
import org.jspecify.annotations.Nullable;

/**
 * The instances that have recently stopped being candidates without confirming that they
 * have stopped working. Until their settling time is over, they may still hold the keys
 * for which they outrank this node. Only the node thread calls the methods.
 */
final class PreviousOwners {

	private final long settlingNanos;

	/** The other instances that can own keys in the current view. */
	private final Map<NodeId, Member> candidates = new TreeMap<>();

	private final Map<NodeId, Predecessor> settling = new TreeMap<>();

	private @Nullable Snapshot snapshot;

	PreviousOwners(long settlingNanos) {
		this.settlingNanos = settlingNanos;
	}

	/** Looks at all members, after a change that concerns many of them. */
	void scan(long nowNanos, ClusterView view, Member self) {
		view.members().forEach((member) -> update(nowNanos, member, isCandidate(view, self, member), false));
	}

	void onEvent(long nowNanos, ClusterView view, Member self, ClusterEvent event) {
		if (event instanceof MemberEvent change) {
			boolean hasLeft = change instanceof MemberEvent.Left;
			boolean isIn = !hasLeft && !(change instanceof MemberEvent.Failed);
			update(nowNanos, change.member(), isIn && isCandidate(view, self, change.member()), hasLeft);
		}
		else if (event instanceof NodeEvent.ZoneUnreachable || event instanceof NodeEvent.ZoneReachable) {
			scan(nowNanos, view, self);
		}
	}

	private static boolean isCandidate(ClusterView view, Member self, Member member) {
		return !member.equals(self) && KeyOwner.isCandidate(view, member, Assignment.serviceOf(self));
	}

	/** A member leaves only after it has released its keys, so both confirm the same. */
	private void update(long nowNanos, Member member, boolean isCandidate, boolean hasLeft) {
		Member before = isCandidate ? this.candidates.put(member.id(), member) : this.candidates.remove(member.id());
		if (isCandidate || hasLeft
				|| OwnershipEligibility.RELEASED.equals(member.metadata().get(ServiceMetadata.OWNERSHIP))) {
			if (this.settling.remove(member.id()) != null) {
				this.snapshot = null;
			}
		}
		else if (before != null) {
			this.settling.put(member.id(), new Predecessor(member, nowNanos + this.settlingNanos));
			this.snapshot = null;
		}
	}

	/** Returns an immutable copy, which any thread may read. */
	Snapshot snapshot(long nowNanos, Member self) {
		boolean isAnySettled = this.settling.values().removeIf((each) -> each.isSettled(nowNanos));
		if (this.snapshot == null || isAnySettled) {
			this.snapshot = new Snapshot(new TreeMap<>(this.settling),
					ClusterView
						.of(Stream.concat(Stream.of(self), this.settling.values().stream().map(Predecessor::member))
							.map((member) -> new MemberStatus(member, MemberState.ALIVE, 1))
							.toArray(MemberStatus[]::new)));
		}
		return this.snapshot;
	}

	record Predecessor(Member member, long settledNanos) {

		boolean isSettled(long nowNanos) {
			return nowNanos - this.settledNanos >= 0;
		}

	}

	/**
	 * The predecessors at one moment.
	 *
	 * @param byId the predecessors
	 * @param withSelf a view of them and this node, which ranks them for a key
	 */
	record Snapshot(Map<NodeId, Predecessor> byId, ClusterView withSelf) {

		/** Returns whether one of them may still be working on a key. */
		boolean mayHold(long nowNanos, String key) {
			return !this.byId.isEmpty() && KeyOwner.among(this.withSelf, key, (member) -> {
				Predecessor predecessor = this.byId.get(member.id());
				return predecessor == null || !predecessor.isSettled(nowNanos);
			}).filter((owner) -> this.byId.containsKey(owner.id())).isPresent();
		}

		LongStream settledNanos() {
			return this.byId.values().stream().mapToLong(Predecessor::settledNanos);
		}

	}

}
