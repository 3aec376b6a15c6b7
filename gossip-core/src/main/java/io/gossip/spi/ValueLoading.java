package io.gossip.spi;

import org.jspecify.annotations.Nullable;

/**
 * Tells an integration whether the node has loaded the cluster values. The answers are
 * about its latest start.
 */
public interface ValueLoading {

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
	 * Tries for three seconds to read the table of values, without starting the node. If
	 * that starts within ten seconds, it uses the result instead of reading again.
	 * @return whether the table was read, or there is none
	 */
	boolean prefetchValueTable();

	/**
	 * Says that values can be changed at any time. If the running node saves them in a
	 * database, it then creates their table at once or, if it cannot, warns.
	 */
	void requireValueTable();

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
