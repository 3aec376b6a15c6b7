package io.gossip.internal.protocol.zone;

import java.util.Arrays;
import java.util.function.IntPredicate;

import io.gossip.config.Settings;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.Timer;
import io.gossip.internal.protocol.claim.MemberStates;
import io.gossip.internal.protocol.membership.MemberTimes;
import io.gossip.internal.protocol.membership.MembershipState;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.membership.UnreachableZones;
import io.gossip.internal.protocol.membership.ZoneIndex;
import io.gossip.internal.protocol.send.PeerExchange;

/**
 * Marks the members of a zone as failed when the zone has been unreachable for too long.
 * Each node does this by itself and tells no other node, because the members may be alive
 * behind a partition. When one of them is heard and the zone is reachable again, each
 * node marks them all as alive, so they need not refute anything. A new member in the
 * zone says nothing about them, because it may have replaced them.
 */
public final class ExpiredZones {

	/**
	 * The maximum number of members that are marked as failed or alive in one step. For a
	 * larger zone, the timer fires again at once.
	 */
	private static final int MEMBERS_PER_STEP = 256;

	private static final int DONE = -1;

	private final NodeContext node;

	private final MembershipTable table;

	private final MemberTimes times;

	private final UnreachableZones zones;

	private final MemberStates states;

	private final PeerExchange peers;

	private final Timer timer;

	private final long timeoutNanos;

	private final long pingNanos;

	/**
	 * By zone: the slot of the member table at which the next step continues, or
	 * {@link #DONE} if there is nothing to do.
	 */
	private int[] cursors = {};

	public ExpiredZones(NodeContext node, MembershipState membership, MemberStates states, PeerExchange peers,
			Timer timer) {
		this.node = node;
		this.table = membership.table();
		this.times = membership.times();
		this.zones = membership.zones();
		this.states = states;
		this.peers = peers;
		this.timer = timer;
		this.timeoutNanos = node.config().get(Settings.ZONE_UNREACHABLE_TIMEOUT).toNanos();
		this.pingNanos = node.config().get(Settings.PROBE_INTERVAL).toNanos();
	}

	/**
	 * Handles a zone that became unreachable. If this node was still marking members of
	 * the zone as alive, it stops.
	 */
	void onUnreachable(int zone) {
		if (this.cursors.length == 0) {
			this.cursors = new int[ZoneIndex.MAX_ZONES + 1];
			Arrays.fill(this.cursors, DONE);
		}
		this.cursors[zone] = DONE;
	}

	/** Stops marking the members of a zone as failed, because it is reachable again. */
	void onReachable(int zone) {
		this.cursors[zone] = DONE;
	}

	/**
	 * Handles a packet from a member of a reachable zone. If that member has expired,
	 * starts to mark all expired members of the zone as alive.
	 */
	void onHeard(long nowNanos, int slot, int zone) {
		if (this.zones.hasExpired(slot) && this.cursors[zone] == DONE) {
			this.cursors[zone] = 0;
			this.timer.armBy(nowNanos);
		}
	}

	void forget(int zone) {
		if (zone < this.cursors.length) {
			this.cursors[zone] = DONE;
		}
	}

	/**
	 * If a zone has been unreachable for the whole timeout, marks its members as failed.
	 * If the zone is reachable again, marks them as alive. A large zone needs several
	 * calls.
	 */
	void onTimer(long nowNanos, int zone) {
		if (zone >= this.cursors.length) {
			return;
		}
		boolean isUnreachable = this.zones.contains(zone);
		if (isUnreachable && nowNanos - this.zones.sinceNanos(zone) < this.timeoutNanos) {
			this.timer.armBy(this.zones.sinceNanos(zone) + this.timeoutNanos);
			return;
		}
		if (isUnreachable && this.cursors[zone] == DONE && this.table.liveCount(zone) > 0) {
			// Some members may be new, or tolerate a longer pause than the zone's
			// timeout.
			this.cursors[zone] = 0;
		}
		if (this.cursors[zone] != DONE) {
			walk(nowNanos, zone, isUnreachable);
		}
		if (isUnreachable) {
			pingOne(nowNanos, zone);
		}
	}

	/**
	 * Pings one member of an expired zone, to notice when the zone is reachable again.
	 * Regular probes skip failed members. A live one comes first, because it is the
	 * likeliest to answer.
	 */
	private void pingOne(long nowNanos, int zone) {
		IntPredicate isWanted = (this.table.liveCount(zone) > 0) ? this.table::isLive : this.zones::isDeduced;
		int member = this.table.findFrom(this.node.random().nextInt(this.table.slots()),
				(slot) -> isWanted.test(slot) && this.table.zone(slot) == zone);
		if (member != MembershipTable.NO_SLOT) {
			this.peers.askToRefute(nowNanos, member);
		}
		this.timer.armBy(nowNanos + this.node.jitter(this.pingNanos));
	}

	private void walk(long nowNanos, int zone, boolean isUnreachable) {
		int slot = this.cursors[zone];
		for (int budget = MEMBERS_PER_STEP; slot < this.table.slots() && budget > 0; slot++) {
			if (!this.table.isUsed(slot) || this.table.zone(slot) != zone) {
				continue;
			}
			if (isUnreachable) {
				budget -= expire(nowNanos, slot, zone) ? 1 : 0;
			}
			else if (this.zones.hasExpired(slot)) {
				this.states.reviveLocally(nowNanos, slot);
				budget--;
			}
		}
		boolean isDone = slot >= this.table.slots();
		this.cursors[zone] = isDone ? DONE : slot;
		if (!isDone) {
			this.timer.armBy(nowNanos);
		}
	}

	/**
	 * Returns whether the member was live and is failed now. One that has started or
	 * changed since the zone fell silent was running then, so its timeout counts from
	 * there.
	 */
	private boolean expire(long nowNanos, int slot, int zone) {
		boolean fails = this.table.isLive(slot)
				&& this.times.contentAgeMillis(nowNanos, slot) >= this.timeoutNanos / 1_000_000
				&& this.states.deduceFailure(nowNanos, slot, this.zones.sinceNanos(zone));
		if (this.zones.isDeduced(slot)) {
			this.zones.expire(slot);
		}
		return fails;
	}

}
