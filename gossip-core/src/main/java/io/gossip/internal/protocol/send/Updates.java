package io.gossip.internal.protocol.send;

import io.gossip.config.AdvancedSettings;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.rumor.RumorKind;
import io.gossip.internal.protocol.rumor.RumorPriority;
import io.gossip.internal.protocol.rumor.RumorQueue;
import io.gossip.internal.protocol.rumor.RumorSink;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.Piggyback;
import io.gossip.internal.protocol.wire.WireLimits;

/** The membership updates that wait to be sent, and how often each of them is sent. */
public final class Updates implements Piggyback, RumorSink {

	/**
	 * While the cluster forms, this node sends updates fewer times if more than this
	 * wait.
	 */
	private static final int CROWD = 256;

	/** {@link #TICK_SENDS} if many updates wait. */
	private static final int TICK_SENDS_CROWDED = 1;

	/**
	 * How many times this node sends an update at gossip ticks and with pings and acks,
	 * after it has pushed the update to its ring successors.
	 */
	private static final int TICK_SENDS = 3;

	private final NodeContext node;

	private final MembershipTable table;

	private final RumorQueue queue;

	private final MemberMessages messages;

	private final ByteBudgets budgets;

	private long nowNanos;

	/**
	 * The receiver of the packet that is being written, or 0 if there are several. No
	 * member gets updates about itself.
	 */
	private long receiver;

	public Updates(NodeContext node, MembershipTable table, MemberMessages messages, ByteBudgets budgets) {
		this.node = node;
		this.table = table;
		this.messages = messages;
		this.budgets = budgets;
		this.queue = new RumorQueue(node.config().get(AdvancedSettings.MAX_RUMORS),
				node.config().get(AdvancedSettings.MAX_SENDS));
	}

	/**
	 * Queues an update about the state of a member.
	 * @param accuser the identity of the accuser, or zero if there is none
	 * @param bornNanos when the state changed
	 */
	public void queueState(int slot, long accuser, long bornNanos) {
		offer(slot, RumorKind.LIVENESS, accuser, RumorPriority.STATE, bornNanos);
	}

	/** Queues an update about the state of a member, which is sent before most others. */
	public void queueUrgentState(int slot, long accuser, long bornNanos) {
		offer(slot, RumorKind.LIVENESS, accuser, RumorPriority.URGENT, bornNanos);
	}

	/** Queues an update with the record of a member. */
	public void queueRecord(int slot, long bornNanos) {
		offer(slot, RumorKind.RECORD, 0, RumorPriority.CONTENT, bornNanos);
	}

	/** Queues an update with the record of a member, which is sent before most others. */
	public void queueUrgentRecord(int slot, long bornNanos) {
		offer(slot, RumorKind.RECORD, 0, RumorPriority.URGENT, bornNanos);
	}

	private void offer(int slot, RumorKind kind, long accuser, RumorPriority priority, long bornNanos) {
		if (!this.queue.offer(slot, kind, accuser, priority, bornNanos)) {
			this.node.drop(DropReason.RUMORS_LIMIT);
		}
	}

	/**
	 * Removes the waiting updates about the state of a member, because that state has
	 * changed or the member's zone is unreachable.
	 */
	public void retractState(int slot) {
		this.queue.retractLiveness(slot);
	}

	/** Removes all waiting updates about a member. */
	public void retract(int slot) {
		this.queue.retract(slot);
	}

	@Override
	public int size() {
		return this.queue.size();
	}

	@Override
	public int fresh() {
		return this.queue.fresh();
	}

	/** Returns when the oldest waiting update was created, or zero if none waits. */
	public long oldestNanos() {
		return this.queue.oldestNanos(0);
	}

	@Override
	public boolean isGranted(long now) {
		return this.budgets.grantsRumors(now);
	}

	@Override
	public int fill(PacketEncoder packet, long now, long to, int sendsLimit) {
		this.nowNanos = now;
		this.receiver = to;
		return this.queue.drainTo(this, sendsLimit);
	}

	@Override
	public int fillFresh(PacketEncoder packet, long now, int receivers, int sendsLimit) {
		this.nowNanos = now;
		this.receiver = 0;
		return this.queue.drainFreshTo(this, receivers, sendsLimit);
	}

	@Override
	public void pay(long now, int bytes) {
		this.budgets.spendRumors(now, bytes);
	}

	@Override
	public void clear() {
		this.queue.clear();
	}

	@Override
	public Verdict accept(int slot, RumorKind kind, long accuser, long bornNanos) {
		if (this.table.id(slot) == this.receiver) {
			return Verdict.SKIPPED;
		}
		boolean isWritten = switch (kind) {
			case LIVENESS -> this.messages.stateWithEvidence(this.nowNanos, slot, accuser,
					WireLimits.ageMillis(this.nowNanos, bornNanos));
			case RECORD -> this.messages.recordOrNotice(this.nowNanos, slot);
		};
		return isWritten ? Verdict.WRITTEN : Verdict.FULL;
	}

	/**
	 * Returns how many times this node sends each update. With this number, an update
	 * reaches almost certainly all members. The setting {@code max-sends} limits it.
	 */
	int sendsLimit() {
		// While the cluster forms, all nodes have the same updates to send. Members that
		// miss one get it from a snapshot or a sync.
		boolean isCrowded = this.queue.size() > CROWD && this.budgets.wasForming();
		int tickSends = isCrowded ? TICK_SENDS_CROWDED : TICK_SENDS;
		int enough = this.node.config().get(AdvancedSettings.EAGER_FANOUT) + tickSends;
		return Math.min(this.node.config().get(AdvancedSettings.MAX_SENDS), enough);
	}

}
