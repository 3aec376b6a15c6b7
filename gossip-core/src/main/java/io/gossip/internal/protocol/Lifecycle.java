package io.gossip.internal.protocol;

import io.gossip.NodePhase;

/** The phase of the node. All changes of the phase happen here. */
public final class Lifecycle {

	private final Timers timers;

	private NodePhase phase = NodePhase.STOPPED;

	private boolean hasJoined;

	private long joinedNanos;

	private boolean hasStalled;

	private long stalledNanos;

	public Lifecycle(Timers timers) {
		this.timers = timers;
	}

	/** Returns the phase. */
	public NodePhase phase() {
		return this.phase;
	}

	/** Returns whether the node is joining, has joined or is leaving. */
	public boolean isActive() {
		return isTakingPart() || this.phase == NodePhase.LEAVING;
	}

	/**
	 * Returns whether the node is joining or has joined. The result is false as soon as
	 * the node begins to leave.
	 */
	public boolean isTakingPart() {
		return this.phase == NodePhase.JOINING || this.phase == NodePhase.JOINED;
	}

	/** Returns whether the node is leaving or has left. */
	public boolean isGone() {
		return this.phase == NodePhase.LEAVING || this.phase == NodePhase.LEFT;
	}

	/**
	 * Starts the node. If it has seeds, which are addresses at which to look for a
	 * cluster, it must join first. Otherwise, it is a member at once.
	 */
	public void start(boolean hasSeeds) {
		this.phase = hasSeeds ? NodePhase.JOINING : NodePhase.JOINED;
	}

	/**
	 * Records that the node has become a member, because a seed or another member has
	 * answered its request to join.
	 */
	public void joined(long nowNanos) {
		this.phase = NodePhase.JOINED;
		this.hasJoined = true;
		this.joinedNanos = nowNanos;
	}

	/**
	 * Records that the node begins to leave. It no longer probes members, joins, syncs or
	 * looks for lost members.
	 */
	public void leaving() {
		this.phase = NodePhase.LEAVING;
		this.timers.disarmForLeaving();
	}

	public void left() {
		this.phase = NodePhase.LEFT;
	}

	/** Stops the node for good, because another running process uses its identity. */
	public void refused() {
		this.phase = NodePhase.CONFLICT;
		this.timers.disarmAll();
	}

	/** Returns whether the node is still joining, or has joined after the given time. */
	public boolean isNewSince(long sinceNanos) {
		return this.phase == NodePhase.JOINING || (this.hasJoined && this.joinedNanos - sinceNanos > 0);
	}

	/**
	 * Records that this process was paused until now, for example by a garbage
	 * collection.
	 */
	public void stalled(long nowNanos) {
		this.hasStalled = true;
		this.stalledNanos = nowNanos;
	}

	/**
	 * Returns whether a pause of this process ended after the given time. The node may
	 * have missed packets during the pause.
	 */
	public boolean hasStalledSince(long sinceNanos) {
		return this.hasStalled && this.stalledNanos - sinceNanos > 0;
	}

}
