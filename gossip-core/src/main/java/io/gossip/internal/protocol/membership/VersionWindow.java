package io.gossip.internal.protocol.membership;

/**
 * Decides which version numbers are compared with those that a node holds. A member
 * refutes a forged claim with a higher version, but no version is higher than the
 * highest. A version that is far from the one held, in either direction, therefore does
 * not count as newer or older. The node asks the member itself, and takes its answer
 * whatever the numbers are.
 */
public final class VersionWindow {

	/** A member that changes once per second needs twelve days for this distance. */
	public static final int MAX_DISTANCE = 1 << 20;

	private VersionWindow() {
	}

	/** Returns whether two versions are too far apart to be compared. */
	public static boolean isFar(int version, int held) {
		return Math.abs(version - held) > MAX_DISTANCE;
	}

}
