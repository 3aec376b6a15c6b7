package io.gossip.internal.ownership;

import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.ServiceMetadata;
import io.gossip.internal.text.Names;
import org.jspecify.annotations.Nullable;

/**
 * What this node knows about the owners of keys at one moment. It is immutable, and
 * expires by itself, so that a thread which wakes up from a stall before the node thread
 * does not act on it.
 *
 * @param view the view of this node
 * @param self this node
 * @param ineligibleReason why this node can own no key, or null
 * @param settledNanos when the other instances have had the time to make way for this
 * node
 * @param expiryNanos when this knowledge is too old to act on
 * @param previousOwners the instances that may still hold keys which are now this node's
 */
record Assignment(ClusterView view, Member self, @Nullable IneligibleReason ineligibleReason, long settledNanos,
		long expiryNanos, PreviousOwners.Snapshot previousOwners) {

	/** How soon to look again whether an expired assignment has been renewed. */
	private static final long RENEWAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	static @Nullable String serviceOf(Member member) {
		return Names.normalizeService(member.metadata().get(ServiceMetadata.SERVICE));
	}

	/** Returns whether a member is another instance of this node's service. */
	static boolean isPeer(Member self, Member member) {
		return !self.equals(member) && Objects.equals(serviceOf(self), serviceOf(member));
	}

	/**
	 * Returns the owner of a key, or null if there is no candidate, if this node waits to
	 * take over, or if it lacks the quorum and therefore cannot know.
	 */
	@Nullable Member ownerOf(long nowNanos, String key) {
		if (this.ineligibleReason == IneligibleReason.NO_QUORUM) {
			return null;
		}
		Member owner = KeyOwner.of(this.view, key, serviceOf(this.self)).orElse(null);
		boolean mustWait = this.self.equals(owner)
				&& (ineligibleReasonAt(nowNanos) != null || this.previousOwners.mayHold(nowNanos, key));
		return mustWait ? null : owner;
	}

	/**
	 * Returns the owner of a key in any service. The instances of another service publish
	 * whether they have their quorum, but not whether they still wait for a handover.
	 */
	@Nullable Member ownerOf(long nowNanos, String key, String service) {
		return Objects.equals(Names.normalizeService(service), serviceOf(this.self)) ? ownerOf(nowNanos, key)
				: KeyOwner.of(this.view, key, service).orElse(null);
	}

	/** Returns how many instances of this node's service can own keys. */
	int eligibleInstances() {
		return KeyOwner.countCandidates(this.view, serviceOf(this.self));
	}

	boolean owns(long nowNanos, String key) {
		return this.self.equals(ownerOf(nowNanos, key));
	}

	@Nullable IneligibleReason ineligibleReasonAt(long nowNanos) {
		if (this.ineligibleReason != null) {
			return this.ineligibleReason;
		}
		return (nowNanos - this.settledNanos < 0 || isExpired(nowNanos)) ? IneligibleReason.SETTLING : null;
	}

	private boolean isExpired(long nowNanos) {
		return nowNanos - this.expiryNanos > 0;
	}

	/** Returns how long it takes until this node may gain keys without any news. */
	OptionalLong nanosUntilChange(long nowNanos) {
		if (this.ineligibleReason != null) {
			return OptionalLong.empty();
		}
		if (isExpired(nowNanos)) {
			return OptionalLong.of(RENEWAL_NANOS);
		}
		return LongStream.concat(LongStream.of(this.settledNanos), this.previousOwners.settledNanos())
			.map((dueNanos) -> dueNanos - nowNanos)
			.filter((nanos) -> nanos > 0)
			.min();
	}

}
