package io.gossip.internal.protocol.join;

import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

import io.gossip.Address;
import io.gossip.MemberState;
import io.gossip.NodePhase;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.Settings;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.Timer;
import io.gossip.internal.protocol.claim.SelfRecord;
import io.gossip.internal.protocol.membership.MemberTimes;
import io.gossip.internal.protocol.membership.MembershipState;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.peer.RandomMembers;
import io.gossip.internal.protocol.send.Outbox;

/**
 * Leaves the cluster gracefully. This node tells several members directly that it leaves.
 * It repeats this until enough members that stay have acknowledged it or the time is up.
 * One of them must also confirm that it has the cluster values, because gossip may not
 * have spread the latest changes yet.
 */
public final class LeaveProtocol {

	/**
	 * The number of random members that this node tells at a time. In a cluster of
	 * ordinary size, that is all of them.
	 */
	private static final int PEERS = 64;

	/**
	 * If some members have not answered within a gossip interval, the acknowledgements of
	 * this many are enough, or of all if there are fewer.
	 */
	private static final int ANSWERS_WANTED = 3;

	/** The number of members that get the values at a time. */
	private static final int VALUE_RECEIVERS = 3;

	private static final long HANDOVER_RETRY_NANOS = Duration.ofMillis(500).toNanos();

	private final NodeContext node;

	private final MembershipTable table;

	private final MemberTimes times;

	private final RandomMembers randomMembers;

	private final SelfRecord self;

	private final Outbox outbox;

	private final ValueSender values;

	private final Timer timer;

	private final int[] peers = new int[PEERS];

	private final Set<Long> answered = new TreeSet<>();

	/**
	 * The sequence number of the pings. Those that follow the values have the next one.
	 */
	private int sequence;

	private long endNanos;

	private long nextHandoverNanos;

	private boolean areValuesSafe;

	public LeaveProtocol(NodeContext node, MembershipState membership, RandomMembers randomMembers, SelfRecord self,
			Outbox outbox, ValueSender values) {
		this.node = node;
		this.table = membership.table();
		this.times = membership.times();
		this.randomMembers = randomMembers;
		this.self = self;
		this.outbox = outbox;
		this.values = values;
		this.timer = node.timer(Timer.Kind.LEAVE, this::onTimer);
	}

	/** Starts to leave. */
	public void begin(long nowNanos) {
		this.node.lifecycle().leaving();
		this.sequence = this.node.random().nextInt();
		this.endNanos = nowNanos + this.node.config().get(Settings.LEAVE_TIMEOUT).toNanos();
		this.nextHandoverNanos = nowNanos;
		this.self.leave(nowNanos);
		tellLeavers(nowNanos);
		tellSome(nowNanos);
	}

	/** A member that is still leaving must not wait for this node to take its values. */
	private void tellLeavers(long nowNanos) {
		long timeoutMillis = this.node.config().get(Settings.LEAVE_TIMEOUT).toMillis();
		IntStream.range(0, this.table.slots())
			.filter((slot) -> slot != MembershipTable.SELF && this.table.isUsed(slot)
					&& this.table.state(slot) == MemberState.LEFT
					&& this.times.stateAgeMillis(nowNanos, slot) < timeoutMillis)
			.limit(PEERS)
			.forEach((slot) -> tell(nowNanos, slot));
	}

	private void onTimer(long nowNanos) {
		if (this.node.phase() != NodePhase.LEAVING) {
			return;
		}
		if (nowNanos - this.endNanos >= 0 || isAcknowledgedBy(ANSWERS_WANTED)) {
			this.node.lifecycle().left();
			return;
		}
		tellSome(nowNanos);
	}

	/**
	 * Tells some members that this node leaves. This happens at least once, even if the
	 * timeout for leaving is very short.
	 */
	private void tellSome(long nowNanos) {
		int count = this.randomMembers.sample(this.peers, PEERS, MembershipTable.NO_SLOT);
		if (count == 0) {
			this.node.lifecycle().left();
			return;
		}
		for (int i = 0; i < count; i++) {
			tell(nowNanos, this.peers[i]);
		}
		if (!this.areValuesSafe && nowNanos - this.nextHandoverNanos >= 0) {
			handOverValues(nowNanos);
		}
		long again = nowNanos + this.node.config().get(AdvancedSettings.GOSSIP_INTERVAL).toNanos();
		this.timer.arm((again - this.endNanos < 0) ? again : this.endNanos);
	}

	private void tell(long nowNanos, int slot) {
		this.outbox.begin(this.table.id(slot));
		this.outbox.liveness(nowNanos, MembershipTable.SELF);
		this.outbox.encoder().ping(this.sequence);
		this.outbox.sendProbe(nowNanos, this.table.member(slot).address(), this.table.id(slot));
	}

	/**
	 * A ping follows the values on their connection, so that its ACK is their receipt.
	 */
	private void handOverValues(long nowNanos) {
		this.nextHandoverNanos = nowNanos + HANDOVER_RETRY_NANOS;
		int count = this.randomMembers.sample(this.peers, VALUE_RECEIVERS, MembershipTable.NO_SLOT);
		for (int i = 0; i < count; i++) {
			Address to = this.table.member(this.peers[i]).address();
			long receiver = this.table.id(this.peers[i]);
			if (this.values.send(nowNanos, to, receiver) == 0) {
				this.areValuesSafe = true;
				return;
			}
			this.outbox.beginFrame(receiver).ping(this.sequence + 1);
			this.outbox.sendFrame(to, TrafficClass.BULK);
		}
	}

	/**
	 * Handles an ACK. It may answer a ping that told a member that this node leaves, or
	 * that followed the values.
	 * @return whether the ACK answers such a ping
	 */
	public boolean onAck(int answeredSequence, long sender) {
		boolean isReceipt = answeredSequence == this.sequence + 1;
		if (this.node.phase() != NodePhase.LEAVING || (answeredSequence != this.sequence && !isReceipt)) {
			return false;
		}
		if (isReceipt) {
			this.areValuesSafe |= isLive(sender);
		}
		else if (isLive(sender)) {
			this.answered.add(sender);
		}
		if (isAcknowledgedBy(PEERS)) {
			this.node.lifecycle().left();
			this.timer.disarm();
		}
		return true;
	}

	/**
	 * A member that is leaving too does not count, because it may stop before it has told
	 * anybody.
	 */
	private boolean isAcknowledgedBy(int wanted) {
		return (this.areValuesSafe || this.table.liveCount() == 0)
				&& this.answered.stream().filter(this::isLive).count() >= Math.min(wanted, this.table.liveCount());
	}

	private boolean isLive(long member) {
		int slot = this.table.slotOf(member);
		return slot != MembershipTable.NO_SLOT && this.table.isLive(slot);
	}

}
