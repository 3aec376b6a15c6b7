package io.gossip.internal.feature.ownership;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import io.gossip.Member;
import org.jspecify.annotations.Nullable;

/**
 * What this node knows about the owners of its service's keys. A key is <em>assigned</em>
 * to the candidate with the highest score, and <em>granted</em> to this node once no
 * other instance can be working on it.
 *
 * @param self this node
 * @param state whether this node is a candidate, and why not
 * @param term a number that changes whenever this node becomes a candidate again
 * @param scopes the {@linkplain Key#scope() scopes} that this node has declared
 * @param delayed the jobs among them whose initial delay has not passed
 * @param respected the scopes for which all rivals have confirmed its candidacy
 * @param rivals the other instances that take part
 */
record Assignment(Member self, OwnershipEligibility.State state, int term, Set<Key> scopes, Set<Key> delayed,
		Set<Key> respected, List<Rival> rivals) {

	/** Returns the candidate to which a key is assigned, or null if there is none. */
	@Nullable Member assignee(Key key) {
		Comparator<Member> ranking = KeyOwner.ranking(key.name());
		Member best = (isCandidate() && this.scopes.contains(key.scope()) && !this.delayed.contains(key)) ? this.self
				: null;
		for (Rival rival : this.rivals) {
			if (!rival.isGone && rival.ownershipState.wants(key)
					&& (best == null || ranking.compare(rival.member, best) > 0)) {
				best = rival.member;
			}
		}
		return best;
	}

	boolean isAssigned(Key key) {
		return this.self.equals(assignee(key));
	}

	boolean isGranted(Key key) {
		return this.respected.contains(key.scope()) && isAssigned(key)
				&& this.rivals.stream().noneMatch((rival) -> rival.mayHold(key, this.self));
	}

	/**
	 * Returns the owner of a key, or null if there is no candidate, if this node waits to
	 * take over, or if it lacks the quorum and therefore cannot know.
	 */
	@Nullable Member ownerOf(Key key) {
		Member assignee = (this.state != OwnershipEligibility.State.NO_QUORUM) ? assignee(key) : null;
		return (this.self.equals(assignee) && !isGranted(key)) ? null : assignee;
	}

	boolean isCandidate() {
		return this.state == OwnershipEligibility.State.ELIGIBLE;
	}

	/** Returns how many instances of this node's service can own keys or jobs. */
	int candidates() {
		return (isCandidate() ? 1 : 0) + (int) present().filter((rival) -> rival.ownershipState.isCandidate()).count();
	}

	Stream<Rival> present() {
		return this.rivals.stream().filter((rival) -> !rival.isGone);
	}

	/**
	 * Another instance of the service.
	 *
	 * @param member the instance
	 * @param ownershipState its last ownership state
	 * @param isGone whether it has failed or become unreachable, and its settling time is
	 * running
	 */
	record Rival(Member member, OwnershipState ownershipState, boolean isGone) {

		private boolean mayHold(Key key, Member self) {
			return this.ownershipState.busy().contains(key) || (this.isGone && this.ownershipState.wants(key)
					&& KeyOwner.ranking(key.name()).compare(this.member, self) >= 0);
		}

	}

}
