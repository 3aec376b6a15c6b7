package io.gossip.internal.protocol;

/**
 * A timer that runs an action at a deadline. A node has one timer of each {@link Kind}.
 */
public final class Timer {

	private final Timers timers;

	private final Kind kind;

	Timer(Timers timers, Kind kind) {
		this.timers = timers;
		this.kind = kind;
	}

	/** Arms the timer. This replaces a deadline that was set before. */
	public void arm(long deadlineNanos) {
		this.timers.arm(this.kind, deadlineNanos);
	}

	/** Arms the timer, unless it is already armed with an earlier deadline. */
	public void armBy(long deadlineNanos) {
		this.timers.armBy(this.kind, deadlineNanos);
	}

	public void disarm() {
		this.timers.disarm(this.kind);
	}

	public boolean isArmed() {
		return this.timers.isArmed(this.kind);
	}

	/**
	 * What a node does when a timer fires. Timers with the same deadline fire in the
	 * order of these constants. The argument tells whether the timer keeps running while
	 * the node leaves the cluster.
	 */
	public enum Kind {

		/**
		 * Continues or ends the suspicion of a member, or deletes the record of a member
		 * that failed or left long ago.
		 */
		MEMBERS(true),

		/** Continues or ends a probe whose target has not answered in time. */
		PROBE_ROUNDS(false),

		/** Probes the next member. */
		PROBE_TICK(false),

		/** Opens and keeps alive the connections whose end reveals a crash. */
		WATCH(false),

		/** Asks instances to show their certificates. */
		AUTHENTICATION(false),

		/**
		 * Tells another node that a member has not answered. This node pinged the member
		 * at that node's request.
		 */
		HELP(true),

		/** Sends the next echoes to members that may answer only over TCP. */
		PATHS(true),

		/** Sends the next echoes to members to which a connection has failed. */
		CONNECTIONS(false),

		/** Asks a member again to call this node at its advertised address. */
		ADDRESS(false),

		/**
		 * Checks whether another process uses this node's identity: pings it again, or
		 * stops waiting for its answer.
		 */
		DUPLICATE(false),

		/**
		 * Tells other members again that this node leaves, or stops waiting for their
		 * answers.
		 */
		LEAVE(true),

		/**
		 * Asks the next seed or member for a list of all members, to join the cluster.
		 */
		JOIN(false),

		/**
		 * Sends new updates shortly after they arrived, without waiting for
		 * {@link #GOSSIP}.
		 */
		EAGER(true),

		/** Sends updates to random members. */
		GOSSIP(true),

		/** Sends the next part of the member table to a node that joins. */
		SNAPSHOT(true),

		/** Compares the member table with that of a random member. */
		SYNC(false),

		/** Lets a peer whose cluster values have differed compare them again. */
		VALUES(false),

		/**
		 * Ends the test whether a zone is unreachable, and tells other members of
		 * unreachable zones. If a zone has been unreachable for too long, marks its
		 * members as failed.
		 */
		ZONES(true),

		/** Pings a failed member, to find lost members again. */
		HEAL(false),

		/** Asks the driver to look up the seeds again. */
		SEEDS(false),

		/**
		 * Finds out which of the pinged members have not answered. If most are silent,
		 * this node is probably cut off from the cluster.
		 */
		ISOLATION(false);

		private final boolean runsWhileLeaving;

		Kind(boolean runsWhileLeaving) {
			this.runsWhileLeaving = runsWhileLeaving;
		}

		boolean runsWhileLeaving() {
			return this.runsWhileLeaving;
		}

	}

}
