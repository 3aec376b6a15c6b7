package io.gossip.internal.protocol.probe;

import io.gossip.Address;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.Settings;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.Timer;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.peer.RingNeighbours;
import io.gossip.internal.protocol.send.Outbox;
import io.gossip.internal.protocol.send.PeerExchange;

/**
 * Helps other nodes with their probes. If a node (the prober) gets no answer from a
 * member, it asks this node to ping the member, too. This node then tells the prober
 * whether the member has answered. This is SWIM's indirect probe, with Lifeguard's NACK.
 */
public final class ProbeHelper {

	private static final int MAX_PROBES = 64;

	private final NodeContext node;

	private final MembershipTable table;

	private final FailureDetector detector;

	private final PeerExchange peers;

	private final Outbox outbox;

	private final RelayedProbes probes = new RelayedProbes(MAX_PROBES);

	/**
	 * The maximum time that a request can tell this node to wait. No prober waits longer:
	 * this is the probe interval of a prober with the worst local health.
	 */
	private final long maxBudgetNanos;

	private final Timer timer;

	public ProbeHelper(NodeContext node, MembershipTable table, FailureDetector detector, PeerExchange peers,
			Outbox outbox) {
		this.node = node;
		this.table = table;
		this.detector = detector;
		this.peers = peers;
		this.outbox = outbox;
		this.maxBudgetNanos = node.config().get(Settings.PROBE_INTERVAL).toNanos()
				* (node.config().get(AdvancedSettings.MAX_LOCAL_HEALTH) + 1);
		this.timer = node.timer(Timer.Kind.HELP, this::onTimer);
	}

	/**
	 * Pings a member for a prober.
	 * @param budgetMillis how much time this node has for its answer
	 */
	public void onRequest(long nowNanos, Address from, long prober, int sequence, long target, int budgetMillis) {
		int slot = this.table.slotOf(target);
		int own = this.detector.takeSequence();
		if (slot == MembershipTable.NO_SLOT || slot == MembershipTable.SELF) {
			// Only members are pinged. Otherwise, an attacker could make this node send
			// packets to any address.
			return;
		}
		long budgetNanos = Math.min(budgetMillis * 1_000_000L, this.maxBudgetNanos);
		if (this.probes.begin(nowNanos, prober, from, sequence, own, target, budgetNanos) == RelayedProbes.NONE) {
			this.node.drop(DropReason.RELAYS_LIMIT);
			return;
		}
		this.timer.armBy(this.probes.nextDeadline());
		this.peers.sendPing(nowNanos, slot, own, RingNeighbours.NO_RING);
	}

	/**
	 * Handles an ACK. If it answers a ping for a prober, this node tells the prober.
	 * @return whether the ACK answers a ping that this node sent for a prober
	 */
	public boolean onAck(int sequence, long target) {
		int probe = this.probes.find(sequence, target);
		if (probe == RelayedProbes.NONE) {
			return false;
		}
		this.outbox.begin(this.probes.requester(probe)).relayedAck(this.probes.requesterSequence(probe), target);
		this.outbox.send(this.probes.requesterAddress(probe), TrafficClass.PROBE);
		this.probes.end(probe);
		return true;
	}

	/** Tells probers that their targets have not answered yet. */
	private void onTimer(long nowNanos) {
		for (int probe = this.probes.takeDueNack(nowNanos); probe != RelayedProbes.NONE; probe = this.probes
			.takeDueNack(nowNanos)) {
			this.outbox.begin(this.probes.requester(probe))
				.nack(this.probes.requesterSequence(probe), this.probes.target(probe));
			this.outbox.send(this.probes.requesterAddress(probe), TrafficClass.PROBE);
		}
		if (!this.probes.isEmpty()) {
			this.timer.arm(this.probes.nextDeadline());
		}
	}

}
