package io.gossip.internal.protocol.join;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.gossip.Address;
import io.gossip.NodePhase;
import io.gossip.config.AdvancedSettings;
import io.gossip.internal.protocol.FoundSeeds;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.Timer;
import io.gossip.internal.protocol.membership.MemberTimes;
import io.gossip.internal.protocol.membership.MembershipState;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.send.PeerExchange;

/**
 * Decides when the driver looks up the seeds, and which of their addresses this node
 * contacts.
 *
 * <p>
 * After each lookup, a member pings the seeds at which it knows no member, because they
 * may belong to another part of the cluster, or have restarted while no other seed ran.
 * It never pings them at any other time, since an address that a name had a while ago may
 * have gone to another deployment.
 */
public final class SeedSchedule {

	/**
	 * Seeds change most within this time after the start and after the loss of a member.
	 */
	private static final long FAST_PHASE_NANOS = Duration.ofMinutes(1).toNanos();

	/** A restarted seed is found within a second, including the join. */
	private static final long FAST_INTERVAL_NANOS = Duration.ofMillis(900).toNanos();

	/** In larger clusters, all members together look ten times per second. */
	private static final long FAST_INTERVAL_PER_MEMBER_NANOS = Duration.ofMillis(100).toNanos();

	private static final long ALONE_INTERVAL_NANOS = Duration.ofSeconds(3).toNanos();

	/**
	 * If all seeds are members, the node looks them up only after this many intervals.
	 */
	private static final int STEADY_STATE_FACTOR = 6;

	/** How long DNS is assumed to keep the address of an instance that has gone. */
	private static final int STALE_MILLIS = (int) Duration.ofMinutes(2).toMillis();

	/** The number of seeds that a {@linkplain Healing#SEEKERS seeker} pings at most. */
	private static final int MAX_PINGS = 8;

	/**
	 * About this many other members ping one seed. If thousands did, they would flood it
	 * with connections as soon as it can be reached again.
	 */
	private static final int PINGERS = 100;

	private final NodeContext node;

	private final MembershipTable table;

	private final MemberTimes times;

	private final JoinProtocol join;

	private final PeerExchange peers;

	private final Timer timer;

	private final long intervalNanos;

	private long fastPhaseEndNanos;

	/** The number of live members after the last change of the view. */
	private int members;

	public SeedSchedule(NodeContext node, MembershipState membership, JoinProtocol join, PeerExchange peers) {
		this.node = node;
		this.table = membership.table();
		this.times = membership.times();
		this.join = join;
		this.peers = peers;
		this.timer = node.timer(Timer.Kind.SEEDS, (nowNanos) -> node.effects().lookUpSeeds());
		this.intervalNanos = node.config().get(AdvancedSettings.HEALING_INTERVAL).toNanos();
	}

	/** Notes when this node has started. */
	public void begin(long startedNanos) {
		this.fastPhaseEndNanos = startedNanos + FAST_PHASE_NANOS;
	}

	/** Handles the result of a lookup, and plans the next one. */
	public void onFound(long nowNanos, FoundSeeds found) {
		Set<Address> strangers = new TreeSet<>(MembershipTable.BY_ADDRESS);
		Set<Address> gone = new TreeSet<>(MembershipTable.BY_ADDRESS);
		strangers.addAll(found.addresses());
		for (int slot = 0; slot < this.table.slots() && !strangers.isEmpty(); slot++) {
			if (this.table.isLive(slot)) {
				strangers.remove(this.table.member(slot).address());
			}
			else if (this.table.isUsed(slot) && this.times.stateAgeMillis(nowNanos, slot) <= STALE_MILLIS) {
				gone.add(this.table.member(slot).address());
			}
		}
		List<Address> usable = withoutStale(found, strangers, gone);
		this.join.seeds(nowNanos, usable, found.mayBeFirst());
		if (this.node.phase() == NodePhase.JOINED) {
			ping(usable.stream()
				.filter((seed) -> strangers.contains(seed) && !this.join.isReceivingFrom(seed))
				.toList());
		}
		this.timer.arm(nowNanos + intervalNanos(nowNanos, strangers.isEmpty() && !found.hasProblems()));
	}

	/**
	 * Drops the addresses of members that have just gone, if their name also leads to a
	 * live member. A successor at such an address finds the cluster through that name,
	 * whereas the only seed, once restarted, has to be found.
	 */
	private List<Address> withoutStale(FoundSeeds found, Set<Address> strangers, Set<Address> gone) {
		List<Address> usable = new ArrayList<>(found.addresses());
		usable.remove(this.table.member(MembershipTable.SELF).address());
		for (List<Address> ofName : found.bySeed()) {
			if (!strangers.containsAll(ofName)) {
				usable.removeIf((seed) -> gone.contains(seed) && strangers.contains(seed) && ofName.contains(seed));
			}
		}
		return usable.stream().distinct().toList();
	}

	private void ping(List<Address> strangers) {
		if (strangers.isEmpty()) {
			return;
		}
		int count = Math.min(strangers.size(), drawPings());
		int first = this.node.random().nextInt(strangers.size());
		for (int i = 0; i < count; i++) {
			this.peers.pingSeed(strangers.get((first + i) % strangers.size()));
		}
	}

	private int drawPings() {
		if (this.peers.isAmong(Healing.SEEKERS)) {
			return MAX_PINGS;
		}
		int live = this.table.liveCount();
		return (live <= PINGERS || this.node.random().nextInt(live) < PINGERS) ? 1 : 0;
	}

	private long intervalNanos(long nowNanos, boolean isSteadyState) {
		if (nowNanos - this.fastPhaseEndNanos < 0) {
			return fastIntervalNanos();
		}
		if (this.table.liveCount() <= 1) {
			return Math.min(ALONE_INTERVAL_NANOS, this.intervalNanos);
		}
		// The jitter separates members that have started together.
		return this.node.jitter((isSteadyState ? STEADY_STATE_FACTOR : 1) * this.intervalNanos);
	}

	private long fastIntervalNanos() {
		return Math.min(this.intervalNanos,
				Math.max(FAST_INTERVAL_NANOS, this.table.liveCount() * FAST_INTERVAL_PER_MEMBER_NANOS));
	}

	/** Looks for other parts of the cluster, which seeds form if they start together. */
	public void onJoined(long nowNanos) {
		if (this.table.liveCount() > 1) {
			this.timer.armBy(nowNanos);
		}
	}

	/** Looks more often if a member has failed or has left. */
	public void onViewChanged(long nowNanos) {
		boolean hasShrunk = this.table.liveCount() < this.members;
		this.members = this.table.liveCount();
		if (!hasShrunk || !this.node.lifecycle().isTakingPart()) {
			return;
		}
		if (this.members <= 1) {
			// This node is about to join again, which it must not do with old addresses.
			this.join.forgetSeeds();
			this.timer.armBy(nowNanos);
		}
		else if (nowNanos - this.fastPhaseEndNanos >= 0) {
			this.timer.armBy(nowNanos + this.node.random().nextLong(fastIntervalNanos()));
		}
		this.fastPhaseEndNanos = nowNanos + FAST_PHASE_NANOS;
	}

}
