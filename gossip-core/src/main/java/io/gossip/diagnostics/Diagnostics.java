package io.gossip.diagnostics;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

import io.gossip.GossipException;
import io.gossip.Member;

/**
 * What a node reports about itself, for health checks, metrics and troubleshooting. All
 * methods are thread-safe and return without blocking.
 */
public interface Diagnostics {

	/** Returns a snapshot of the node's state. */
	NodeStatus status();

	/** Returns the owners of the keys that the application uses. */
	OwnershipStatus ownership();

	/** Returns the jobs that any instance of this node's service declares, by name. */
	List<JobStatus> jobs();

	/** Returns one of the {@link #jobs()}, without describing the others. */
	Optional<JobStatus> job(String name);

	/** Returns how the node encrypts its packets. */
	SecurityStatus security();

	/** Returns the state of each configured sentinel other than this node. */
	List<SentinelStatus> sentinels();

	/**
	 * Returns the port that the node has bound, which may differ from the advertised one.
	 * @throws IllegalStateException if the node has never been started
	 */
	int boundPort();

	/**
	 * Collects what the node knows beyond its view, such as who suspects whom. The result
	 * is empty if the node is not running.
	 */
	CompletionStage<Observations> observations();

	/**
	 * Asks a member for its view and compares it with this node's, including suspicions.
	 * @return the differences; the stage fails with an {@link IllegalStateException} if
	 * this node has not joined, and with a {@link GossipException} if the member does not
	 * answer within three seconds
	 */
	CompletionStage<ViewComparison> compareWith(Member member);

}
