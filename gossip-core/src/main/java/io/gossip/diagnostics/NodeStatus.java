package io.gossip.diagnostics;

import java.time.Duration;
import java.util.List;
import java.util.SortedMap;

import io.gossip.Address;
import io.gossip.NodePhase;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of the state of a node. The counters start when the node is
 * built, and continue across its restarts.
 */
public interface NodeStatus {

	/** Returns the phase of the node's lifecycle. */
	NodePhase phase();

	/**
	 * Returns whether the node sees no other member, although it has seeds or has lost
	 * several members at once.
	 */
	boolean isolated();

	/** Returns the number of attempts to join since the node last saw another member. */
	int joinAttempts();

	/**
	 * Returns Lifeguard's local health score. It is 0 for a healthy node, and rises while
	 * the node is slow or misses packets.
	 */
	int localHealth();

	/**
	 * Returns the share, from 0 to 1, of recently received view hashes that differ from
	 * this node's. Suspicions do not change a view hash.
	 */
	double divergence();

	/** Returns how many members sent the view hashes that differ. */
	int divergentPeers();

	/** Returns the number of membership updates waiting to be sent. */
	int rumorsQueued();

	/**
	 * Returns the age of the oldest queued update, or zero if there is none. If it stays
	 * above a few seconds, a traffic limit is delaying updates.
	 */
	Duration oldestRumorAge();

	/** Returns the number of published messages waiting to be forwarded. */
	int messagesQueued();

	/** Returns the number of cluster events queued for the application's listeners. */
	int eventsQueued();

	/** Returns how many events were merged because listeners were too slow. */
	long eventsCoalesced();

	/** Returns how many exceptions listeners and other callbacks have thrown. */
	long listenerErrors();

	/** Returns how many suspicions began within the last minute. */
	int suspicionsPerMinute();

	/** Returns how many times a member became suspected in this node's view. */
	long suspicions();

	/** Returns how many of those suspicions were refuted. */
	long suspicionsRefuted();

	/** Returns how many times a member was declared failed in this node's view. */
	long failures();

	/**
	 * Returns how many failed members came back without a restart, which indicates false
	 * positives or a network partition.
	 */
	long failuresRefuted();

	/**
	 * Returns how often the node dropped a packet or skipped work, by reason, such as
	 * {@code wrong-cluster}. Reasons that never occurred are absent, and later releases
	 * may add or remove reasons.
	 */
	SortedMap<String, Long> drops();

	/** Returns the address of another live process with this node's name, or null. */
	@Nullable Address duplicate();

	/**
	 * Returns the problems that need an operator's attention, each with a suggested
	 * remedy.
	 */
	List<String> warnings();

	/** Returns the internal error that stopped the node, or null. */
	@Nullable Throwable failure();

}
