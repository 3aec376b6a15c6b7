package io.gossip.internal.protocol.join;

import java.util.Map;
import java.util.TreeMap;

import io.gossip.Address;
import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.config.AdvancedSettings;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.Timer;
import io.gossip.internal.protocol.UnreachableReason;
import io.gossip.internal.protocol.claim.MemberStates;
import io.gossip.internal.protocol.membership.MemberTimes;
import io.gossip.internal.protocol.membership.MembershipState;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.send.PeerExchange;

/**
 * Finds lost members again, for example after a partition. At regular intervals, this
 * node pings failed members, and it never stops doing so. The attempts also reveal that a
 * silent member has ended later. {@link SeedSchedule} does the same for seeds.
 */
public final class Healing {

	/**
	 * In an interval, about this many members open connections to a recently failed
	 * member and to several seeds. The others only send a datagram, and ping one seed.
	 */
	static final int SEEKERS = 16;

	private final NodeContext node;

	private final MembershipTable table;

	private final MemberTimes times;

	private final MemberStates states;

	private final PeerExchange peers;

	private final Timer timer;

	private final long intervalNanos;

	/**
	 * The failed members whose host has not refused the last connection, and whether that
	 * is settled. It is not while the first attempt may still be under way.
	 */
	private final Map<NodeId, Boolean> unrefused = new TreeMap<>();

	public Healing(NodeContext node, MembershipState membership, MemberStates states, PeerExchange peers) {
		this.node = node;
		this.table = membership.table();
		this.times = membership.times();
		this.states = states;
		this.peers = peers;
		this.timer = node.timer(Timer.Kind.HEAL, this::onTimer);
		this.intervalNanos = node.config().get(AdvancedSettings.HEALING_INTERVAL).toNanos();
	}

	/** Schedules the next pings. */
	public void begin(long nowNanos) {
		this.timer.arm(nowNanos + this.node.jitter(this.intervalNanos));
	}

	/**
	 * Handles the end of a connection. A host that begins to refuse connections to a
	 * failed member can be reached, so the process is gone. If it has refused them all
	 * along, a firewall may be answering.
	 */
	public void onUnreachable(Address to, UnreachableReason why) {
		if (this.table.count(MemberState.FAILED) == 0
				|| (why != UnreachableReason.CLOSED && why != UnreachableReason.REFUSED)) {
			return;
		}
		int slot = this.table.findAt(to, this::hasFailed);
		if (slot == MembershipTable.NO_SLOT) {
			return;
		}
		NodeId id = this.table.member(slot).id();
		if (why == UnreachableReason.CLOSED) {
			this.unrefused.put(id, true);
		}
		else if (Boolean.TRUE.equals(this.unrefused.remove(id))) {
			this.states.onEnded(slot);
		}
	}

	private void onTimer(long nowNanos) {
		if (!this.unrefused.isEmpty()) {
			this.unrefused.keySet().removeIf((id) -> !hasFailed(this.table.slotOf(id.value())));
		}
		if (this.table.count(MemberState.FAILED) > 0) {
			this.peers.askToRefute(nowNanos,
					this.table.findFrom(this.node.random().nextInt(this.table.slots()), this::hasFailed));
			if (this.peers.isAmong(SEEKERS)) {
				int slot = recentlyFailed(nowNanos);
				this.unrefused.merge(this.table.member(slot).id(), false, (earlier, now) -> true);
				this.peers.askToRefuteOverConnection(slot);
			}
		}
		begin(nowNanos);
	}

	/**
	 * Draws a failed member, with a weight that falls with the square of the time since
	 * its failure. The other side of a partition thus stands out from the processes that
	 * were killed in the days before.
	 */
	private int recentlyFailed(long nowNanos) {
		int drawn = MembershipTable.NO_SLOT;
		double total = 0;
		for (int slot = 1; slot < this.table.slots(); slot++) {
			if (hasFailed(slot)) {
				double age = 1 + this.times.stateAgeMillis(nowNanos, slot) * 1e6 / this.intervalNanos;
				double weight = 1 / (age * age);
				total += weight;
				drawn = (this.node.random().nextDouble() * total <= weight) ? slot : drawn;
			}
		}
		return drawn;
	}

	private boolean hasFailed(int slot) {
		return slot != MembershipTable.NO_SLOT && this.table.isUsed(slot)
				&& this.table.state(slot) == MemberState.FAILED;
	}

}
