package io.gossip.internal.protocol.claim;

import java.time.Duration;
import java.util.List;

import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.internal.counters.Counter;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.Finding;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.membership.LocalIncarnation;
import io.gossip.internal.protocol.membership.MemberTimes;
import io.gossip.internal.protocol.membership.MembershipState;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.membership.Suspicions;
import io.gossip.internal.protocol.membership.UnreachableZones;
import io.gossip.internal.protocol.peer.RandomMembers;
import io.gossip.internal.protocol.peer.RingNeighbours;
import io.gossip.internal.protocol.send.Updates;
import io.gossip.internal.protocol.suspicion.MemberDeadlines;
import io.gossip.internal.protocol.suspicion.SuspicionTracker;
import io.gossip.internal.protocol.suspicion.ToleratedPauses;

/**
 * Sets the states of members. If a state changes, this class also emits the event, starts
 * or ends the suspicion, and updates the list of members to probe. The record of a failed
 * or left member stays in the table for a while, as its tombstone.
 */
public final class MemberStates {

	private final NodeContext node;

	private final MembershipTable table;

	private final MemberTimes times;

	private final UnreachableZones zones;

	private final Suspicions suspicions;

	private final RandomMembers randomMembers;

	private final RingNeighbours rings;

	private final Updates updates;

	private final MemberDeadlines deadlines;

	private final SuspicionTracker tracker;

	private final Retention retention;

	private final ToleratedPauses pauses;

	private boolean isLastLossSilent;

	@SuppressWarnings("checkstyle:ParameterNumber")
	public MemberStates(NodeContext node, MembershipState membership, RandomMembers randomMembers, RingNeighbours rings,
			Updates updates, MemberDeadlines deadlines, SuspicionTracker tracker, Retention retention,
			ToleratedPauses pauses) {
		this.node = node;
		this.table = membership.table();
		this.times = membership.times();
		this.zones = membership.zones();
		this.suspicions = membership.suspicions();
		this.randomMembers = randomMembers;
		this.rings = rings;
		this.updates = updates;
		this.deadlines = deadlines;
		this.tracker = tracker;
		this.retention = retention;
		this.pauses = pauses;
	}

	/**
	 * Adds all members of a cluster that is already running, for simulations. This emits
	 * no events and sends no updates.
	 */
	public void adoptAll(long nowNanos, List<Member> members) {
		this.table.reserve(members.size());
		this.randomMembers.reserve(members.size());
		int nowMillis = this.times.millis(nowNanos);
		for (Member member : members) {
			if (member.id().value() != this.node.selfId()) {
				this.randomMembers.add(this.table.add(member, MemberState.ALIVE, LocalIncarnation.FIRST, nowMillis));
			}
		}
		this.rings.onManyChanged();
	}

	/**
	 * Sets the state of a member, emits the event, and starts or ends its suspicion.
	 * @return false if nothing has changed, because the member may not be declared failed
	 * yet
	 */
	boolean apply(long nowNanos, int slot, MemberState after, int incarnation, long accuser) {
		if (after == MemberState.FAILED && this.table.isLive(slot)) {
			long silentSinceNanos = this.suspicions.isRunning(slot) ? this.suspicions.silentSinceNanos(slot) : nowNanos;
			return fail(nowNanos, slot, silentSinceNanos, failure(nowNanos, slot, incarnation, accuser));
		}
		if (this.table.state(slot) == MemberState.FAILED && after.isLive()) {
			this.node.count(Counter.FAILURES_REFUTED);
			this.table.silent().onNetworkHealed();
		}
		change(nowNanos, slot, after, incarnation, accuser);
		return true;
	}

	/**
	 * Replaces a member by a later instance of it, or by its own word on its versions. A
	 * live member must be replaced by a live one.
	 */
	void replace(long nowNanos, int slot, Member successor, MemberState state, int incarnation, long accuser) {
		Member previous = this.table.member(slot);
		this.table.setMember(slot, successor);
		if (this.table.isLive(slot)) {
			this.node.effects().emit(new MemberEvent.Updated(successor, incarnation, previous));
		}
		change(nowNanos, slot, state.isLive() ? MemberState.ALIVE : state, incarnation, 0);
		if (state == MemberState.SUSPECT) {
			change(nowNanos, slot, state, incarnation, accuser);
		}
	}

	/**
	 * Returns whether a member that has been silent since the given time may be declared
	 * failed.
	 */
	public boolean mayFail(long nowNanos, int slot, long silentSinceNanos) {
		return this.pauses.allowFailure(nowNanos, slot, silentSinceNanos);
	}

	/**
	 * Returns whether the member that was lost last went silent, instead of leaving or
	 * being found to have ended.
	 */
	public boolean isLastLossSilent() {
		return this.isLastLossSilent;
	}

	/** Notes that the process of a failed member has turned out to have ended. */
	public void onEnded(int slot) {
		this.isLastLossSilent = false;
		this.node.report(new Finding.Ended(this.table.member(slot)));
	}

	/** The only way in which a live member becomes failed. Returns whether it did. */
	private boolean fail(long nowNanos, int slot, long silentSinceNanos, MemberEvent.Failed event) {
		if (!mayFail(nowNanos, slot, silentSinceNanos)) {
			return false;
		}
		change(nowNanos, slot, MemberState.FAILED, (int) event.incarnation(), 0);
		if (event.processEnded() && this.table.isUsed(slot)) {
			this.zones.markCrashed(slot);
		}
		this.isLastLossSilent = !event.processEnded();
		this.node.count(Counter.FAILURES);
		this.node.effects().emit(event);
		return true;
	}

	private void change(long nowNanos, int slot, MemberState after, int incarnation, long accuser) {
		MemberState before = this.table.state(slot);
		this.tracker.end(slot);
		this.table.setLiveness(slot, after, incarnation, this.times.millis(nowNanos));
		this.zones.settle(slot);
		this.updates.retractState(slot);
		this.deadlines.cancel(slot);
		if (after.isLive()) {
			enterState(nowNanos, slot, before, after, accuser);
			return;
		}
		if (before.isLive()) {
			this.rings.exclude(slot);
		}
		Member member = this.table.member(slot);
		this.retention.keep(nowNanos, slot, 0);
		this.isLastLossSilent &= after != MemberState.LEFT;
		if (before.isLive() && after == MemberState.LEFT) {
			this.node.effects().emit(new MemberEvent.Left(member, incarnation));
		}
	}

	private void enterState(long nowNanos, int slot, MemberState before, MemberState after, long accuser) {
		Member member = this.table.member(slot);
		int incarnation = this.table.incarnation(slot);
		if (!before.isLive()) {
			enter(slot);
		}
		if (after == MemberState.SUSPECT) {
			suspect(nowNanos, slot, before, accuser);
		}
		else if (before == MemberState.SUSPECT) {
			this.rings.include(slot);
			this.node.count(Counter.SUSPICIONS_REFUTED);
			this.node.effects().emit(new MemberEvent.Recovered(member, incarnation));
		}
	}

	/** Starts to probe a member that is new or has come back, and emits the event. */
	void enter(int slot) {
		this.randomMembers.add(slot);
		this.rings.include(slot);
		this.node.effects().emit(new MemberEvent.Joined(this.table.member(slot), this.table.incarnation(slot)));
	}

	private void suspect(long nowNanos, int slot, MemberState before, long accuser) {
		this.tracker.begin(nowNanos, slot, accuser);
		if (accuser != this.node.selfId() && this.rings.isObserved(slot)) {
			this.tracker.tellSuspect(slot);
		}
		if (before != MemberState.SUSPECT) {
			this.rings.exclude(slot);
			Member member = this.table.member(slot);
			this.node.count(Counter.SUSPICIONS);
			NodeId who = new NodeId((accuser != 0) ? accuser : this.node.selfId());
			this.node.effects().emit(new MemberEvent.Suspected(member, this.table.incarnation(slot), who));
		}
	}

	private MemberEvent.Failed failure(long nowNanos, int slot, int incarnation, long accuser) {
		boolean suspected = this.suspicions.isRunning(slot);
		long first = suspected ? this.suspicions.accuser(slot) : accuser;
		Duration suspectedFor = suspected ? Duration.ofNanos(nowNanos - this.suspicions.startNanos(slot))
				: Duration.ZERO;
		return new MemberEvent.Failed(this.table.member(slot), incarnation, this.suspicions.hasCrashed(slot),
				(first != 0) ? new NodeId(first) : null, suspected ? this.suspicions.confirmations(slot) : 0,
				suspectedFor);
	}

	/** Marks a member as failed without telling other members. */
	public void failLocally(long nowNanos, int slot) {
		apply(nowNanos, slot, MemberState.FAILED, this.table.incarnation(slot), 0);
	}

	/**
	 * Marks a member as failed if its tolerated pause is over, because a whole group of
	 * members is silent, for example a zone. This node tells nobody, because the members
	 * may be alive behind a partition. When it hears the member again, it marks the
	 * member as alive, without waiting for a refutation.
	 * @param silentSinceNanos since when the member has left all pings unanswered
	 * @return whether the member is failed now
	 */
	public boolean deduceFailure(long nowNanos, int slot, long silentSinceNanos) {
		boolean isFailed = fail(nowNanos, slot, silentSinceNanos, new MemberEvent.Failed(this.table.member(slot),
				this.table.incarnation(slot), this.suspicions.hasCrashed(slot), null, 0, Duration.ZERO));
		if (isFailed && this.table.isUsed(slot)) {
			this.zones.deduce(slot);
		}
		return isFailed;
	}

	/** Marks a suspect or failed member as alive without telling other members. */
	public void reviveLocally(long nowNanos, int slot) {
		apply(nowNanos, slot, MemberState.ALIVE, this.table.incarnation(slot), 0);
	}

	/**
	 * Sets the incarnation of a member of an unreachable zone without telling other
	 * members. An alive member stays alive. Any other member becomes suspect, and is
	 * declared failed only if the zone is still unreachable at the given time.
	 * @param untilNanos when the zone will have been unreachable for too long
	 * @return false if nothing was changed, because there are too many suspicions
	 */
	boolean holdWithZone(long nowNanos, int slot, int incarnation, long untilNanos) {
		if (this.table.state(slot) == MemberState.ALIVE) {
			apply(nowNanos, slot, MemberState.ALIVE, incarnation, 0);
			return true;
		}
		if (this.suspicions.isFull() && !this.suspicions.isRunning(slot)) {
			this.node.drop(DropReason.SUSPICIONS_LIMIT);
			return false;
		}
		apply(nowNanos, slot, MemberState.SUSPECT, incarnation, 0);
		suspendSuspicion(slot, untilNanos);
		return true;
	}

	/**
	 * Suspends the suspicions of members of an unreachable zone, except of crashed ones.
	 * If the zone is still unreachable at the given time, this node declares these
	 * members failed.
	 * @param untilNanos when the zone will have been unreachable for too long
	 */
	void suspendSuspicions(int zone, long untilNanos) {
		for (int place = 0; place < this.suspicions.size(); place++) {
			int slot = this.suspicions.slotAt(place);
			if (this.table.zone(slot) == zone && !this.suspicions.hasCrashed(slot)) {
				suspendSuspicion(slot, untilNanos);
			}
		}
	}

	private void suspendSuspicion(int slot, long untilNanos) {
		this.updates.retractState(slot);
		this.deadlines.set(slot, untilNanos + SuspicionTracker.SUSPENSION_MARGIN_NANOS);
	}

	/** Marks all suspects of a zone as alive, because the zone is reachable again. */
	void withdrawSuspicions(long nowNanos, int zone) {
		this.table.silent().onNetworkHealed();
		for (int place = this.suspicions.size() - 1; place >= 0; place--) {
			int slot = this.suspicions.slotAt(place);
			if (this.table.zone(slot) == zone) {
				reviveLocally(nowNanos, slot);
			}
		}
	}

}
