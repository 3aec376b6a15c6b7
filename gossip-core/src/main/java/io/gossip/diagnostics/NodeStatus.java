package io.gossip.diagnostics;

import java.time.Duration;
import java.util.List;
import java.util.SortedMap;

import io.gossip.Address;
import io.gossip.Internal;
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
	 * Returns whether this node is cut off from the cluster. That is so in two cases:
	 * <ul>
	 * <li>The other members have stopped answering, so that this node is the only live
	 * member in its view.</li>
	 * <li>This node has seeds other than itself, but has not joined through any of them
	 * within the join timeout.</li>
	 * </ul>
	 *
	 * <p>
	 * This node is not isolated if it is alone because the last other member has left the
	 * cluster, or because the process of that member has ended.
	 */
	boolean isolated();

	/**
	 * Returns the sorted names of the members that have gone silent together, which may
	 * be a network partition. A member is listed while its zone is unreachable, and for
	 * ten minutes after it was declared failed, unless it returns.
	 */
	List<String> silentTogether();

	/** Returns the number of attempts to join since the node last saw another member. */
	int joinAttempts();

	/**
	 * Returns Lifeguard's local health score. It is 0 for a healthy node and for one
	 * without other live members, and rises while the node is slow or misses packets.
	 */
	int localHealth();

	/**
	 * Returns the share of members, from 0 to 1, whose view differs from this node's
	 * view. Members compare their views by exchanging a hash, which suspicions do not
	 * change. Only the latest hash of each member counts, and only if it arrived within
	 * the last three probe intervals.
	 *
	 * <p>
	 * When this node's view changes, the hashes received so far are normally discarded,
	 * because they are outdated. They are kept if the views recently differed even though
	 * this node's view was not changing, which points to a lasting disagreement.
	 */
	double divergence();

	/**
	 * Returns whether a backlog of updates is ruled out as the cause of the divergence.
	 * @hidden
	 */
	@Internal
	boolean divergenceConfirmed();

	/** Returns how many members count towards the {@link #divergence()}. */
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
