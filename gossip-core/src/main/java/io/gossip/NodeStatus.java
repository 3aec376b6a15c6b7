package io.gossip;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;

import org.jspecify.annotations.Nullable;

/**
 * The state of a node for health checks and diagnostics.
 *
 * @param phase the phase of the node's life
 * @param isolated whether the node sees no other member, although it has seeds or has
 * lost several members at once
 * @param joinAttempts how many attempts to join the node has begun since it last saw
 * another member
 * @param localHealth the local health score, which tells how well this node itself works:
 * 0 is healthy, {@code maxLocalHealth} is worst
 * @param maxLocalHealth the maximum of the local health score
 * @param divergence the share (0 to 1) of the recently received view hashes that differ
 * from this node's. Suspicions do not change a view hash. So at a divergence of 0, nodes
 * may still suspect different members
 * @param divergentPeers how many members sent the view hashes that differ
 * @param rumorsQueued how many membership updates wait to be sent
 * @param oldestRumorAge the age of the oldest membership update that waits to be sent,
 * zero if none waits. If it stays above a few seconds, a traffic limit delays updates
 * @param messagesQueued how many broadcasts wait to be sent to other members
 * @param suspicionsPerMinute how many times a member became suspect within the last
 * minute
 * @param suspicions how many times a member became suspect in the view of this node since
 * the node started
 * @param suspicionsRefuted how many of these suspicions the suspected members refuted
 * @param failures how many members were declared failed in the view of this node since
 * the node started
 * @param failuresRefuted how many of these members came back without a restart. They had
 * not crashed, so this is the number of false failures. A network partition causes them,
 * too
 * @param drops how often this node dropped a packet or skipped some work since it
 * started, by reason
 * @param rival the address of another live process with the name of this node, null if
 * there is none
 * @param warnings the problems that an operator should solve. Each is one sentence with
 * the problem, the value that causes it and what to do
 * @param failure the internal error that stopped the node, null if there is none
 */
public record NodeStatus(NodePhase phase, boolean isolated, int joinAttempts, int localHealth, int maxLocalHealth,
		double divergence, int divergentPeers, int rumorsQueued, Duration oldestRumorAge, int messagesQueued,
		int suspicionsPerMinute, long suspicions, long suspicionsRefuted, long failures, long failuresRefuted,
		SortedMap<String, Long> drops, @Nullable Address rival, List<String> warnings, @Nullable Throwable failure) {

	/**
	 * Returns the status of a node that takes no part in gossip. All figures are zero.
	 * @param phase the phase of the node's life
	 */
	public static NodeStatus quiet(NodePhase phase) {
		return new NodeStatus(phase, false, 0, 0, 0, 0, 0, 0, Duration.ZERO, 0, 0, 0, 0, 0, 0,
				Collections.emptySortedMap(), null, List.of(), null);
	}

}
