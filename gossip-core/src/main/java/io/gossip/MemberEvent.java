package io.gossip;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * A change to another member, as observed by this node. A node never receives member
 * events about itself.
 *
 * <p>
 * The events about one member arrive in order: first {@link Joined}, and finally
 * {@link Failed} or {@link Left}, after which it may join again. If listeners fall far
 * behind (10,000 events by default), the events about one member are merged, so that they
 * skip intermediate states but still lead to the current one.
 *
 * <p>
 * Prefer {@link GossipCluster#view()} to maintaining your own list of members. When this
 * node is restarted, it begins with an empty view without reporting anyone as gone, and
 * all members join again. Such a list must therefore be cleared when the
 * {@linkplain NodeEvent.PhaseChanged phase changes} to {@link NodePhase#JOINING}.
 */
public sealed interface MemberEvent extends ClusterEvent {

	/** Returns the member as it was after the change. */
	Member member();

	/** Returns the {@linkplain MemberStatus#incarnation() incarnation} of the member. */
	long incarnation();

	/**
	 * A member is new to this node, or is back after it failed or left.
	 *
	 * @param member the member
	 * @param incarnation its incarnation
	 */
	record Joined(Member member, long incarnation) implements MemberEvent {
	}

	/**
	 * A member did not answer a probe. It remains a member until it has failed.
	 *
	 * @param member the member
	 * @param incarnation its incarnation
	 * @param accuser the member whose probe went unanswered
	 */
	record Suspected(Member member, long incarnation, NodeId accuser) implements MemberEvent {
	}

	/**
	 * A suspected member has refuted the suspicion.
	 *
	 * @param member the member
	 * @param incarnation its incarnation
	 */
	record Recovered(Member member, long incarnation) implements MemberEvent {
	}

	/**
	 * A member was declared failed. It may have crashed, but it may also be paused,
	 * overloaded or behind a network partition.
	 *
	 * @param member the member
	 * @param incarnation its incarnation
	 * @param accuser the member that suspected it first, or null if that is unknown
	 * @param confirmations how many other members are known to have confirmed the
	 * suspicion
	 * @param suspectedFor how long this node suspected the member, or zero if it did not
	 */
	record Failed(Member member, long incarnation, @Nullable NodeId accuser, int confirmations,
			Duration suspectedFor) implements MemberEvent {
	}

	/**
	 * A member shut down gracefully.
	 *
	 * @param member the member
	 * @param incarnation its incarnation
	 */
	record Left(Member member, long incarnation) implements MemberEvent {
	}

	/**
	 * A member has new metadata or a new address, restarted before it was declared
	 * failed, or {@linkplain ClusterView#awaitsCertificate has presented its
	 * certificate}.
	 *
	 * @param member the member as it is now
	 * @param incarnation its incarnation
	 * @param previous the member as it was before
	 */
	record Updated(Member member, long incarnation, Member previous) implements MemberEvent {

		/** Returns whether the member was restarted. */
		public boolean isRestart() {
			return this.member.startId() != this.previous.startId();
		}

	}

}
