package io.gossip.spi;

import io.gossip.GossipException;
import org.jspecify.annotations.Nullable;

/**
 * Tells an integration whether its application may begin to work: whether the node is
 * admitted to its cluster, and whether the values have arrived. The answers are about the
 * current run of the node, or else the last.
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
	 * Returns whether the node is running, and {@link #awaitJoinAttempt} has nothing left
	 * to wait for. With {@code join.required}, the attempt must also have succeeded.
	 */
	boolean isJoinAttemptOver();

	/** Returns why the node is not admitted to its cluster, or null. */
	GossipException.@Nullable NotTrusted refusal();

	/**
	 * Waits until the node has the cluster's values, or until the join timeout has passed
	 * since its start. That needs the join and, unless a running instance of the same
	 * service has sent them, a read of the database in which they are saved. A database
	 * that refuses the read ends the wait too.
	 */
	void awaitValues();

	/** Like {@link #awaitValues()}, but without waiting for the join. */
	void awaitValueTable();

	/**
	 * Returns why the node has not read its table of values, or null if it has or has
	 * none.
	 */
	@Nullable UnreadTable unreadTable();

	/**
	 * Reads an {@linkplain #unreadTable() unread table} once more, and waits up to five
	 * seconds for the answer, and for the values from there or from another instance.
	 */
	void retryValueTable();

	/**
	 * Tries for three seconds to read the table of values, without starting the node.
	 * @return true also if there is no table
	 */
	boolean isValueTableReadable();

	/**
	 * Says that values can be changed at any time. If the running node saves them in a
	 * database, it then creates their table at once or, if it cannot, warns.
	 */
	void requireValueTable();

	/**
	 * Sets whether the application's cluster events, changes of values and messages wait
	 * in their queues. This lets a node join before the application has subscribed, or
	 * has even created its topics.
	 */
	void setEventsHeld(boolean isHeld);

	/**
	 * A table of values that could not be read.
	 *
	 * @param problem what the last attempt has met
	 * @param isDenied whether the database answers, and refuses the statement
	 * @param isReplaced whether a running instance of the service has sent the values
	 */
	record UnreadTable(String problem, boolean isDenied, boolean isReplaced) {
	}

}
