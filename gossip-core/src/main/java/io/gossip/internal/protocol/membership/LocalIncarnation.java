package io.gossip.internal.protocol.membership;

import io.gossip.internal.protocol.wire.WireLimits;

/**
 * This node's two version numbers. The incarnation is the version of its state. The
 * content version is the version of its address, zone and metadata. Only this node may
 * raise them.
 */
public final class LocalIncarnation {

	/** The lowest incarnation, with which a new node begins. */
	public static final int FIRST = 1;

	private int incarnation = FIRST;

	private int contentVersion = 1;

	/** Returns the incarnation, 1 or more. */
	public int incarnation() {
		return this.incarnation;
	}

	/** Returns the version of the address, zone and metadata, 1 or more. */
	public int contentVersion() {
		return this.contentVersion;
	}

	/**
	 * Makes the incarnation higher than a claimed one, so that this node can refute the
	 * claim.
	 * @param claimed the incarnation that another node claims for this node
	 */
	public void raiseAbove(int claimed) {
		this.incarnation = above(this.incarnation, claimed);
	}

	/**
	 * Makes the content version higher than a claimed one, so that the content of this
	 * node replaces the claimed content.
	 * @param claimed the content version that another node claims for this node
	 */
	public void raiseContentAbove(int claimed) {
		this.contentVersion = above(this.contentVersion, claimed);
	}

	/**
	 * Raises the content version by one, because the address, zone or metadata changed.
	 */
	public void contentChanged() {
		raiseContentAbove(this.contentVersion);
	}

	/**
	 * After the highest version comes the first. Other nodes then ask this one for its
	 * record.
	 */
	private static int above(int own, int claimed) {
		if (claimed < own) {
			return own;
		}
		return (claimed < WireLimits.MAX_VERSION) ? claimed + 1 : FIRST;
	}

}
