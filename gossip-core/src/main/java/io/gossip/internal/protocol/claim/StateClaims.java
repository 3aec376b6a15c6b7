package io.gossip.internal.protocol.claim;

import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.Finding;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.membership.MemberTimes;
import io.gossip.internal.protocol.membership.MembershipState;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.membership.Precedence;
import io.gossip.internal.protocol.membership.UnreachableZones;
import io.gossip.internal.protocol.probe.FailureDetector;
import io.gossip.internal.protocol.send.OriginLimit;
import io.gossip.internal.protocol.send.Updates;
import io.gossip.internal.protocol.suspicion.FlapDamping;
import io.gossip.internal.protocol.suspicion.MemberDeadlines;
import io.gossip.internal.protocol.suspicion.SuspicionTracker;

/**
 * Changes the state of another member if a claim is newer than the state that this node
 * holds. The claims come from packets, from this node's own accusations, and from
 * suspicions that end.
 */
public class StateClaims {

	/**
	 * The maximum number of suspicions and tombstones that one timer event ends. If more
	 * are due, the timer fires again at once.
	 */
	private static final int DEADLINES_PER_STEP = 16;

	private final NodeContext node;

	private final MembershipTable table;

	private final MemberTimes times;

	private final UnreachableZones zones;

	private final FlapDamping damping;

	/**
	 * Counts all returns for the operator, whereas the damping ignores tolerated pauses.
	 */
	private final FlapDamping returns = new FlapDamping();

	private final RefutationRate refutations = new RefutationRate();

	private final MemberDeadlines deadlines;

	private final SuspicionTracker tracker;

	private final Retention retention;

	private final MemberStates states;

	private final Updates updates;

	private final FailureDetector detector;

	/**
	 * Keeps one faulty node from bringing hundreds under suspicion. A healthy one accuses
	 * at most one member per probe interval, and confirms a few accusations by others.
	 */
	private final OriginLimit accusers = new OriginLimit(2, 16);

	@SuppressWarnings("checkstyle:ParameterNumber")
	public StateClaims(NodeContext node, MembershipState membership, FlapDamping damping, MemberDeadlines deadlines,
			SuspicionTracker tracker, Retention retention, MemberStates states, Updates updates,
			FailureDetector detector) {
		this.node = node;
		this.table = membership.table();
		this.times = membership.times();
		this.zones = membership.zones();
		this.damping = damping;
		this.deadlines = deadlines;
		this.tracker = tracker;
		this.retention = retention;
		this.states = states;
		this.updates = updates;

		this.detector = detector;
	}

	/**
	 * Handles a claim about the state of the instance in a slot other than that of this
	 * node. If the claim is newer than the state that this node holds, the state changes.
	 * @param accuser the accuser, or zero if there is none
	 * @param bornNanos when the claimed state began
	 * @param isNews whether to tell other members if the state changes
	 * @return a positive number if the state changed or a suspicion was confirmed, a
	 * negative number if the claim is older than the state that this node holds, or zero
	 * if the claim says nothing new or is ignored
	 */
	protected int merge(long nowNanos, int slot, MemberState claimed, int incarnation, long accuser, long bornNanos,
			boolean isNews) {
		int order = Precedence.compare(incarnation, claimed, this.table, slot);
		if (order >= 0 && this.zones.defers(slot, claimed)) {
			return 0;
		}
		if (order == 0 && claimed == MemberState.SUSPECT && this.tracker.confirm(nowNanos, slot, accuser)) {
			this.updates.queueState(slot, accuser, bornNanos);
			return 1;
		}
		if (order > 0) {
			if (claimed == MemberState.SUSPECT && isIgnored(nowNanos, accuser)) {
				this.node.drop(DropReason.ACCUSATIONS_LIMIT);
				return 0;
			}
			boolean isBack = claimed == MemberState.ALIVE && this.table.state(slot) != MemberState.ALIVE
					&& this.table.state(slot) != MemberState.LEFT;
			if (isBack && this.tracker.accuser(slot) == this.node.selfId()) {
				this.detector.onRefuted();
			}
			// If no helper has confirmed the accusation, the accuser may be the cause.
			boolean wasSilent = isBack && !this.tracker.isUnconfirmed(slot);
			if (wasSilent) {
				countReturn(nowNanos, slot);
			}
			if (!apply(nowNanos, slot, claimed, incarnation, accuser)) {
				return 0;
			}
			if (wasSilent) {
				reportIfFlapping(this.times.millis(nowNanos), slot);
			}
			if (this.table.isUsed(slot)) {
				this.times.stateMade(slot, bornNanos);
			}
			if (isNews && this.table.isUsed(slot)) {
				this.updates.queueState(slot, accuser, bornNanos);
			}
		}
		return order;
	}

	/**
	 * Returns how many times longer than usual a probe waits before it accuses a member.
	 * Every accusation and refutation is gossiped to all, so while the cluster is busy
	 * with them, the members that cause them get more time.
	 */
	public int timeoutMultiplier(long nowNanos, int slot) {
		return this.refutations.isHigh(nowNanos)
				? this.returns.factor(this.times.millis(nowNanos), this.table.id(slot), this.table.startId(slot)) : 1;
	}

	private void countReturn(long nowNanos, int slot) {
		int nowMillis = this.times.millis(nowNanos);
		this.refutations.onRefuted(nowNanos);
		if (!this.returns.onReturn(nowMillis, this.table.id(slot), this.table.startId(slot))) {
			this.node.drop(DropReason.FLAP_DAMPING_LIMIT);
		}
		if (this.table.state(slot) == MemberState.FAILED || this.tracker.hasExceededPause(nowNanos, slot)) {
			this.damping.onReturn(nowMillis, this.table.id(slot), this.table.startId(slot));
		}
	}

	/**
	 * Reports which members stop answering and come back again and again, if the given
	 * one does.
	 */
	private void reportIfFlapping(int nowMillis, int slot) {
		if (isFlapping(nowMillis, slot)) {
			this.node.report(new Finding.Flapping(this.returns.members()
				.mapToInt(this.table::slotOf)
				.filter((other) -> isFlapping(nowMillis, other))
				.<Member>mapToObj(this.table::member)
				.toList()));
		}
	}

	private boolean isFlapping(int nowMillis, int slot) {
		return slot != MembershipTable.NO_SLOT && this.table.isLive(slot)
				&& this.returns.isFlapping(nowMillis, this.table.id(slot), this.table.startId(slot));
	}

	/** Sets the state of a member, unless it may not be declared failed yet. */
	protected final boolean apply(long nowNanos, int slot, MemberState state, int incarnation, long accuser) {
		return this.states.apply(nowNanos, slot, state, incarnation, accuser);
	}

	/**
	 * Returns whether to ignore an accusation because of its accuser. An accuser that has
	 * failed or left may hear nobody, and then accuses everybody. Other accusers may only
	 * accuse a limited number of members per second.
	 */
	private boolean isIgnored(long nowNanos, long accuser) {
		if (accuser == 0 || accuser == this.node.selfId()) {
			return false;
		}
		int slot = this.table.slotOf(accuser);
		return (slot != MembershipTable.NO_SLOT && !this.table.isLive(slot))
				|| !this.accusers.tryAcquire(nowNanos, accuser);
	}

	/**
	 * Handles an accusation with its evidence.
	 * @param silentSinceNanos when the first unanswered ping was sent
	 * @param hasCrashed whether an established connection was closed and a new one
	 * refused
	 * @return the same as {@link #merge}
	 */
	public int accuse(long nowNanos, int slot, int incarnation, long accuser, long bornNanos, long silentSinceNanos,
			boolean hasCrashed) {
		int order = merge(nowNanos, slot, MemberState.SUSPECT, incarnation, accuser, bornNanos,
				/* isNews= */ true);
		if (incarnation != this.table.incarnation(slot) || this.zones.defers(slot, MemberState.SUSPECT)
				|| !this.tracker.addEvidence(nowNanos, slot, silentSinceNanos, hasCrashed)) {
			return order;
		}
		this.updates.queueState(slot, accuser, bornNanos);
		return 1;
	}

	/**
	 * Makes a member suspect, or confirms the suspicion, and tells other members.
	 * @param accuser the member that got no answer from the suspect
	 */
	public void accuse(long nowNanos, int slot, long accuser) {
		merge(nowNanos, slot, MemberState.SUSPECT, this.table.incarnation(slot), accuser, nowNanos,
				/* isNews= */ true);
	}

	/**
	 * Handles the answer of a witness. A witness is a member that this node has asked
	 * when it last heard from a suspect.
	 * @param heardAgoNanos how long ago the witness heard from the suspect
	 */
	public void onWitness(long nowNanos, int slot, long heardAgoNanos) {
		this.tracker.onWitness(nowNanos, slot, heardAgoNanos);
	}

	/**
	 * Handles a peer's report that a suspect has failed. The peer has already waited for
	 * a refutation, so this node waits only for the minimum time.
	 * @param reporter the peer that sent the report
	 */
	void onFailedElsewhere(long nowNanos, int slot, long reporter) {
		accuse(nowNanos, slot, reporter);
		this.tracker.onFailedElsewhere(nowNanos, slot, reporter);
	}

	/**
	 * Returns whether a reported failure can be believed, because the member has had
	 * enough time to refute.
	 */
	boolean isFailureDue(long nowNanos, int slot) {
		return this.tracker.isDue(nowNanos, slot);
	}

	/**
	 * Handles a report that a live member failed, if this node doubts it. This node only
	 * makes the member suspect, and counts the peer that sent the report
	 * ({@code reporter}) as an accuser.
	 */
	void onEarlyFailure(long nowNanos, int slot, int incarnation, long accuser, long reporter) {
		merge(nowNanos, slot, MemberState.SUSPECT, incarnation, accuser, nowNanos,
				/* isNews= */ true);
		onFailedElsewhere(nowNanos, slot, reporter);
	}

	/** Extends every suspicion, because this process was paused. */
	public void extendSuspicions(long stallNanos) {
		this.tracker.extendAll(stallNanos);
	}

	/** Ends suspicions and deletes tombstones whose time is over. */
	public void onTimer(long nowNanos) {
		for (int budget = DEADLINES_PER_STEP; budget > 0; budget--) {
			int slot = this.deadlines.firstDue(nowNanos);
			if (slot == MembershipTable.NO_SLOT) {
				break;
			}
			if (this.table.state(slot) == MemberState.SUSPECT) {
				onSuspicionEnds(nowNanos, slot);
			}
			else {
				this.retention.onDeadline(nowNanos, slot);
			}
		}
		this.deadlines.armAfter(nowNanos);
	}

	private void onSuspicionEnds(long nowNanos, int slot) {
		long accuser = this.tracker.accuser(slot);
		switch (this.tracker.verdict(nowNanos, slot, this.refutations.isHigh(nowNanos))) {
			case FAILED -> merge(nowNanos, slot, MemberState.FAILED, this.table.incarnation(slot), accuser, nowNanos,
					/* isNews= */ true);
			case FAILED_LOCALLY -> this.states.failLocally(nowNanos, slot);
			case WAITS -> {
				// The suspicion already has its next deadline.
			}
		}
	}

}
