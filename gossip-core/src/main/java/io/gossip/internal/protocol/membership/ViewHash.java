package io.gossip.internal.protocol.membership;

import io.gossip.Member;
import io.gossip.internal.protocol.wire.MemberRecord;

/**
 * Computes hashes from member records. The hash of several records is the exclusive or of
 * their hashes, so that their order does not matter.
 */
public final class ViewHash {

	private ViewHash() {
	}

	/** Returns the hash with which a live member contributes to the view hash. */
	public static long part(Member member) {
		return ((MemberRecord) member).content().digestHigh();
	}

	/**
	 * Returns the hash by which a sync compares a record. An attacker who does not know
	 * the salt in advance cannot find other records with the same hash, or the same
	 * exclusive or.
	 */
	public static int ofRecord(MemberRecord record, int incarnation, int salt) {
		long versions = ((long) salt << 32) | incarnation;
		return fold(mix(mix(record.content().digestHigh() ^ versions) + record.content().digestLow()));
	}

	/** Folds a hash to 32 bits, the size that packets carry. */
	public static int fold(long hash) {
		return (int) (hash ^ (hash >>> 32));
	}

	/**
	 * Mixes 64 bits, so that similar numbers get very different results. This is the
	 * finalizer of SplitMix64.
	 */
	public static long mix(long bits) {
		long z = (bits ^ (bits >>> 30)) * 0xBF58476D1CE4E5B9L;
		z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
		return z ^ (z >>> 31);
	}

}
