package io.gossip.internal.protocol.claim;

import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.config.AdvancedSettings;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.Finding;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.membership.MemberInterner;
import io.gossip.internal.protocol.membership.MemberTimes;
import io.gossip.internal.protocol.membership.MembershipState;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.send.ByteBudgets;
import io.gossip.internal.protocol.send.Updates;
import io.gossip.internal.protocol.wire.RecordCursor;

/**
 * Updates the member table with received records of other members. A record contains the
 * state of a member and its content, for example its address and metadata.
 */
public final class RecordClaims {

	private final NodeContext node;

	private final MembershipTable table;

	private final MemberTimes times;

	private final MemberInterner interner;

	private final StateClaims claims;

	private final MemberStates states;

	private final Retention retention;

	private final Updates updates;

	private final ByteBudgets budgets;

	public RecordClaims(NodeContext node, MembershipState membership, MemberInterner interner, StateClaims claims,
			MemberStates states, Retention retention, Updates updates, ByteBudgets budgets) {
		this.node = node;
		this.table = membership.table();
		this.times = membership.times();
		this.interner = interner;
		this.claims = claims;
		this.states = states;
		this.retention = retention;
		this.updates = updates;
		this.budgets = budgets;
	}

	/**
	 * Updates the table with the record of a member other than this node. A record of
	 * another instance must be a {@linkplain #isSuccessor successor}.
	 * @param bornNanos when the member got the state in the record
	 * @param contentNanos when the member got the content in the record
	 * @param isNews whether to tell other members if the record changes the table
	 * @return whether the record changed the table
	 */
	boolean merge(long nowNanos, RecordCursor record, long bornNanos, long contentNanos, boolean isNews) {
		int slot = this.table.slotOf(record.subject());
		if (slot == MembershipTable.NO_SLOT) {
			return addUnknown(nowNanos, record, bornNanos, contentNanos, isNews);
		}
		if (record.startId() != this.table.startId(slot)) {
			replace(nowNanos, slot, record, bornNanos, contentNanos, isNews);
			return true;
		}
		boolean isNewContent = compareContent(record, slot) > 0;
		Member previous = this.table.member(slot);
		if (isNewContent) {
			this.table.setMember(slot, decode(record));
			this.times.contentMade(slot, contentNanos);
		}
		boolean wasLive = this.table.isLive(slot);
		// If the content is new, do not spread the state alone. The whole record, which
		// is spread below, contains the state.
		int liveness = this.claims.merge(nowNanos, slot, record.state(), record.incarnation(), record.accuser(),
				bornNanos, isNews && !isNewContent);
		if (isNewContent && this.table.isUsed(slot)) {
			Member member = this.table.member(slot);
			boolean isChanged = !member.metadata().equals(previous.metadata())
					|| !member.address().equals(previous.address()) || !member.zone().equals(previous.zone())
					|| !member.name().equals(previous.name());
			if (wasLive && this.table.isLive(slot) && isChanged) {
				this.node.effects().emit(new MemberEvent.Updated(member, this.table.incarnation(slot), previous));
			}
			// If this node already held the member as failed, do not spread the record.
			// It also contains the state, so it would tell others that the member has
			// failed. After a partition, perhaps only this node believes that.
			if (isNews && (this.table.isLive(slot) || liveness > 0)) {
				this.updates.queueRecord(slot, contentNanos);
			}
		}
		return isNewContent || liveness > 0;
	}

	/**
	 * Returns whether the record of another instance replaces the one in a slot. It must
	 * name that instance as its predecessor, which only a process that ran later can do.
	 * A live instance is never replaced by one that has ended, because nothing has been
	 * said about its own end.
	 */
	boolean isSuccessor(RecordCursor record, int slot) {
		return record.incarnation() > this.table.incarnation(slot)
				&& (record.state().isLive() || !this.table.isLive(slot))
				&& record.predecessors().contains(this.table.startId(slot));
	}

	/** Replaces what the table holds about a member, without comparing versions. */
	void replace(long nowNanos, int slot, RecordCursor record, long bornNanos, long contentNanos, boolean isNews) {
		this.states.replace(nowNanos, slot, decode(record), record.state(), record.incarnation(), record.accuser());
		this.budgets.onMember(nowNanos, contentNanos, this.table.liveCount(), isNews);
		if (this.table.isUsed(slot)) {
			this.times.stateMade(slot, bornNanos);
			this.times.contentMade(slot, contentNanos);
			if (isNews) {
				this.updates.queueRecord(slot, contentNanos);
			}
		}
	}

	/** Compares the content of a record with the content that this node holds. */
	int compareContent(RecordCursor record, int slot) {
		return Integer.compare(record.contentVersion(), this.table.member(slot).contentVersion());
	}

	private boolean addUnknown(long nowNanos, RecordCursor record, long bornNanos, long contentNanos, boolean isNews) {
		boolean isFull = this.table.size() >= this.node.config().get(AdvancedSettings.MAX_MEMBERS);
		if (isFull && !(record.state().isLive() && this.retention.makeRoom(nowNanos))) {
			this.node.drop(DropReason.MEMBERS_LIMIT);
			if (record.state().isLive()) {
				this.node.report(new Finding.TableFull());
			}
			return false;
		}
		if (!record.state().isLive() && !this.retention.isAdoptable(record)) {
			return false;
		}
		boolean isLive = record.state().isLive();
		int slot = this.table.add(decode(record), isLive ? MemberState.ALIVE : record.state(), record.incarnation(),
				this.times.millis(nowNanos));
		this.times.stateMade(slot, bornNanos);
		this.times.contentMade(slot, contentNanos);
		if (isLive) {
			this.states.enter(slot);
			this.budgets.onMember(nowNanos, contentNanos, this.table.liveCount(), isNews);
			if (record.state() == MemberState.SUSPECT) {
				this.states.apply(nowNanos, slot, MemberState.SUSPECT, record.incarnation(), record.accuser());
			}
		}
		else {
			this.retention.keep(nowNanos, slot, record.ageMillis() * 1_000_000L);
		}
		if (isNews && this.table.isUsed(slot)) {
			this.updates.queueRecord(slot, bornNanos);
		}
		return true;
	}

	private Member decode(RecordCursor record) {
		Member member = this.interner.decode(record);
		if (this.table.zones().isBeyondLimit(member.zone())) {
			this.node.drop(DropReason.ZONES_LIMIT);
		}
		return member;
	}

}
