package io.gossip.internal.protocol.send;

import java.time.Duration;

import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.crypto.DatagramEncryptor;
import io.gossip.internal.protocol.Lifecycle;

/**
 * Limits how many bytes this node sends per second for each purpose. Probes are never
 * delayed. Their bytes reduce the budget for updates, by at most half. Updates and
 * anti-entropy each wait while their own budget is used up. If the driver, which owns the
 * sockets, reports that its send queue is full, anti-entropy stops at once. Updates stop
 * a gossip interval later.
 *
 * <p>
 * A packet may be sent if any bytes of its budget are left, because its length is known
 * only after it is written. If it exceeds the budget, the next packet waits longer.
 */
public final class ByteBudgets {

	/** The size of the IP and UDP headers of a datagram. */
	private static final int HEADER_BYTES = 28;

	private static final long MAX_DEBT_NANOS = Duration.ofSeconds(1).toNanos();

	/** Each budget allows a burst: the bytes of this many seconds may be sent at once. */
	private static final double BURST_SECONDS = 0.25;

	/**
	 * Each budget allows at least this many bytes to be sent at once. With fewer, each
	 * sync would stop after its first packets, and never finish.
	 */
	private static final double MIN_BURST_BYTES = 4096;

	/**
	 * Each budget allows at least this many datagrams of the maximum size to be sent at
	 * once. This matters only if that is more than {@link #MIN_BURST_BYTES}.
	 */
	private static final double MIN_BURST_DATAGRAMS = 3;

	/** The maximum share of the budget for updates that probes can take. */
	private static final double LENT_SHARE = 0.5;

	private final Counters counters;

	private final TokenBucket rumors;

	/** The bytes that probes may take from the budget for updates. */
	private final TokenBucket lent;

	private final TokenBucket messages;

	private final TokenBucket bulk;

	/**
	 * The bytes in a datagram besides the packet: the IP and UDP headers, and the
	 * overhead of encryption, if any.
	 */
	private final int overheadBytes;

	private final double minBurstBytes;

	private final int rumorBytesPerSecond;

	private final int bulkBytesPerSecond;

	private final StartupBoost boost;

	/** The number by which the budgets are multiplied while many members start. */
	private double factor = 1;

	/**
	 * How long the driver's send queue may be full before this node stops sending
	 * updates. Until then, the queue keeps some room for them. Anti-entropy stops at
	 * once.
	 */
	private final long maxUnwritableNanos;

	private boolean writable = true;

	private long unwritableSinceNanos;

	public ByteBudgets(GossipConfig config, Counters counters, Lifecycle lifecycle) {
		this.counters = counters;
		this.boost = new StartupBoost(lifecycle);
		this.overheadBytes = HEADER_BYTES + (config.isEncrypted() ? DatagramEncryptor.OVERHEAD_BYTES : 0);
		this.rumorBytesPerSecond = config.get(AdvancedSettings.MAX_RUMOR_TRAFFIC);
		this.bulkBytesPerSecond = config.get(AdvancedSettings.MAX_SYNC_TRAFFIC);
		this.minBurstBytes = Math.max(MIN_BURST_BYTES,
				MIN_BURST_DATAGRAMS * config.get(AdvancedSettings.MAX_DATAGRAM_SIZE));
		double messageRate = (double) AdvancedSettings.MESSAGES_FACTOR * this.rumorBytesPerSecond;
		this.rumors = new TokenBucket(this.rumorBytesPerSecond, burstBytes(this.rumorBytesPerSecond));
		double lentRate = LENT_SHARE * this.rumorBytesPerSecond;
		this.lent = new TokenBucket(lentRate, lentRate * BURST_SECONDS);
		this.messages = new TokenBucket(messageRate, burstBytes(messageRate));
		this.bulk = new TokenBucket(this.bulkBytesPerSecond, burstBytes(this.bulkBytesPerSecond));
		this.maxUnwritableNanos = config.get(AdvancedSettings.GOSSIP_INTERVAL).toNanos();
	}

	private double burstBytes(double bytesPerSecond) {
		return Math.max(bytesPerSecond * BURST_SECONDS, this.minBurstBytes);
	}

	/** Records whether the send queue of the driver, which owns the sockets, has room. */
	public void onWritable(long nowNanos, boolean isWritable) {
		if (this.writable && !isWritable) {
			this.unwritableSinceNanos = nowNanos;
		}
		this.writable = isWritable;
	}

	/**
	 * Records that this node has learned of a member or of its restart. If many members
	 * have just started, this raises the budgets, so that all nodes learn of them sooner.
	 * @param startedNanos when the member started
	 * @param members the number of live members
	 * @param isNews whether this node tells other members of it, which it never does for
	 * a member in a snapshot
	 */
	public void onMember(long nowNanos, long startedNanos, int members, boolean isNews) {
		this.boost.onMember(nowNanos, startedNanos, members, isNews);
		updateFactor(nowNanos);
	}

	/** Returns whether all members have just started, as far as this node knows. */
	public boolean isColdStart(long nowNanos) {
		return this.boost.isColdStart(nowNanos);
	}

	/** Returns whether the cluster is forming: most members have just started. */
	public boolean isForming(long nowNanos) {
		return this.boost.isForming(nowNanos);
	}

	/** Returns whether the budgets are raised, because many members have just started. */
	public boolean areRaised(long nowNanos) {
		return this.boost.factor(nowNanos) > 1;
	}

	/** Returns whether the cluster was forming when a budget was last used. */
	boolean wasForming() {
		return this.factor == StartupBoost.MOST_FACTOR;
	}

	private void updateFactor(long nowNanos) {
		double now = this.boost.factor(nowNanos);
		if (now != this.factor) {
			this.factor = now;
			retune(nowNanos);
		}
	}

	private void retune(long nowNanos) {
		double rumorRate = this.factor * this.rumorBytesPerSecond;
		double bulkRate = this.factor * this.bulkBytesPerSecond;
		// A larger burst of updates would come on top of the first snapshots.
		this.rumors.retune(nowNanos, rumorRate, this.rumors.capacity());
		this.bulk.retune(nowNanos, bulkRate, burstBytes(bulkRate));
	}

	/** Returns whether broadcasts may be sent now. If not, this is counted as a drop. */
	public boolean grantsMessages(long nowNanos) {
		return grants(!isStuck(nowNanos) && this.messages.waitNanos(nowNanos, 1) == 0, DropReason.MESSAGE_BUDGET);
	}

	/** Returns whether updates may be sent now. If not, this is counted as a drop. */
	public boolean grantsRumors(long nowNanos) {
		updateFactor(nowNanos);
		return grants(!isStuck(nowNanos) && this.rumors.waitNanos(nowNanos, 1) == 0, DropReason.RUMOR_BUDGET);
	}

	private boolean isStuck(long nowNanos) {
		return !this.writable && nowNanos - this.unwritableSinceNanos >= this.maxUnwritableNanos;
	}

	/**
	 * Returns whether a sync message or a record may be sent now. If not, this is counted
	 * as a drop.
	 */
	public boolean grantsBulk(long nowNanos) {
		return grantsBulk(nowNanos, 0);
	}

	/**
	 * Returns whether a less important sync message may be sent now. It must leave a
	 * share of the budget for more important messages. If the message may not be sent,
	 * this is counted as a drop.
	 * @param reserve the share of the budget that must remain unused, 0 to 1
	 */
	public boolean grantsBulk(long nowNanos, double reserve) {
		updateFactor(nowNanos);
		boolean isLeft = this.bulk.waitNanos(nowNanos, 1 + reserve * (this.bulk.capacity() - 1)) == 0;
		return grants(this.writable && isLeft, DropReason.BULK_BUDGET);
	}

	private boolean grants(boolean isGranted, DropReason otherwise) {
		if (!isGranted) {
			this.counters.countDrop(otherwise);
		}
		return isGranted;
	}

	/**
	 * Returns the bytes in a datagram besides the packet: the IP and UDP headers, and the
	 * overhead of encryption, if any.
	 */
	int overheadBytes() {
		return this.overheadBytes;
	}

	/** Charges sent updates to their budget. */
	public void spendRumors(long nowNanos, int bytes) {
		this.rumors.take(nowNanos, bytes);
	}

	/**
	 * Charges the snapshot for a referred joiner to the budget for updates, if that
	 * budget is raised. Snapshots would use up an ordinary budget, so that no member
	 * would hear of the joiners. While the cluster forms, snapshots are not charged,
	 * because all nodes need all records.
	 */
	public void spendSnapshot(long nowNanos, int bytes) {
		if (this.factor > 1 && !isForming(nowNanos)) {
			spendRumors(nowNanos, bytes);
		}
	}

	/**
	 * Charges a request for a share of the table, or its answer, to the budget for
	 * updates. These never wait for that budget, although a joiner sends up to 64
	 * requests at once. They delay updates by about a second at most.
	 */
	public void spendShare(long nowNanos, int bytes) {
		if (this.rumors.waitNanos(nowNanos, 0) < MAX_DEBT_NANOS) {
			spendRumors(nowNanos, bytes + this.overheadBytes);
		}
	}

	/** Charges sent broadcasts to their budget. */
	public void spendMessages(long nowNanos, int bytes) {
		this.messages.take(nowNanos, bytes);
	}

	/**
	 * Charges a sent probe packet, without the updates and broadcasts in it. If many
	 * members ping this node at once, it answers all of them and sends fewer updates.
	 */
	void spendProbe(long nowNanos, int bytes) {
		int total = bytes + this.overheadBytes;
		if (this.lent.tryTake(nowNanos, total)) {
			this.rumors.take(nowNanos, total);
		}
	}

	/** Charges a sent anti-entropy packet to the budget for anti-entropy. */
	void spendBulk(long nowNanos, int bytes) {
		this.bulk.take(nowNanos, bytes + this.overheadBytes);
	}

}
