package io.gossip;

import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * Finds the owner of a key by rendezvous hashing: each pair of a key and a member has a
 * score, and the member with the highest score owns the key. When a member leaves, only
 * its own keys move.
 */
final class KeyOwner {

	/**
	 * Orders members by their start time. Members that publish no start time come last.
	 * If two members have the same start time, the identity decides.
	 */
	static final Comparator<Member> BY_AGE = Comparator
		.comparing(KeyOwner::started, Comparator.nullsLast(Comparator.naturalOrder()))
		.thenComparing(Member::id);

	private KeyOwner() {
	}

	/**
	 * Returns the start time as text. All start times have the same format, so they can
	 * be compared as texts.
	 */
	private static @Nullable String started(Member member) {
		return member.metadata().get(ServiceMetadata.STARTED);
	}

	static Optional<Member> of(ClusterView view, String key, Predicate<Member> candidates) {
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
