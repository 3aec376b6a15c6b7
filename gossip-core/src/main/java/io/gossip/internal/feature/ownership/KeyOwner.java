package io.gossip.internal.feature.ownership;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberStatus;
import io.gossip.ServiceMetadata;
import io.gossip.internal.text.Names;

/**
 * Finds the owner of a key by rendezvous hashing (Thaler and Ravishankar, 1998): each
 * pair of a key and a member has a score, and the member with the highest score owns the
 * key. When a member leaves, only its own keys move.
 */
public final class KeyOwner {

	private KeyOwner() {
	}

	/**
	 * Returns the instance of a service to which a key is assigned, as far as the
	 * metadata tells, and regardless of any handover.
	 */
	public static Optional<Member> of(ClusterView view, String service, String key) {
		return among(candidatesOf(view, service), Key.of(key).name());
	}

	static List<Member> candidatesOf(ClusterView view, String service) {
		return view.membersOf(Objects.requireNonNull(Names.normalizeService(service), "service"))
			.stream()
			.map(MemberStatus::member)
			.filter((member) -> view.isAvailable(member) && Role.of(member) == Role.KEYS)
			.toList();
	}

	/**
	 * Returns the candidate with the highest score. Only equal identities have equal
	 * scores, because {@link #mix} is a permutation.
	 */
	public static Optional<Member> among(List<Member> candidates, String key) {
		long hash = hash(key);
		Member best = null;
		long bestScore = Long.MIN_VALUE;
		for (Member candidate : candidates) {
			long score = score(hash, candidate.id().value());
			if (best == null || score > bestScore) {
				best = candidate;
				bestScore = score;
			}
		}
		return Optional.ofNullable(best);
	}

	/** Orders members by their score for a key. The lower identity wins a tie. */
	static Comparator<Member> ranking(String key) {
		long hash = hash(key);
		return Comparator.comparingLong((Member member) -> score(hash, member.id().value()))
			.thenComparing(Member::id, Comparator.reverseOrder());
	}

	static long score(long keyHash, long id) {
		return mix(keyHash ^ id);
	}

	/** Returns the normalized service of a member, which is empty if it has none. */
	static String serviceOf(Member member) {
		return ServiceMetadata.serviceOf(member.metadata());
	}

	/** Returns the same 64 bits for a key on every node (FNV-1a, then mixed). */
	static long hash(String key) {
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
