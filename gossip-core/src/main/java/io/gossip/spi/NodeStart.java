package io.gossip.spi;

import io.gossip.GossipException;
import org.jspecify.annotations.Nullable;

/**
 * Tells an integration whether the node is admitted to its cluster, so that its
 * application may begin to work. The answers are about the node's latest start.
 */
public interface NodeStart {

	/**
	 * Sets what each call of the node's {@code start()} runs first. If that throws, the
	 * node does not start.
	 */
	void beforeStart(Runnable guard);

	/**
	 * Waits until the node has joined or its first attempt has failed, but no longer than
	 * the join timeout. The attempt fails at once if no seed can be resolved or all
	 * refuse the connection, and after {@code advanced.join.attempt-timeout} if they do
	 * not respond. With {@code join.required}, it waits for the whole timeout if
	 * necessary.
	 * @return whether the node has joined, in which case it knows the members and values
	 * @throws IllegalStateException if the node has never been started
	 * @throws GossipException if the cluster has rejected the node, or the node has
	 * stopped
	 */
	boolean awaitJoinAttempt();

	/**
	 * Returns whether the node is running and its first attempt to join is over, without
	 * blocking. The attempt is over when {@link #awaitJoinAttempt} would return at once.
	 * With {@code join.required}, the result is true only if the cluster has admitted the
	 * node.
	 */
	boolean isJoinAttemptOver();

	/** Returns why the node is not admitted to its cluster, or null. */
	GossipException.@Nullable NotTrusted refusal();

	/**
	 * Sets whether the application's cluster events, changes of values and messages wait
	 * in their queues. This lets a node join before the application has subscribed, or
	 * has even created its topics.
	 */
	void setEventsHeld(boolean isHeld);

}
