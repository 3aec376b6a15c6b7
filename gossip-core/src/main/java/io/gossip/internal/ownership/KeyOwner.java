package io.gossip.internal.ownership;

import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.ServiceMetadata;
import io.gossip.internal.text.Names;
import org.jspecify.annotations.Nullable;

/**
 * Finds the owner of a key by rendezvous hashing (Thaler and Ravishankar, 1998): each
 * pair of a key and a member has a score, and the member with the highest score owns the
 * key. When a member leaves, only its own keys move.
 */
public final class KeyOwner {

	private KeyOwner() {
	}

	/**
	 * Returns the candidate of a service to which a key is assigned, regardless of any
	 * handover.
	 * @param service the service, or null for the members that have none
	 */
	public static Optional<Member> of(ClusterView view, String key, @Nullable String service) {
		return among(view, key, (member) -> isCandidate(view, member, service));
	}

	static int countCandidates(ClusterView view, @Nullable String service) {
		return (int) view.members().stream().filter((member) -> isCandidate(view, member, service)).count();
	}

	static boolean isCandidate(ClusterView view, Member member, @Nullable String service) {
		return Objects.equals(Names.normalizeService(service), Assignment.serviceOf(member)) && view.isAvailable(member)
				&& !member.metadata().containsKey(ServiceMetadata.OWNERSHIP);
	}

	/** Returns the member with the highest score among those that pass a test. */
	public static Optional<Member> among(ClusterView view, String key, Predicate<Member> candidates) {
		long hash = hash(key);
		Member owner = null;
		long highest = 0;
		for (Member member : view.members()) {
			long score = mix(hash ^ member.id().value());
			// Members are sorted by identity, so the first of two equal scores wins on
			// all nodes.
			if ((owner == null || score > highest) && candidates.test(member)) {
				owner = member;
				highest = score;
			}
		}
		return Optional.ofNullable(owner);
	}

	/** Returns the same 64 bits for a key on every node (FNV-1a, then mixed). */
	private static long hash(String key) {
		long hash = 0xCBF29CE484222325L;
		for (int i = 0; i < key.length(); i++) {
			hash = (hash ^ key.charAt(i)) * 0x100000001B3L;
		}
		return mix(hash);
	}

	/**
	 * Spreads each bit over all others, so that similar keys get unrelated scores. These
	 * are the constants of SplitMix64.
	 */
	private static long mix(long value) {
		long mixed = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
		mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
		return mixed ^ (mixed >>> 31);
	}

}
