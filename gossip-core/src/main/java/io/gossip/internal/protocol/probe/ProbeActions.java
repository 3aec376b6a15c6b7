package io.gossip.internal.protocol.probe;

import io.gossip.internal.protocol.peer.RingNeighbours;

/**
 * What the failure detector needs from the rest of the node: it sends the messages of the
 * failure detector, makes the accusations, and knows when members were last heard.
 */
public interface ProbeActions {

	/**
	 * Sends a ping to a member.
	 * @param ring the ring in which this node observes the member, if this is the regular
	 * ping of a cycle; {@link RingNeighbours#NO_RING} for any other ping
	 */
	void sendPing(long nowNanos, int slot, int sequence, int ring);

	/** Sends a ping to a member over a connection. */
	void sendConnectionPing(long nowNanos, int slot, int sequence);

	/**
	 * Asks another member (the helper) to ping a member.
	 * @param target the identity of the member to ping
	 * @param budgetMillis how much time the helper has for its answer
	 */
	void sendPingRequest(long nowNanos, int helperSlot, int sequence, long target, int budgetMillis);

	/** Returns whether this node has heard anything from a member since a time. */
	boolean hasHeardSince(long nowNanos, int slot, long sinceNanos);

	/** Returns whether the datagrams to a member travel over a connection. */
	boolean isTunneled(int slot);

	/** Returns false if this node has found the whole zone of a member unreachable. */
	boolean isZoneReachable(int slot);

	/**
	 * Returns whether this node has never heard directly from a member. Such a member may
	 * not exist.
	 */
	boolean isNeverHeard(long nowNanos, int slot);

	/**
	 * Accuses a member that did not answer this node's probe.
	 * @param silentSinceNanos since when the member has left all pings unanswered
	 * @param hasCrashed whether an established connection to the member was closed and a
	 * new one refused
	 */
	void accuse(long nowNanos, int slot, long silentSinceNanos, boolean hasCrashed);

	/**
	 * Counts a helper as another accuser of a member, because the helper got no answer
	 * from the member either.
	 * @param helper the identity of the helper
	 */
	void confirm(long nowNanos, int slot, long helper);

	/**
	 * Records that a member is still silent when the last interval of its probe begins.
	 * This is called before the member is pinged again and helpers are asked.
	 */
	void onUnanswered(long nowNanos, int slot);

	/**
	 * Returns whether the silence of a member since a time says something about that
	 * member. It does not if this node has heard nobody since then, or is too busy to
	 * read the answers. In a cluster of at most three members, the result is always true,
	 * because all others may really have failed.
	 */
	boolean trustsSilenceSince(long sinceNanos);

	/** Returns how many times longer than usual to wait for a member, 1 or more. */
	int timeoutMultiplier(long nowNanos, int slot);

}
