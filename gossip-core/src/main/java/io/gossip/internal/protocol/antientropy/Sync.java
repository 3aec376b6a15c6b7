package io.gossip.internal.protocol.antientropy;

import io.gossip.Address;
import io.gossip.config.AdvancedSettings;
import io.gossip.internal.counters.Counter;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.membership.MembershipState;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.membership.UnreachableZones;
import io.gossip.internal.protocol.send.ByteBudgets;
import io.gossip.internal.protocol.send.Outbox;
import io.gossip.internal.protocol.send.ReplyBatch;
import io.gossip.internal.protocol.send.TokenBucket;
import io.gossip.internal.protocol.wire.PacketEncoder;

/**
 * Sends the packets of syncs. In a sync, this node and a peer compare their tables and
 * repair the differences. Every packet is marked as second-hand: the receiver checks its
 * claims about other members before it believes them.
 */
public final class Sync implements SyncActions {

	/**
	 * The maximum number of packets that this node sends in answer to one packet of a
	 * sync. The next sync repairs what is left.
	 */
	private static final int PACKETS_PER_STEP = 40;

	/**
	 * A DIGEST message, with which a sync begins, is sent only if at least this share of
	 * the byte budget for anti-entropy is unused. Later steps of a sync may use more of
	 * the budget, so that a sync finishes before another one starts. Otherwise, two nodes
	 * could spend the whole budget on finding differences, and never repair them.
	 */
	private static final double DIGESTS_HEADROOM = 0.75;

	/**
	 * A LEAVES message, which contains record hashes, is sent only if at least this share
	 * of the byte budget for anti-entropy is unused.
	 */
	private static final double LEAVES_HEADROOM = 0.7;

	/**
	 * Packets that begin with VERSIONS or a HASH_REQUEST are sent only if at least this
	 * share of the byte budget for anti-entropy is unused.
	 */
	private static final double VERSIONS_HEADROOM = 0.35;

	/**
	 * The maximum number of table rows that this node reads per second to answer syncs. A
	 * small packet may make this node scan its whole table and send nothing, so the byte
	 * budget does not limit such scans. This limit does not apply to scans that write
	 * LEAVES, because those packets use up the byte budget.
	 */
	private static final double WALKED_ROWS_PER_SECOND = 4_000_000;

	/**
	 * The maximum number of table rows that this node may read at once after a quiet
	 * time.
	 */
	private static final double WALKED_ROWS_BURST = 1_000_000;

	private final NodeContext node;

	private final MembershipTable table;

	private final UnreachableZones zones;

	private final DigestTree digest;

	private final ByteBudgets budgets;

	private final Outbox outbox;

	private final AntiEntropy antiEntropy;

	/** Whether this node receives records in the syncs that it starts. */
	private final boolean pulls;

	private final ReplyBatch replies = new ReplyBatch();

	private final TokenBucket walkedRows = new TokenBucket(WALKED_ROWS_PER_SECOND, WALKED_ROWS_BURST);

	private Address peer;

	private long peerId;

	/**
	 * Whether {@link #open} has set a peer since the last {@link #flush}. If not, there
	 * are no replies to send.
	 */
	private boolean isOpen;

	private int packetsLeft;

	/**
	 * The time at which this node began to handle the current packet, or to start a sync.
	 */
	private long nowNanos;

	public Sync(NodeContext node, MembershipState membership, ByteBudgets budgets, Outbox outbox, Address own) {
		this.node = node;
		this.table = membership.table();
		this.zones = membership.zones();
		this.digest = new DigestTree(this.table);
		this.budgets = budgets;
		this.outbox = outbox;
		this.antiEntropy = new AntiEntropy(this.table, this.digest,
				node.config().get(AdvancedSettings.ANTI_ENTROPY_MODE), node.random(), this);
		this.pulls = node.config().get(AdvancedSettings.ANTI_ENTROPY_MODE).pulls();
		this.peer = own;
	}

	/**
	 * Starts a sync with a peer, unless the byte budget is used up.
	 */
	void compareWith(long now, Address to, long id) {
		this.nowNanos = now;
		if (!this.budgets.grantsBulk(now, DIGESTS_HEADROOM)) {
			return;
		}
		this.packetsLeft = PACKETS_PER_STEP;
		open(to, id);
		this.node.count(Counter.SYNCS);
		this.digest.salt(this.node.random().nextInt());
		this.antiEntropy.begin();
	}

	/**
	 * Prepares the answer to a received packet. The maximum number of packets in the
	 * answer applies to the whole received packet, not to each message in it.
	 */
	public void onPacket(long now) {
		this.digest.salt(0);
		this.nowNanos = now;
		this.packetsLeft = PACKETS_PER_STEP;
	}

	/** Uses the salt of the received packet for its hashes, and for the answer. */
	public void onSalt(int salt) {
		this.digest.salt(salt);
	}

	/** Returns whether this node may compute its digest tree now, if it has to. */
	public boolean mayHash() {
		return !this.digest.isStale() || mayWalk();
	}

	/**
	 * Sets the peer that gets all further messages.
	 * @return the object that handles the messages of this peer
	 */
	public AntiEntropy open(Address to, long id) {
		this.peer = to;
		this.peerId = id;
		this.isOpen = true;
		return this.antiEntropy;
	}

	private PacketEncoder salted(PacketEncoder packet) {
		packet.markSecondHand();
		packet.salt(this.digest.salt());
		return packet;
	}

	@Override
	public void sendDigest(int level, int prefix) {
		if (!takePacket(DIGESTS_HEADROOM)) {
			return;
		}
		PacketEncoder packet = salted(this.outbox.begin(this.peerId));
		packet.digest(level, prefix);
		for (int child = 0; child < DigestTree.WIDTH; child++) {
			packet.hash(this.digest.hash(level, prefix, child));
		}
		this.outbox.sendBulk(this.nowNanos, this.peer);
	}

	@Override
	public void sendLeaves(int prefix, int leaves) {
		if (!takePacket(LEAVES_HEADROOM)) {
			return;
		}
		PacketEncoder packet = salted(this.outbox.begin(this.peerId));
		int room = packet.maxLeavesHashes();
		// If not all hashes fit, start at a random leaf. Over several syncs, each leaf
		// gets its turn.
		boolean fits = this.digest.size(prefix, leaves) <= room;
		int chosen = fits ? leaves
				: this.digest.fitting(prefix, leaves, this.node.random().nextInt(DigestTree.WIDTH), room);
		int size = this.digest.size(prefix, chosen);
		int left = Math.min(size, room);
		int slot = (size > room) ? this.node.random().nextInt(this.table.slots()) : 0;
		packet.leaves(prefix, chosen, this.pulls, left);
		for (; left > 0; slot = (slot + 1) % this.table.slots()) {
			if (this.table.isLive(slot) && DigestTree.isAmong(this.table.id(slot), prefix, chosen)) {
				packet.hash(this.digest.recordHash(slot));
				left--;
			}
		}
		this.outbox.sendBulk(this.nowNanos, this.peer);
	}

	@Override
	public void sendVersions(int slot) {
		collect(ReplyBatch.Kind.VERSIONS, this.table.id(slot));
	}

	@Override
	public void requestHash(int hash) {
		collect(ReplyBatch.Kind.HASH_REQUEST, hash);
	}

	@Override
	public boolean mayReport(int slot) {
		return !this.zones.hasExpired(slot);
	}

	@Override
	public int roomBytes() {
		return this.outbox.roomBytes();
	}

	@Override
	public int recordBytes(int slot) {
		return PacketEncoder.maxRecordLength(this.table.member(slot));
	}

	/**
	 * Returns whether this node may ask others about a member that the current packet
	 * reports as failed. This counts as one of the packets in the answer.
	 */
	public boolean mayAsk() {
		return takePacket(0);
	}

	@Override
	public boolean mayWalk() {
		if (!takePacket(0)) {
			return false;
		}
		if (this.walkedRows.waitNanos(this.nowNanos, 1) > 0) {
			this.node.drop(DropReason.REPAIR_LIMIT);
			return false;
		}
		this.walkedRows.take(this.nowNanos, this.table.slots());
		return true;
	}

	@Override
	public void sendRecord(int slot) {
		collect(ReplyBatch.Kind.RECORD, this.table.id(slot));
	}

	@Override
	public void requestRecord(long id) {
		collect(ReplyBatch.Kind.REQUEST, id);
	}

	@Override
	public void sendLiveness(int slot) {
		if (mayReport(slot)) {
			collect(ReplyBatch.Kind.LIVENESS, this.table.id(slot));
		}
	}

	private void collect(ReplyBatch.Kind kind, long value) {
		if (!this.replies.add(kind, value)) {
			this.node.drop(DropReason.REPAIR_LIMIT);
		}
	}

	/** Sends the collected replies to the peer, as far as the limits allow. */
	public void flush() {
		if (!this.isOpen) {
			return;
		}
		this.isOpen = false;
		this.antiEntropy.onPacketEnd();
		int count = this.replies.size();
		for (int first = 0; first < count && takePacket(headroomFor(this.replies.kind(first)));) {
			salted(this.outbox.beginRepair(this.peerId));
			int next = first;
			while (next < count && append(next)) {
				next++;
			}
			if (next > first) {
				this.outbox.sendBulk(this.nowNanos, this.peer);
			}
			else if (next < count) {
				// Not even one record fitted the packet. Send this record alone, over a
				// connection if necessary.
				int slot = this.table.slotOf(this.replies.value(next++));
				this.outbox.sendRecord(this.nowNanos, this.peer, this.peerId, slot,
						/* isSecondHand= */ true);
			}
			first = next;
		}
		this.replies.clear();
	}

	private static double headroomFor(ReplyBatch.Kind kind) {
		return (kind == ReplyBatch.Kind.VERSIONS || kind == ReplyBatch.Kind.HASH_REQUEST) ? VERSIONS_HEADROOM : 0;
	}

	private boolean append(int index) {
		ReplyBatch.Kind kind = this.replies.kind(index);
		long value = this.replies.value(index);
		int slot = kind.isHeld() ? this.table.slotOf(value) : MembershipTable.NO_SLOT;
		boolean isForgotten = kind.isHeld() && slot == MembershipTable.NO_SLOT;
		return isForgotten || switch (kind) {
			case RECORD -> this.outbox.record(this.nowNanos, slot);
			case LIVENESS -> this.outbox.liveness(this.nowNanos, slot);
			case VERSIONS -> this.outbox.versions(slot);
			case REQUEST -> this.outbox.encoder().recordRequest(value);
			case HASH_REQUEST -> this.outbox.encoder().hashRequest((int) value);
		};
	}

	/**
	 * Returns whether this node may send another packet or scan its table now. Both count
	 * towards the maximum number of packets in an answer.
	 * @param reserve the share of the byte budget that must remain unused, 0 to 1
	 */
	private boolean takePacket(double reserve) {
		if (this.packetsLeft-- <= 0) {
			this.node.drop(DropReason.REPAIR_LIMIT);
			return false;
		}
		return this.budgets.grantsBulk(this.nowNanos, reserve);
	}

}
