package io.gossip.internal.protocol.membership;

import java.util.ArrayDeque;
import java.util.Set;
import java.util.TreeSet;

/**
 * Remembers failed and left members that are not in the member table, because the table
 * had no room for them or this node never knew them. Some peers may still believe that
 * such a member is alive. Without this memory, their reports would make this node add the
 * member and declare it failed, again and again. Only a fingerprint of each member is
 * stored. If there is no room, the oldest one is forgotten.
 */
public final class ForgottenMembers {

	private static final int MIN_CAPACITY = 2048;

	private static final int MAX_CAPACITY = 32_768;

	private final int capacity;

	private final Set<Long> fingerprints = new TreeSet<>();

	/** The same fingerprints in the order in which they were added. */
	private final ArrayDeque<Long> order = new ArrayDeque<>();

	/**
	 * Creates an object that remembers no members yet.
	 * @param capacity the number of members to remember; if it is below 2,048 or above
	 * 32,768, that limit is used instead
	 */
	public ForgottenMembers(int capacity) {
		this.capacity = Math.clamp(capacity, MIN_CAPACITY, MAX_CAPACITY);
	}

	/**
	 * Remembers that an instance (one start) of a member has failed or left. This is only
	 * for members that the table does not keep.
	 */
	public void add(long id, int startId, int incarnation) {
		long fingerprint = fingerprint(id, startId, incarnation);
		if (this.fingerprints.add(fingerprint)) {
			this.order.add(fingerprint);
		}
		if (this.order.size() > this.capacity) {
			this.fingerprints.remove(this.order.remove());
		}
	}

	/**
	 * Returns whether an instance of a member is remembered as failed or left at this
	 * incarnation.
	 */
	public boolean contains(long id, int startId, int incarnation) {
		return !this.fingerprints.isEmpty() && this.fingerprints.contains(fingerprint(id, startId, incarnation));
	}

	private static long fingerprint(long id, int startId, int incarnation) {
		return ViewHash.mix(ViewHash.mix(id) ^ ((long) startId << 32 | incarnation));
	}

}
