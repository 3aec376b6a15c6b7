package io.gossip.internal.protocol.antientropy;

import java.time.Duration;

import io.gossip.Address;
import io.gossip.config.AdvancedSettings;
import io.gossip.internal.counters.Counter;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.Timer;
import io.gossip.internal.protocol.membership.Divergence;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.peer.RandomMembers;

/**
 * Decides when this node starts a sync, and with which peer. In a sync, two nodes compare
 * their member tables and repair the differences. At regular intervals, this node syncs
 * with a random member. Packets also contain the sender's view hash, which stands for the
 * live members that the sender sees. If the view hashes of peers have differed from that
 * of this node for too long, it syncs with the peer that sent the last one.
 */
public final class SyncSchedule {

	/**
	 * For this long after a join or the end of a partition, a differing view hash starts
	 * a sync sooner.
	 */
	private static final long FAST_SYNC_NANOS = Duration.ofMinutes(1).toNanos();

	/**
	 * How long view hashes must differ before a sync starts, while syncs start sooner.
	 */
	private static final long FAST_SYNC_DELAY_NANOS = Duration.ofMillis(500).toNanos();

	/**
	 * The minimum time between two syncs that start because view hashes differ. The first
	 * sync may meet a peer that lacks the same updates.
	 */
	private static final long MIN_INTERVAL_NANOS = Duration.ofMillis(500).toNanos();

	/**
	 * After this many syncs that have changed nothing, the interval begins to double. Two
	 * copies of a record stay different for as long as its member cannot be asked.
	 */
	private static final int PROMPT_SYNCS = 12;

	private static final int MAX_DOUBLINGS = 8;

	/**
	 * The time from the last forged report about this node to the next periodic sync,
	 * unless that sync is due sooner. Within this time, the refutation reaches all
	 * members.
	 */
	private static final long FORGERY_DELAY_NANOS = Duration.ofSeconds(1).toNanos();

	/**
	 * If the settings turn rumors off, the delay before a sync is this many times
	 * shorter. With rumors, the longer delay gives updates the time to arrive first.
	 */
	private static final int SOONER_WITHOUT_RUMORS = 4;

	private final NodeContext node;

	private final MembershipTable table;

	private final Divergence divergence;

	private final RandomMembers randomMembers;

	private final Sync sync;

	private final Timer timer;

	/** When the next periodic sync is due if no forged report arrives. */
	private long dueNanos;

	private long lastTriggerNanos = Long.MIN_VALUE / 2;

	/** The syncs that differing view hashes have started since the table last changed. */
	private int fruitless;

	private long tableVersion;

	/** When this node last received a view hash that was equal to its own. */
	private long lastEqualNanos;

	/** Until this time, a differing view hash starts a sync sooner. */
	private long fastSyncUntilNanos = Long.MIN_VALUE / 2;

	public SyncSchedule(NodeContext node, MembershipTable table, Divergence divergence, RandomMembers randomMembers,
			Sync sync) {
		this.node = node;
		this.table = table;
		this.divergence = divergence;
		this.randomMembers = randomMembers;
		this.sync = sync;
		this.timer = node.timer(Timer.Kind.SYNC, this::onTimer);
	}

	/** Arms the timer of the periodic sync. */
	public void begin(long nowNanos) {
		long interval = this.node.config().get(AdvancedSettings.ANTI_ENTROPY_INTERVAL).toNanos();
		if (interval > 0) {
			this.dueNanos = nowNanos + this.node.jitter(interval);
			this.timer.arm(this.dueNanos);
		}
	}

	/**
	 * Starts the next periodic sync in a second, because some members have believed that
	 * this node had left, so that it has missed their updates. Further reports put the
	 * sync off again, but never beyond the time at which it is due anyway.
	 */
	public void onReportedLeft(long nowNanos) {
		if (this.timer.isArmed()) {
			this.timer.arm(this.dueNanos);
			this.timer.armBy(nowNanos + FORGERY_DELAY_NANOS);
		}
	}

	private void onTimer(long nowNanos) {
		int slot = this.randomMembers.random();
		if (slot != MembershipTable.NO_SLOT) {
			compareWith(nowNanos, this.table.member(slot).address(), this.table.id(slot));
		}
		begin(nowNanos);
	}

	/** Starts a sync with a peer, unless the byte budget is used up. */
	public void compareWith(long nowNanos, Address to, long id) {
		this.sync.compareWith(nowNanos, to, id);
	}

	/**
	 * Records the view hash of a peer.
	 * @param isLive whether the peer is a live member
	 * @return whether view hashes have differed for so long that this node should start a
	 * sync with the sender
	 */
	public boolean onViewHash(long nowNanos, long sender, boolean isLive, long hash) {
		boolean matches = this.divergence.onReceived(nowNanos, sender, isLive, hash, this.table.viewHash());
		this.node.count(Counter.VIEW_HASHES_COMPARED);
		if (!matches) {
			this.node.count(Counter.VIEW_HASHES_DIFFERENT);
		}
		if (hash == this.table.viewHash()) {
			this.lastEqualNanos = nowNanos;
		}
		long differsNanos = differsForNanos(nowNanos);
		if (differsNanos == 0) {
			return false;
		}
		long delayNanos = delayNanos(nowNanos);
		if (this.tableVersion != this.table.version()) {
			this.tableVersion = this.table.version();
			this.fruitless = 0;
		}
		int doublings = Math.clamp(this.fruitless - PROMPT_SYNCS, 0, MAX_DOUBLINGS);
		if (differsNanos < delayNanos
				|| nowNanos - this.lastTriggerNanos < Math.min(delayNanos, MIN_INTERVAL_NANOS) << doublings) {
			return false;
		}
		if (this.fruitless++ == 0 && isFastSync(nowNanos) && this.timer.isArmed()) {
			// One sync repairs only a part of a large difference, and the next view hash
			// may be seconds away.
			this.timer.armBy(nowNanos + 2 * MIN_INTERVAL_NANOS);
		}
		this.lastTriggerNanos = nowNanos;
		return true;
	}

	/**
	 * Returns for how long view hashes have differed. Normally, a view hash that this
	 * node itself had a few seconds ago counts as equal, because its sender may only be
	 * late. After a join or a partition, it counts as different. It also does without
	 * rumors, because then only a sync can bring the sender up to date.
	 */
	private long differsForNanos(long nowNanos) {
		long differsNanos = this.divergence.differsForNanos(nowNanos);
		long unequalNanos = nowNanos - this.lastEqualNanos;
		if (isFastSync(nowNanos)) {
			return unequalNanos;
		}
		return isWithoutRumors() ? Math.max(differsNanos, unequalNanos) : differsNanos;
	}

	/** Returns for how long view hashes must differ before a sync starts. */
	private long delayNanos(long nowNanos) {
		long delayNanos = this.node.config().get(AdvancedSettings.DIVERGENCE_DELAY).toNanos()
				/ (isWithoutRumors() ? SOONER_WITHOUT_RUMORS : 1);
		return isFastSync(nowNanos) ? Math.min(delayNanos, FAST_SYNC_DELAY_NANOS) : delayNanos;
	}

	private boolean isFastSync(long nowNanos) {
		return this.fastSyncUntilNanos - nowNanos > 0;
	}

	private boolean isWithoutRumors() {
		return this.node.config().get(AdvancedSettings.MAX_SENDS) == 0;
	}

	/**
	 * Makes syncs start sooner for a while, because this node may have missed many
	 * updates. It has just joined, or a zone is reachable again.
	 */
	public void beginFastSync(long nowNanos) {
		this.fastSyncUntilNanos = nowNanos + FAST_SYNC_NANOS;
		this.lastEqualNanos = nowNanos;
	}

}
