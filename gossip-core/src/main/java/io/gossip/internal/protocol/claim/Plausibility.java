package io.gossip.internal.protocol.claim;

import io.gossip.internal.protocol.wire.WireLimits;

/**
 * Decides which version numbers of a member are believed. Anyone can forge a datagram in
 * the name of a member. The member refutes with a higher version. If a forged version
 * were too high to exceed, the member could never refute it.
 */
public final class Plausibility {

	/**
	 * The highest version that a node believes without a confirmation by the member
	 * itself. An honest member reaches it after eight years with one change per second.
	 */
	private static final int HEARSAY_MAX = 1 << 28;

	/**
	 * The highest claimed version that this node refutes with a higher one. If the
	 * claimed version is higher still, this node ignores the claim. Otherwise, one forged
	 * claim could use up the versions that later refutations need.
	 */
	private static final int ANSWER_MAX = 1 << 30;

	private Plausibility() {
	}

	/**
	 * Returns whether a version is so near the end of its range that the member could not
	 * exceed it.
	 */
	static boolean isTooHigh(int version) {
		return version >= WireLimits.VERSION_MAX - 1;
	}

	/**
	 * Returns whether a node believes a version only if the member itself confirms it, on
	 * a stream that the node has opened. An attacker who forges datagrams therefore
	 * cannot use up the versions above 2^28.
	 * @param held the version of the member in this node's table, zero if there is none
	 */
	public static boolean needsTheMember(int version, int held) {
		return version > HEARSAY_MAX && version > held;
	}

	/**
	 * Returns whether a node may raise its own version above a version that a peer
	 * claims. If not, it ignores the claim.
	 */
	static boolean canBeExceeded(int version) {
		return version <= ANSWER_MAX;
	}

}
