package io.gossip.internal.protocol.probe;

import java.time.Duration;

import io.gossip.Address;
import io.gossip.NodePhase;
import io.gossip.config.Settings;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.protocol.Finding;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.Timer;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.peer.RandomMembers;
import io.gossip.internal.protocol.send.Outbox;
import io.gossip.internal.protocol.send.TokenBucket;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether other members can reach this node at its advertised address. The node
 * asks a member to call that address by UDP and TCP. The member confirms on the
 * connection of the request, which works even if the address does not, and says which
 * source address it sees. The result is reported as a {@link Finding}.
 */
public final class AddressCheck {

	/**
	 * The address counts as unreachable after this many confirmed calls that got lost.
	 */
	private static final int LOST_CALLS = 4;

	/** A check in which nobody confirms a call ends without a result. */
	private static final int MAX_REQUESTS = 16;

	/** An unreachable address is checked again after this many intervals. */
	private static final int RECHECK_INTERVALS = 10;

	/**
	 * Requests follow the probe interval up to this limit, with which the next check ends
	 * before the warning of the last one expires.
	 */
	private static final long MAX_INTERVAL_NANOS = Duration.ofSeconds(3).toNanos();

	private static final int CALLS_PER_SECOND = 50;

	private final NodeContext node;

	private final MembershipTable table;

	private final RandomMembers randomMembers;

	private final Outbox outbox;

	private final PathChecks paths;

	private final Timer timer;

	private final long intervalNanos;

	private final TokenBucket calls = new TokenBucket(CALLS_PER_SECOND, CALLS_PER_SECOND);

	private int sequence;

	/**
	 * The member to ask first: the last one that could not connect to this node, or else
	 * the one through which this node has joined.
	 */
	private @Nullable Peer preferred;

	/** The member that this node has asked last. */
	private @Nullable Peer caller;

	/**
	 * The source address that the caller saw in the last request, if it has confirmed.
	 */
	private @Nullable Address seenAt;

	private int requests;

	private int lostCalls;

	private boolean isReachedByUdp;

	public AddressCheck(NodeContext node, MembershipTable table, RandomMembers randomMembers, Outbox outbox,
			PathChecks paths, int firstSequence) {
		this.node = node;
		this.table = table;
		this.randomMembers = randomMembers;
		this.outbox = outbox;
		this.paths = paths;
		this.sequence = firstSequence;
		this.timer = node.timer(Timer.Kind.ADDRESS, this::onTimer);
		this.intervalNanos = Math.min(node.config().get(Settings.PROBE_INTERVAL).toNanos(), MAX_INTERVAL_NANOS);
	}

	/**
	 * Remembers where a member has answered a request to join. That address is known to
	 * work, whereas the one that the member advertises may be as wrong as this node's.
	 */
	public void onSeedAnswered(Address address, long member) {
		this.preferred = new Peer(address, member);
	}

	/**
	 * Begins a check with a member that cannot connect to this node. Any other member
	 * might get through, because of another route or a connection that is already open.
	 */
	public void onCannotConnect(long nowNanos, long member) {
		int slot = this.table.slotOf(member);
		if (slot != MembershipTable.NO_SLOT) {
			this.preferred = peerAt(slot);
			begin(nowNanos);
		}
	}

	/** Begins a check, unless one is running or this node is not a member. */
	public void begin(long nowNanos) {
		if (!this.timer.isArmed() && this.node.phase() == NodePhase.JOINED) {
			restart(nowNanos);
		}
	}

	/** Begins a check, and ignores the calls of an earlier one. */
	public void restart(long atNanos) {
		this.sequence++;
		this.requests = 0;
		this.lostCalls = 0;
		this.seenAt = null;
		this.isReachedByUdp = false;
		this.timer.arm(atNanos);
	}

	private void onTimer(long nowNanos) {
		Peer peer = this.caller;
		if (peer == null || this.seenAt == null) {
			peer = (this.preferred != null && this.requests % 2 == 0) ? this.preferred : randomMember();
		}
		else if (++this.lostCalls == LOST_CALLS) {
			int slot = this.table.slotOf(peer.id);
			String name = (slot != MembershipTable.NO_SLOT) ? this.table.member(slot).name() : null;
			this.node.report(new Finding.AddressUnreachable(name, peer.address, this.seenAt, this.isReachedByUdp));
			restart(nowNanos + RECHECK_INTERVALS * this.intervalNanos);
			return;
		}
		this.caller = peer;
		this.seenAt = null;
		if (this.requests++ == MAX_REQUESTS) {
			return;
		}
		if (peer != null) {
			this.outbox.beginFrame(peer.id).callBack(this.sequence, this.table.member(MembershipTable.SELF).address());
			this.outbox.sendFrame(peer.address, TrafficClass.PROBE);
		}
		this.timer.arm(nowNanos + this.intervalNanos);
	}

	private @Nullable Peer randomMember() {
		int slot = this.randomMembers.any();
		return (slot != MembershipTable.NO_SLOT) ? peerAt(slot) : this.preferred;
	}

	private Peer peerAt(int slot) {
		return new Peer(this.table.member(slot).address(), this.table.id(slot));
	}

	/** Calls the address of a known member that has asked for it on a connection. */
	public void call(long nowNanos, Address connection, long member, int asked, Address address) {
		if (!this.calls.tryTake(nowNanos, 1)) {
			this.node.drop(DropReason.RATE_LIMIT);
			return;
		}
		this.outbox.beginFrame(member).seenAt(asked, connection);
		this.outbox.sendFrame(connection, TrafficClass.PROBE);
		this.paths.sendEchoReply(address, member, PathChecks.Via.UDP, asked);
		this.paths.sendEchoReply(address, member, PathChecks.Via.TCP, asked);
	}

	/** Handles the confirmation of a call. */
	public void onSeenAt(int answered, Address source) {
		if (answered == this.sequence) {
			this.seenAt = source;
		}
	}

	/**
	 * Handles a call that has arrived. One over TCP ends the check, because a tunnel can
	 * replace UDP.
	 */
	public void onCall(long nowNanos, boolean isFrame, long member, int answered) {
		if (answered != this.sequence || !this.timer.isArmed()) {
			return;
		}
		this.isReachedByUdp |= !isFrame;
		if (isFrame) {
			this.timer.disarm();
			this.node.report(new Finding.AddressReached());
			if (!this.isReachedByUdp) {
				this.paths.checkSoon(nowNanos, member);
			}
		}
	}

	/**
	 * Requests name the member, because its address may since have gone to a stranger.
	 */
	private record Peer(Address address, long id) {
	}

}
