package io.gossip.internal.protocol.probe;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.NodePhase;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.Settings;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.Timer;
import io.gossip.internal.protocol.UnreachableReason;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.peer.RingNeighbours;
import io.gossip.internal.protocol.send.Outbox;
import io.gossip.internal.protocol.send.RateLimiter;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a connection open to three of the members that this node observes, or to all in a
 * small cluster, and probes a member at once when its connection closes. The kernel
 * closes the sockets of a killed process immediately, but not those of a paused one (as
 * in JGroups' FD_SOCK).
 */
public final class CrashWatch {

	/** A member needs only one watcher, but several processes may be killed together. */
	private static final int WATCHES = 3;

	/**
	 * Up to this many members, a node watches all others. It may be the only survivor,
	 * and would mistake the silence of those that nobody has watched for a partition.
	 */
	private static final int SMALL_CLUSTER = 12;

	private final NodeContext node;

	private final MembershipTable table;

	private final RingNeighbours rings;

	private final FailureDetector detector;

	private final Outbox outbox;

	private final Timer timer;

	/**
	 * Keeps a proxy that closes every connection from causing an endless series of
	 * probes.
	 */
	private final RateLimiter probes;

	/** The slots of the members to watch. */
	private final int[] slots = new int[SMALL_CLUSTER];

	/** The members that have got a keepalive, when, and when the next one is due. */
	private final @Nullable Member[] watched = new Member[SMALL_CLUSTER];

	private final long[] sentNanos = new long[SMALL_CLUSTER];

	private final long[] dueNanos = new long[SMALL_CLUSTER];

	public CrashWatch(NodeContext node, MembershipTable table, RingNeighbours rings, FailureDetector detector,
			Outbox outbox) {
		this.node = node;
		this.table = table;
		this.rings = rings;
		this.detector = detector;
		this.outbox = outbox;
		this.timer = node.timer(Timer.Kind.WATCH, this::onTimer);
		this.probes = new RateLimiter(node.config().get(Settings.PROBE_INTERVAL).toNanos() / 2, 10 * WATCHES);
	}

	/** Looks for new successors shortly, so that many changes cause few connections. */
	public void onViewChanged(long nowNanos) {
		if (this.node.lifecycle().isTakingPart()) {
			this.timer.armBy(nowNanos + this.node.config().get(AdvancedSettings.GOSSIP_INTERVAL).toNanos());
		}
	}

	private void onTimer(long nowNanos) {
		if (this.node.phase() != NodePhase.JOINED) {
			onViewChanged(nowNanos);
			return;
		}
		int count = choose();
		for (int i = 0; i < count; i++) {
			renew(nowNanos, i, this.table.member(this.slots[i]));
		}
	}

	/** Finds the members to watch, and returns their number. */
	private int choose() {
		return (this.table.liveCount() <= SMALL_CLUSTER) ? chooseAll() : chooseSuccessors();
	}

	private int chooseAll() {
		int count = 0;
		for (int slot = MembershipTable.SELF + 1; slot < this.table.slots(); slot++) {
			if (this.table.isLive(slot)) {
				this.slots[count++] = slot;
			}
		}
		return count;
	}

	/** Takes the first distinct successors. The first ring alone covers every member. */
	private int chooseSuccessors() {
		int count = 0;
		for (int ring = 0; ring < ProbePlan.RINGS && count < WATCHES; ring++) {
			int slot = this.rings.observed(ring);
			boolean isNew = slot != MembershipTable.NO_SLOT;
			for (int i = 0; i < count; i++) {
				isNew &= this.slots[i] != slot;
			}
			if (isNew) {
				this.slots[count++] = slot;
			}
		}
		return count;
	}

	/**
	 * Sends a keepalive if one is due. The transport opens a connection for it if there
	 * is none.
	 */
	private void renew(long nowNanos, int place, Member member) {
		Member before = this.watched[place];
		if (before == null || before.startId() != member.startId() || !before.address().equals(member.address())
				|| this.dueNanos[place] - nowNanos <= 0) {
			long idleNanos = this.node.config().get(AdvancedSettings.IDLE_TIMEOUT).toNanos();
			this.watched[place] = member;
			this.sentNanos[place] = nowNanos;
			this.dueNanos[place] = nowNanos + this.node.jitter(idleNanos * 4 / 5);
			this.outbox.beginFrame(member.id().value()).keepalive();
			this.outbox.sendFrame(member.address(), TrafficClass.PROBE);
		}
		this.timer.armBy(this.dueNanos[place]);
	}

	/**
	 * Handles the end of a connection. If this node watches the member at that address,
	 * it probes the member after a close. It also connects again after a probe interval,
	 * unless the connection has ended at once, because the next one probably would too.
	 */
	public void onConnectionEnded(long nowNanos, Address address, UnreachableReason why) {
		int count = (this.node.phase() == NodePhase.JOINED) ? choose() : 0;
		long intervalNanos = this.node.config().get(Settings.PROBE_INTERVAL).toNanos();
		long againNanos = nowNanos + intervalNanos;
		for (int i = 0; i < count; i++) {
			int slot = this.slots[i];
			if (!this.table.member(slot).address().equals(address)) {
				continue;
			}
			if (why == UnreachableReason.CLOSED && this.probes.tryAcquire(nowNanos, this.table.id(slot))) {
				this.detector.probe(nowNanos, slot);
			}
			if (nowNanos - this.sentNanos[i] > intervalNanos && againNanos - this.dueNanos[i] < 0) {
				this.dueNanos[i] = againNanos;
				this.timer.armBy(againNanos);
			}
		}
	}

}
