package io.gossip.internal.protocol.send;

import java.util.List;
import java.util.function.IntPredicate;

import io.gossip.NodePhase;
import io.gossip.config.AdvancedSettings;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.Timer;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.peer.RandomMembers;
import io.gossip.internal.protocol.peer.RingNeighbours;
import io.gossip.internal.protocol.wire.Piggyback;

/**
 * Spreads updates, broadcasts and the messages of other {@link Piggyback piggybacks}
 * without waiting for probes. This node pushes new messages: it sends them at once to its
 * successors in the {@link RingNeighbours rings}, except to those that answer late. After
 * that, it sends them to random members at each gossip tick, until they have been sent
 * often enough, as in the rumor mongering of Demers et al. (1987).
 */
public final class Dissemination {

	private final NodeContext node;

	private final MembershipTable table;

	private final RandomMembers randomMembers;

	private final RingNeighbours rings;

	private final Updates updates;

	private final Outbox outbox;

	private final IntPredicate isSlow;

	private final Timer eagerTimer;

	private final Timer gossipTimer;

	private final ZoneChoice zoneChoice;

	private final int[] peers = new int[2 * RingNeighbours.MAX_RINGS];

	/**
	 * For each piggyback: the number of new messages that the last push could not send,
	 * for example because the byte budget was used up. No push is planned only for them.
	 * They wait for the gossip timer.
	 */
	private final int[] unpushed = new int[Outbox.MAX_PIGGYBACKS];

	/**
	 * @param isSlow returns whether the member in a slot answers late
	 */
	public Dissemination(NodeContext node, MembershipTable table, RandomMembers randomMembers, RingNeighbours rings,
			Updates updates, Outbox outbox, IntPredicate isSlow) {
		this.node = node;
		this.table = table;
		this.randomMembers = randomMembers;
		this.rings = rings;
		this.updates = updates;
		this.outbox = outbox;
		this.isSlow = isSlow;
		this.zoneChoice = new ZoneChoice(node, table, updates);
		this.eagerTimer = node.timer(Timer.Kind.EAGER, this::push);
		this.gossipTimer = node.timer(Timer.Kind.GOSSIP, this::onGossipTimer);
	}

	/** Arms the timers for the next push and the next gossip tick, if messages wait. */
	public void arm(long nowNanos) {
		if (isIdle() || this.node.phase() == NodePhase.CONFLICT) {
			return;
		}
		if (hasMoreToPush() && this.node.config().get(AdvancedSettings.EAGER_FANOUT) > 0
				&& !this.eagerTimer.isArmed()) {
			this.eagerTimer.arm(nowNanos + this.node.config().get(AdvancedSettings.EAGER_DELAY).toNanos());
		}
		if (!this.gossipTimer.isArmed()) {
			this.gossipTimer
				.arm(nowNanos + this.node.jitter(this.node.config().get(AdvancedSettings.GOSSIP_INTERVAL).toNanos()));
		}
	}

	private boolean isIdle() {
		// Most piggybacks add themselves with their first message, so the updates are
		// often the only one.
		List<Piggyback> piggybacks = this.outbox.piggybacks();
		if (this.updates.size() > 0) {
			return false;
		}
		for (int i = 1; i < piggybacks.size(); i++) {
			if (piggybacks.get(i).size() > 0) {
				return false;
			}
		}
		return true;
	}

	private boolean hasMoreToPush() {
		List<Piggyback> piggybacks = this.outbox.piggybacks();
		boolean hasMore = false;
		for (int i = 0; i < piggybacks.size(); i++) {
			int fresh = piggybacks.get(i).fresh();
			this.unpushed[i] = Math.min(this.unpushed[i], fresh);
			hasMore |= fresh > this.unpushed[i];
		}
		return hasMore;
	}

	/**
	 * Sends new messages to this node's successors in the rings. New messages are those
	 * that this node has not sent to any member yet.
	 */
	public void push(long nowNanos) {
		List<Piggyback> piggybacks = this.outbox.piggybacks();
		if (!isAnyFresh()) {
			return;
		}
		int count = removeSlowPeers(Math.min(successors(), this.updates.sendsLimit()));
		for (int i = 0; i < piggybacks.size(); i++) {
			Piggyback piggyback = piggybacks.get(i);
			boolean isSent = piggyback.fresh() > 0 && piggyback.isGranted(nowNanos)
					&& this.outbox.sendFresh(nowNanos, piggyback, this.peers, count) > 0;
			this.unpushed[i] = isSent ? 0 : piggyback.fresh();
		}
	}

	private boolean isAnyFresh() {
		List<Piggyback> piggybacks = this.outbox.piggybacks();
		for (int i = 0; i < piggybacks.size(); i++) {
			if (piggybacks.get(i).fresh() > 0) {
				return true;
			}
		}
		return false;
	}

	private int successors() {
		return this.zoneChoice.isOpen() ? this.rings.successors(this.peers)
				: this.rings.nearSuccessors(this.peers, this.zoneChoice);
	}

	/**
	 * Removes the members that answer late. They get the updates with pings and gossip
	 * ticks. Pushing all of them would keep such a member busy for so long that it seems
	 * to have failed, which causes more updates.
	 * @param count the number of members in {@link #peers}
	 * @return the number of members that are left
	 */
	private int removeSlowPeers(int count) {
		int left = 0;
		for (int i = 0; i < count; i++) {
			if (!this.isSlow.test(this.peers[i])) {
				this.peers[left++] = this.peers[i];
			}
		}
		return left;
	}

	private void onGossipTimer(long nowNanos) {
		List<Piggyback> piggybacks = this.outbox.piggybacks();
		for (int i = 0; i < piggybacks.size(); i++) {
			piggybacks.get(i).expire(nowNanos);
		}
		int granted = this.outbox.granted(nowNanos);
		if (granted == 0) {
			// No messages wait, or the byte budgets are used up. In the second case, the
			// next tick tries again.
			return;
		}
		int count = this.randomMembers.sampleNear(this.peers, this.node.config().get(AdvancedSettings.GOSSIP_FANOUT),
				this.zoneChoice);
		int written = 0;
		for (int i = 0; i < count; i++) {
			written += this.outbox.sendPiggybacks(nowNanos, this.peers[i], granted);
		}
		int others = this.table.liveCount() - (this.table.isLive(MembershipTable.SELF) ? 1 : 0);
		if (written == 0 && count >= others) {
			// This node has tried every other member, and none needs the remaining
			// messages. For example, no member gets updates about itself. Delete the
			// messages, because they would wait forever.
			for (int i = 0; i < piggybacks.size(); i++) {
				if ((granted & (1 << i)) != 0) {
					piggybacks.get(i).clear();
				}
			}
		}
	}

}
