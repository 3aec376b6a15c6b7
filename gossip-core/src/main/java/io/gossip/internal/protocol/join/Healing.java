package io.gossip.internal.protocol.join;

import io.gossip.Address;
import io.gossip.MemberState;
import io.gossip.NodePhase;
import io.gossip.config.AdvancedSettings;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.Timer;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.send.PeerExchange;
import org.jspecify.annotations.Nullable;

/**
 * Finds lost members again, for example after a partition. At regular intervals, this
 * node pings one failed member and one seed that is not the address of a live member. It
 * never stops doing so.
 */
public final class Healing {

	/**
	 * The maximum delay from the join to the first ping of a seed that is not a member.
	 */
	private static final long SEEDS_NANOS = 250_000_000L;

	private final NodeContext node;

	private final MembershipTable table;

	private final JoinProtocol join;

	private final PeerExchange peers;

	private final Timer timer;

	private final long intervalNanos;

	/**
	 * Creates the object. The first pings follow the call of {@link #begin}.
	 * @param node the node
	 * @param table the member table
	 * @param join the join protocol, which knows the seeds
	 * @param peers sends the pings
	 */
	public Healing(NodeContext node, MembershipTable table, JoinProtocol join, PeerExchange peers) {
		this.node = node;
		this.table = table;
		this.join = join;
		this.peers = peers;
		this.timer = node.timer(Timer.Kind.HEAL, this::onTimer);
		this.intervalNanos = node.config().get(AdvancedSettings.HEALING_INTERVAL).toNanos();
	}

	/** Schedules the next pings. */
	public void begin(long nowNanos) {
		this.timer.arm(nowNanos + this.node.jitter(this.intervalNanos));
	}

	/**
	 * Schedules an early ping if some seed is not the address of a live member. If seeds
	 * start together, they may first form several clusters. The ping unites them.
	 */
	public void onJoined(long nowNanos) {
		if (this.join.strangerAmongSeeds() != null) {
			this.timer.armBy(nowNanos + this.node.jitter(SEEDS_NANOS));
		}
	}

	private void onTimer(long nowNanos) {
		int dead = randomFailed();
		if (dead != MembershipTable.NO_SLOT) {
			this.peers.askToRefute(nowNanos, dead);
		}
		@Nullable Address seed = (this.node.phase() == NodePhase.JOINED) ? this.join.strangerAmongSeeds() : null;
		if (seed != null) {
			this.peers.pingSeed(seed);
		}
		begin(nowNanos);
	}

	private int randomFailed() {
		if (this.table.count(MemberState.FAILED) == 0) {
			return MembershipTable.NO_SLOT;
		}
		return this.table.findFrom(this.node.random().nextInt(this.table.slots()),
				(slot) -> this.table.state(slot) == MemberState.FAILED);
	}

}
