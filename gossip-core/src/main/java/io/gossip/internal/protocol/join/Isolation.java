package io.gossip.internal.protocol.join;

import java.util.function.IntPredicate;

import io.gossip.NodeEvent.Isolated;
import io.gossip.NodeEvent.Reconnected;
import io.gossip.NodePhase;
import io.gossip.config.Settings;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.Timer;
import io.gossip.internal.protocol.claim.MemberStates;
import io.gossip.internal.protocol.membership.MemberTimes;
import io.gossip.internal.protocol.membership.MembershipState;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.membership.ScatteredSlots;
import io.gossip.internal.protocol.membership.UnreachableZones;
import io.gossip.internal.protocol.probe.FailureDetector;
import io.gossip.internal.protocol.send.PeerExchange;

/**
 * Notices that this node is cut off, alone or with a few others. If most members are
 * silent for a while, this node pings a sample of them. If at most one in three answers,
 * it keeps pinging all silent members, and marks each as failed once its tolerated pause
 * is over. It tells nobody, because these members may be alive on the other side of a
 * network partition. When it hears one of them again, it pings the others, and restores
 * those that answer.
 *
 * <p>
 * This node is <em>isolated</em> if the other members have gone silent and it hears none.
 * It is not if the last of them has left or its process has ended, because that news has
 * reached this node over a working network.
 */
public final class Isolation {

	/**
	 * If no packet of any member arrives for this many probe intervals, this node
	 * suspects that it is cut off. In each interval, it has pinged a member, and another
	 * member should have pinged it.
	 */
	private static final int SILENT_INTERVALS = 6;

	/**
	 * How many times this node pings a silent member at least. Even if four of five pings
	 * get no answer, more than half of the members answer one of these pings.
	 */
	private static final int PINGS = 4;

	/**
	 * If a larger share of the members answers, this node is not cut off. The failure
	 * detector finds those that have failed.
	 */
	private static final double SILENT_SHARE = 1.0 / 3;

	/**
	 * If this share of the members that were marked as failed answers, this node pings
	 * all of them.
	 */
	private static final double RETURNED_SHARE = 0.5;

	private final NodeContext node;

	private final MembershipTable table;

	private final MemberTimes times;

	private final UnreachableZones zones;

	private final MemberStates states;

	private final PeerExchange peers;

	private final FailureDetector detector;

	private final PingSweep pingSweep;

	private final Timer timer;

	private final long intervalNanos;

	/** The time between two batches of pings. */
	private final long stepNanos;

	private boolean isIsolated;

	/** When this node became isolated. */
	private long sinceNanos;

	/** Why this node is pinging many members now. */
	private Search search = Search.NONE;

	/** How many times the current search has sent pings. */
	private int pings;

	public Isolation(NodeContext node, MembershipState membership, MemberStates states, PeerExchange peers,
			FailureDetector detector) {
		this.node = node;
		this.table = membership.table();
		this.times = membership.times();
		this.zones = membership.zones();
		this.states = states;
		this.peers = peers;
		this.detector = detector;
		this.pingSweep = new PingSweep(membership, peers);
		this.timer = node.timer(Timer.Kind.ISOLATION, this::onTimer);
		this.intervalNanos = node.config().get(Settings.PROBE_INTERVAL).toNanos();
		this.stepNanos = this.intervalNanos / PINGS;
	}

	public boolean isIsolated() {
		return this.isIsolated;
	}

	/** Checks whether this node seems to be cut off, or hears other members again. */
	public void update(long nowNanos) {
		if (!this.isIsolated && this.search == Search.NONE && seemsCutOff(nowNanos)) {
			// The pings get a step of their own, since this one has sent those of probes.
			begin(nowNanos, Search.SILENT);
			this.timer.arm(nowNanos);
		}
		onViewChanged(nowNanos);
	}

	/** Begins or ends the isolation if the last member is lost, or the first is back. */
	public void onViewChanged(long nowNanos) {
		boolean isAlone = this.table.liveCount() <= 1;
		if (!this.isIsolated) {
			if (isAlone && this.states.isLastLossSilent() && this.node.phase() == NodePhase.JOINED) {
				becomeIsolated(nowNanos);
			}
			return;
		}
		// While the members return, this node still counts as isolated, so that its
		// application keeps the last view until most of them are back.
		boolean isOver = isAlone ? !this.states.isLastLossSilent()
				: this.search != Search.RETURNED && this.times.hasHeardSince(this.sinceNanos);
		if (isOver) {
			this.isIsolated = false;
			this.node.effects().emit(new Reconnected());
		}
	}

	private boolean findsMostSilent() {
		// If a zone is unreachable, its members are silent too. That does not mean that
		// this node is cut off.
		return this.detector.findsMostSilent() && this.zones.isEmpty();
	}

	private boolean seemsCutOff(long nowNanos) {
		long sinceNanos = nowNanos - SILENT_INTERVALS * this.intervalNanos;
		return (this.times.hasHeardUntil(sinceNanos) || findsMostSilent()) && this.table.liveCount() > 1
				&& this.peers.hasOthersToAsk() && this.node.phase() == NodePhase.JOINED
				&& !this.node.lifecycle().hasStalledSince(sinceNanos);
	}

	/**
	 * Handles a packet from a member. Perhaps this node had marked the member as failed
	 * only because most members were silent. It then marks the member as alive again, and
	 * checks whether other such members are back, too.
	 */
	public void onHeard(long nowNanos, int slot) {
		if (mayReturn(slot)) {
			this.states.reviveLocally(nowNanos, slot);
			if (this.search != Search.RETURNED) {
				begin(nowNanos, Search.RETURNED);
				this.pingSweep.askSample(nowNanos);
				this.timer.arm(nowNanos + this.stepNanos);
			}
		}
	}

	private void begin(long nowNanos, Search what) {
		this.search = what;
		this.pingSweep.begin(nowNanos, ScatteredSlots.of(this.table.slots(), this.node.random()),
				(what == Search.SILENT) ? (slot) -> this.table.isLive(slot) && this.zones.isReachable(slot)
						: this::mayReturn);
		this.pings = 0;
	}

	private boolean mayReturn(int slot) {
		return this.zones.isDeduced(slot) && !this.zones.hasExpired(slot);
	}

	private void onTimer(long nowNanos) {
		boolean continues = (this.search == Search.RETURNED)
				? this.pingSweep.answeredShare(nowNanos) >= RETURNED_SHARE && this.pingSweep.askNext(nowNanos, false)
				: searchSilent(nowNanos);
		if (continues) {
			this.pings++;
			this.timer.arm(nowNanos + this.stepNanos);
		}
		else {
			end();
		}
	}

	/**
	 * Judges the last pings and sends the next ones. Returns whether the search
	 * continues.
	 */
	private boolean searchSilent(long nowNanos) {
		long beganNanos = this.pingSweep.beganNanos();
		if (this.node.lifecycle().hasStalledSince(beganNanos)
				|| this.pingSweep.answeredShare(nowNanos) > SILENT_SHARE) {
			return false;
		}
		if (this.pings < PINGS) {
			this.pingSweep.askSample(nowNanos);
			return true;
		}
		if (!this.times.hasHeardSince(beganNanos)) {
			onNobodyHeard(nowNanos);
			this.pingSweep.askSample(nowNanos);
			return this.table.liveCount() > 1;
		}
		for (PingSweep.Call call : this.pingSweep.unanswered(nowNanos)) {
			if (call.pings >= PINGS) {
				deduceFailure(nowNanos, call.slot, call.firstNanos);
			}
		}
		return this.pingSweep.askNext(nowNanos, true);
	}

	/**
	 * Marks all members as failed whose tolerated pause is over, because the sample
	 * speaks for all. This node is isolated from the first failure on, or once the others
	 * may have declared it failed.
	 */
	private void onNobodyHeard(long nowNanos) {
		long beganNanos = this.pingSweep.beganNanos();
		IntPredicate isDue = (slot) -> this.table.isLive(slot)
				&& this.states.mayFail(nowNanos, slot, beganNanos + this.stepNanos);
		if (!this.isIsolated && this.table.findFrom(MembershipTable.SELF, isDue) != MembershipTable.NO_SLOT) {
			becomeIsolated(nowNanos);
		}
		for (int slot = 1; slot < this.table.slots(); slot++) {
			if (this.table.isLive(slot)) {
				deduceFailure(nowNanos, slot, beganNanos);
			}
		}
	}

	/**
	 * The silence counts from a step later, so that the last ping follows the tolerated
	 * pause.
	 */
	private void deduceFailure(long nowNanos, int slot, long firstPingNanos) {
		this.states.deduceFailure(nowNanos, slot, firstPingNanos + this.stepNanos);
	}

	/** Ends the search. The probes that led to it do not start another one. */
	private void end() {
		this.search = Search.NONE;
		this.pingSweep.end();
		this.detector.forgetUnanswered();
	}

	private void becomeIsolated(long nowNanos) {
		this.isIsolated = true;
		this.sinceNanos = nowNanos;
		this.node.effects().emit(new Isolated());
	}

	/** The reasons to ping many members at once. */
	private enum Search {

		/** This node is not pinging many members. */
		NONE,

		/**
		 * To find members that are silent, although this node believes that they are
		 * alive.
		 */
		SILENT,

		/**
		 * To find members that answer again, although this node has marked them as
		 * failed.
		 */
		RETURNED

	}

}
