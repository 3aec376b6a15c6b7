package io.gossip.internal.protocol.engine;

import java.time.Duration;

import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.probe.FailureDetector;
import io.gossip.internal.protocol.send.RateLimiter;

/**
 * Probes members from which the application got no answer. Such a probe starts at once,
 * so a failure is found before the next regular probe. The number of these probes is
 * limited, because an application may send thousands of requests to a crashed member.
 */
final class RequestedProbes {

	/** The minimum time between two such probes of the same member. */
	static final long MIN_INTERVAL_NANOS = Duration.ofMillis(500).toNanos();

	/** The maximum number of such probes per second, of all members together. */
	static final int MAX_PER_SECOND = 20;

	private final NodeContext node;

	private final MembershipTable table;

	private final FailureDetector detector;

	private final RateLimiter probes = new RateLimiter(MIN_INTERVAL_NANOS, MAX_PER_SECOND);

	RequestedProbes(NodeContext node, MembershipTable table, FailureDetector detector) {
		this.node = node;
		this.table = table;
		this.detector = detector;
	}

	/**
	 * Probes a member, unless the member is unknown, has failed or left, or was probed
	 * for this reason just now.
	 */
	void probe(long nowNanos, long member) {
		int slot = this.table.slotOf(member);
		if (slot == MembershipTable.NO_SLOT || slot == MembershipTable.SELF || !this.table.isLive(slot)
				|| !this.node.lifecycle().isTakingPart()) {
			return;
		}
		if (this.probes.tryAcquire(nowNanos, member)) {
			this.detector.probeByConnection(nowNanos, slot);
		}
		else {
			this.node.drop(DropReason.RATE_LIMIT);
		}
	}

}
