package io.gossip.internal.protocol.sentinel;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.NodePhase;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.Timer;
import io.gossip.internal.protocol.broadcast.UserMessages;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.send.PeerExchange;
import io.gossip.internal.protocol.suspicion.RequestJitter;

/**
 * Compares this node's view with the views of some chosen members, the sentinels. After
 * each change of its own view, this node expects a view hash from each sentinel. If none
 * comes, it asks the sentinel. A member that was asked broadcasts its view hash, and does
 * so again after each change of its view. As a result, few nodes need to ask, regardless
 * of the cluster's size. This node may itself be a sentinel of other nodes.
 */
public final class Sentinels {

	/**
	 * The time from a question or a change of its view until a sentinel broadcasts its
	 * view hash. Both often come together, and the other members need the time to receive
	 * the changes.
	 */
	private static final long SETTLING_NANOS = 500_000_000L;

	/**
	 * The minimum time from a change of this node's view until it asks a sentinel. The
	 * sentinel's broadcast usually arrives within this time.
	 */
	private static final long PATIENCE_NANOS = 3 * SETTLING_NANOS;

	/**
	 * The maximum random delay of a question. The sentinel broadcasts its hash when the
	 * first member asks, so most others need not ask.
	 */
	private static final long ASKING_NANOS = 2_000_000_000L;

	private final NodeContext node;

	private final MembershipTable table;

	private final PeerExchange peers;

	private final UserMessages messages;

	private final Timer askTimer;

	private final Timer tellTimer;

	private List<SentinelView> views;

	/**
	 * One bit for each sentinel that has neither broadcast nor answered since this node's
	 * view last changed. A view hash in another packet does not count, because its sender
	 * may not know that it is a sentinel.
	 */
	private final BitSet awaited = new BitSet();

	/** The {@link #awaited} sentinels that were silent ever since the timer was armed. */
	private final BitSet silent = new BitSet();

	/** When the view hash of this node last changed. */
	private long changedNanos;

	/**
	 * Whether this node is a sentinel, because another member has asked for its view
	 * hash.
	 */
	private boolean isWatched;

	public Sentinels(NodeContext node, MembershipTable table, List<NodeId> ids, PeerExchange peers,
			UserMessages messages) {
		this.node = node;
		this.table = table;
		this.peers = peers;
		this.messages = messages;
		this.views = ids.stream().map(SentinelView::unknown).toList();
		this.askTimer = node.timer(Timer.Kind.SENTINEL_ASK, this::ask);
		this.tellTimer = node.timer(Timer.Kind.SENTINEL_TELL, this::tell);
	}

	/**
	 * Returns what this node knows of each sentinel's view. The result is the same
	 * instance until something changes.
	 */
	public List<SentinelView> views() {
		return this.views;
	}

	/**
	 * Handles a change of this node's view hash: compares it with the hashes of the
	 * sentinels. If this node is a sentinel itself, it broadcasts the new hash soon.
	 */
	public void onOwnHash(long nowNanos, long hash) {
		if (this.isWatched) {
			this.tellTimer.armBy(nowNanos + SETTLING_NANOS);
		}
		for (int i = 0; i < this.views.size(); i++) {
			if (this.views.get(i).isAffected(hash)) {
				replace(i, this.views.get(i).compared(nowNanos, hash));
			}
		}
		this.changedNanos = nowNanos;
		this.awaited.set(0, this.views.size());
		planQuestions(nowNanos);
	}

	private void planQuestions(long nowNanos) {
		if (!this.awaited.isEmpty() && !this.askTimer.isArmed()) {
			this.silent.or(this.awaited);
			this.askTimer.arm(nowNanos + PATIENCE_NANOS
					+ RequestJitter.nanos(this.table.sizeIn(), ASKING_NANOS, this.node.random().nextDouble()));
		}
	}

	/**
	 * Handles the view hash of a member, which may be a sentinel.
	 * @param madeNanos when the member sent this view hash
	 */
	public void onViewHash(long nowNanos, int slot, long hash, long madeNanos) {
		for (int i = 0; i < this.views.size(); i++) {
			SentinelView view = this.views.get(i);
			if (view.id().value() != this.table.id(slot)) {
				continue;
			}
			// Ignore an old view hash. A broadcast may arrive after the answer to a later
			// ping.
			boolean isLater = view.hash() == null || madeNanos - view.sinceNanos() > 0;
			int startId = this.table.startId(slot);
			if (isLater && (view.hash() == null || view.hash() != hash || view.startId() != startId)) {
				replace(i, view.told(nowNanos, startId, hash, madeNanos, this.table.viewHash()));
			}
		}
	}

	/** Handles the view hash that a sentinel has broadcast. */
	public void onBroadcast(long nowNanos, int slot, long hash, long madeNanos) {
		onAnswer(this.table.id(slot), madeNanos);
		onViewHash(nowNanos, slot, hash, madeNanos);
	}

	/**
	 * Records that a sentinel has answered this node, or has broadcast its view hash.
	 * @param madeNanos when the sentinel sent its view hash
	 */
	public void onAnswer(long sentinel, long madeNanos) {
		for (int i = 0; i < this.views.size(); i++) {
			if (this.views.get(i).id().value() == sentinel) {
				this.awaited.set(i, this.awaited.get(i) && madeNanos - this.changedNanos < 0);
				this.silent.clear(i);
			}
		}
	}

	private void replace(int index, SentinelView view) {
		List<SentinelView> changed = new ArrayList<>(this.views);
		changed.set(index, view);
		this.views = List.copyOf(changed);
	}

	/**
	 * Handles a ping that asks for this node's view hash, which makes this node a
	 * sentinel. The answer to the ping contains the hash. This node also broadcasts the
	 * hash, so that other members need not ask for it.
	 */
	public void onWatched(long nowNanos) {
		this.isWatched = true;
		this.tellTimer.armBy(nowNanos + SETTLING_NANOS);
	}

	/** If the broadcast is not accepted, the members that wait for it ask again. */
	private void tell(long nowNanos) {
		this.messages.tellViewHash(nowNanos, this.table.viewHash());
	}

	/**
	 * Asks the sentinels that are still silent. A suspect is not asked, because it may be
	 * too busy for the questions of all members.
	 */
	private void ask(long nowNanos) {
		for (int i = this.silent.nextSetBit(0); i >= 0; i = this.silent.nextSetBit(i + 1)) {
			int slot = this.table.slotOf(this.views.get(i).id().value());
			if (slot == MembershipTable.NO_SLOT || slot == MembershipTable.SELF || !this.table.isIn(slot)) {
				// If the sentinel becomes live, the view of this node changes again.
				this.awaited.clear(i);
			}
			else if (this.table.state(slot) == MemberState.ALIVE && this.node.phase() == NodePhase.JOINED) {
				this.peers.watch(slot);
			}
		}
		this.silent.clear();
		planQuestions(nowNanos);
	}

}
