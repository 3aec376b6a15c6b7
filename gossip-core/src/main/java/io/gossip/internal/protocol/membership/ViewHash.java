package io.gossip.internal.protocol.membership;

/**
 * Computes two kinds of hashes from member records: the view hash, and the hashes of the
 * digest tree, which two nodes compare in a sync. The hash of several records is the
 * exclusive or of their hashes, so the order of the records does not matter. If one
 * record changes, the others need not be hashed again.
 */
public final class ViewHash {

	private ViewHash() {
	}

	/**
	 * Returns the hash with which one record contributes to the view hash.
	 * @param id the identity of the member
	 * @param startId the instance (start of the member) that created the content
	 * @param contentVersion the version of the content: address, zone and metadata
	 */
	public static long part(long id, int startId, int contentVersion) {
		return mix(mix(id) ^ (((long) startId << 32) | (contentVersion & 0xFFFFFFFFL)));
	}

	/**
	 * Returns the hash with which one record contributes to the digest tree. Unlike the
	 * view hash, it also depends on the incarnation.
	 * @param viewPart the result of {@link #part} for the record
	 * @param incarnation the incarnation of the member
	 */
	public static long digestPart(long viewPart, int incarnation) {
		return mix(viewPart + 0x9E3779B97F4A7C15L * incarnation);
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
