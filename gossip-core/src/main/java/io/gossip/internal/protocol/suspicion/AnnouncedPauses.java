package io.gossip.internal.protocol.suspicion;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.gossip.MemberState;
import io.gossip.config.AdvancedSettings;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.send.ByteBudgets;
import io.gossip.internal.protocol.send.Outbox;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.Piggyback;
import io.gossip.internal.protocol.wire.WireLimits;
import org.jspecify.annotations.Nullable;

/**
 * The pauses that members announce in advance, for example before a heap dump. An
 * announcement spreads to all members. They wait for the end of the pause before they
 * declare the paused member failed.
 */
public final class AnnouncedPauses implements Piggyback {

	/**
	 * The maximum number of pauses to remember. If it is reached, this node removes the
	 * pauses that are over. If there are none, it ignores the new announcement.
	 */
	static final int MAX_PAUSES = 64;

	private static final long MILLI_NANOS = 1_000_000L;

	private final NodeContext node;

	private final MembershipTable table;

	private final ByteBudgets budgets;

	private final Outbox outbox;

	private final List<Pause> pauses = new ArrayList<>();

	private int announced;

	public AnnouncedPauses(NodeContext node, MembershipTable table, ByteBudgets budgets, Outbox outbox) {
		this.node = node;
		this.table = table;
		this.budgets = budgets;
		this.outbox = outbox;
	}

	/** Announces to all members that this node is going to pause. */
	public void announce(long nowNanos, long pauseNanos) {
		long maxNanos = WireLimits.MAX_AGE_MILLIS * MILLI_NANOS;
		add(nowNanos, new Pause(this.node.selfId(), this.table.incarnation(MembershipTable.SELF),
				this.node.selfInstance(), ++this.announced, nowNanos + Math.min(pauseNanos, maxNanos)));
	}

	/**
	 * Handles the announcement of a member's pause. If the member has another incarnation
	 * by now, the announcement is out of date and is ignored. If the member is already
	 * suspected, the announcement counts only if the member itself sent the packet,
	 * because this is a sign of life.
	 * @param isOwn whether the packet came from the member that will pause
	 * @param number the number of the announcement. It grows with each pause, so the
	 * highest number wins until its pause is over
	 * @param leftMillis the time until the end of the pause
	 */
	public void onAnnounced(long nowNanos, boolean isOwn, long subject, int incarnation, int startId, int number,
			int leftMillis) {
		int slot = this.table.slotOf(subject);
		long maxNanos = this.node.config().get(AdvancedSettings.MAX_ANNOUNCED_PAUSE).toNanos();
		if (slot == MembershipTable.NO_SLOT || slot == MembershipTable.SELF || maxNanos == 0 || leftMillis == 0
				|| this.table.incarnation(slot) != incarnation || this.table.startId(slot) != startId) {
			return;
		}
		MemberState held = this.table.state(slot);
		if (held == MemberState.ALIVE || (isOwn && held == MemberState.SUSPECT)) {
			add(nowNanos, new Pause(subject, incarnation, startId, number,
					nowNanos + Math.min(leftMillis * MILLI_NANOS, maxNanos)));
		}
	}

	private void add(long nowNanos, Pause pause) {
		Pause known = find(pause.id);
		if (known != null && known.startId == pause.startId && known.number >= pause.number
				&& (known.number == pause.number || known.endNanos - nowNanos > 0)) {
			return;
		}
		if (known != null) {
			this.pauses.remove(known);
		}
		else if (this.pauses.size() == MAX_PAUSES) {
			this.pauses.removeIf((other) -> other.endNanos - nowNanos <= 0);
		}
		if (this.pauses.size() == MAX_PAUSES) {
			this.node.drop(DropReason.PAUSES_LIMIT);
			return;
		}
		this.pauses.add(pause);
		this.outbox.add(this);
	}

	/**
	 * Returns whether a member has announced a pause and has not refuted an accusation
	 * since. After a refutation, the announcement no longer counts.
	 */
	boolean isAnnounced(int slot) {
		Pause pause = this.pauses.isEmpty() ? null : find(this.table.id(slot));
		return pause != null && isValid(pause);
	}

	/** Returns when the pause of a member ends. The member must have announced one. */
	long endNanos(int slot) {
		return Objects.requireNonNull(find(this.table.id(slot))).endNanos;
	}

	/**
	 * Returns whether a member has neither refuted an accusation nor restarted since it
	 * announced the pause.
	 */
	private boolean isValid(Pause pause) {
		int slot = this.table.slotOf(pause.id);
		return slot != MembershipTable.NO_SLOT && this.table.incarnation(slot) == pause.incarnation
				&& this.table.startId(slot) == pause.startId;
	}

	private @Nullable Pause find(long id) {
		for (int i = 0; i < this.pauses.size(); i++) {
			if (this.pauses.get(i).id == id) {
				return this.pauses.get(i);
			}
		}
		return null;
	}

	@Override
	public int size() {
		int waiting = 0;
		for (int i = 0; i < this.pauses.size(); i++) {
			waiting += this.pauses.get(i).isWaiting ? 1 : 0;
		}
		return waiting;
	}

	@Override
	public int fresh() {
		int fresh = 0;
		for (int i = 0; i < this.pauses.size(); i++) {
			fresh += (this.pauses.get(i).isWaiting && this.pauses.get(i).sends == 0) ? 1 : 0;
		}
		return fresh;
	}

	@Override
	public boolean isGranted(long nowNanos) {
		return this.budgets.grantsRumors(nowNanos);
	}

	@Override
	public int fill(PacketEncoder packet, long nowNanos, long receiver, int sendsLimit) {
		return write(packet, nowNanos, receiver, Integer.MAX_VALUE, 1, sendsLimit);
	}

	@Override
	public int fillFresh(PacketEncoder packet, long nowNanos, int receivers, int sendsLimit) {
		return write(packet, nowNanos, 0, 1, receivers, sendsLimit);
	}

	private int write(PacketEncoder packet, long nowNanos, long receiver, int sendsBelow, int times, int sendsLimit) {
		int count = 0;
		for (int i = 0; i < this.pauses.size(); i++) {
			Pause pause = this.pauses.get(i);
			long leftMillis = (pause.endNanos - nowNanos) / MILLI_NANOS;
			pause.isWaiting &= leftMillis > 0 && isValid(pause);
			if (pause.isWaiting && pause.id != receiver && pause.sends < sendsBelow
					&& packet.pause(pause.id, pause.incarnation, pause.startId, pause.number, (int) leftMillis)) {
				pause.sends += times;
				pause.isWaiting = pause.sends < sendsLimit;
				count++;
			}
		}
		return count;
	}

	@Override
	public void pay(long nowNanos, int bytes) {
		this.budgets.spendRumors(nowNanos, bytes);
	}

	@Override
	public void clear() {
		this.pauses.forEach((pause) -> pause.isWaiting = false);
	}

	/** The announcement of one pause, and how often this node has passed it on. */
	private static final class Pause {

		private final long id;

		private final int incarnation;

		private final int startId;

		private final int number;

		private final long endNanos;

		private int sends;

		private boolean isWaiting = true;

		Pause(long id, int incarnation, int startId, int number, long endNanos) {
			this.id = id;
			this.incarnation = incarnation;
			this.startId = startId;
			this.number = number;
			this.endNanos = endNanos;
		}

	}

}
