package io.gossip.internal.protocol.send;

import java.time.Duration;

import io.gossip.NodePhase;
import io.gossip.internal.protocol.Lifecycle;

/**
 * Raises the byte budgets of a node while many members start at once, so that all nodes
 * learn of them sooner. The total number of bytes stays the same, because this node only
 * sends the same updates faster.
 */
final class StartupBoost {

	/**
	 * The budgets are multiplied by this factor while the cluster forms, which means that
	 * most members have just started.
	 */
	static final double MOST_FACTOR = 7;

	/** The minimum share of members that have just started for {@link #MOST_FACTOR}. */
	private static final double MOST_SHARE = 0.6;

	/**
	 * The budgets are multiplied by this factor if many members have just started, but
	 * not most. It is lower than {@link #MOST_FACTOR}, because the members that started
	 * earlier spread the updates as well.
	 */
	private static final double MANY_FACTOR = 3.5;

	/** The minimum share of members that have just started for {@link #MANY_FACTOR}. */
	private static final double MANY_SHARE = 0.02;

	/** If fewer members than this have just started, the budgets stay as they are. */
	private static final int MIN_STARTING_MEMBERS = 16;

	/** A member counts as just started for this long. */
	private static final long YOUNG_NANOS = Duration.ofSeconds(30).toNanos();

	private final Lifecycle lifecycle;

	/**
	 * The number of members that have just started, as this node has learned. If no
	 * further member starts, it falls to zero within {@link #YOUNG_NANOS}.
	 */
	private double young;

	private long updatedNanos;

	private int members;

	/** The number of members in the snapshots that this node has got while it joined. */
	private int told;

	/** How many of the {@link #told} members had just started. */
	private int toldYoung;

	/** Whether this node has learned of a member that had not just started. */
	private boolean knowsOlder;

	StartupBoost(Lifecycle lifecycle) {
		this.lifecycle = lifecycle;
	}

	/**
	 * Records that this node has learned of a member or of its restart.
	 * @param startedNanos when the member started
	 * @param knownMembers the number of live members
	 * @param isNews whether this node tells other members of it, which it never does for
	 * a member in a snapshot
	 */
	void onMember(long nowNanos, long startedNanos, int knownMembers, boolean isNews) {
		int young = (startedNanos + YOUNG_NANOS - nowNanos > 0) ? 1 : 0;
		this.young = young(nowNanos) + young;
		this.knowsOlder |= young == 0;
		this.updatedNanos = nowNanos;
		this.members = knownMembers;
		if (!isNews && this.lifecycle.phase() == NodePhase.JOINING) {
			this.told++;
			this.toldYoung += young;
		}
	}

	private double young(long nowNanos) {
		return this.young * Math.max(1 - (nowNanos - this.updatedNanos) / (double) YOUNG_NANOS, 0);
	}

	/** Returns the number by which to multiply the budgets. */
	double factor(long nowNanos) {
		if (this.young < MIN_STARTING_MEMBERS) {
			return 1;
		}
		double started = young(nowNanos);
		if (started < MIN_STARTING_MEMBERS || started < MANY_SHARE * this.members) {
			return 1;
		}
		return areMostYoung(started) ? MOST_FACTOR : MANY_FACTOR;
	}

	private boolean areMostYoung(double started) {
		if (this.lifecycle.phase() == NodePhase.JOINED) {
			return started >= MOST_SHARE * this.members;
		}
		// While this node joins, most updates are about members that join as well, so
		// count only the members in snapshots, which are of any age.
		return this.toldYoung >= MIN_STARTING_MEMBERS && this.toldYoung >= MOST_SHARE * this.told;
	}

	/** Returns whether all members have just started, as far as this node knows. */
	boolean isColdStart(long nowNanos) {
		return !this.knowsOlder && isForming(nowNanos);
	}

	/** Returns whether most members have just started. */
	boolean isForming(long nowNanos) {
		return factor(nowNanos) == MOST_FACTOR;
	}

}
