package io.gossip.revocation;

import io.gossip.Subscription;

/**
 * Shared storage for the revocation list of a cluster, such as a database. A node never
 * calls {@link #read} and {@link #replace} concurrently.
 *
 * <p>
 * Implementations must time out with an exception after a few seconds, because the node
 * cannot read the list again while a call is in progress.
 */
public interface RevocationStore {

	/**
	 * Reads the list. The result must reflect every {@link #replace} that completed
	 * before this call began, so do not read from a replica that may lag behind.
	 * @return the list, or {@link RevocationList#NONE} if the store has none
	 * @throws Exception if the store does not answer, or its content is not valid
	 */
	RevocationList read() throws Exception;

	/**
	 * Replaces the list atomically if it still has the expected version
	 * (compare-and-set).
	 * @param expected the list that was read
	 * @param next the new list, whose version is one higher
	 * @return whether the list was replaced; false if another node changed it first
	 * @throws Exception if the store does not answer, in which case the list may or may
	 * not have been replaced
	 */
	boolean replace(RevocationList expected, RevocationList next) throws Exception;

	/**
	 * Registers a callback for changes to the list. A notification only makes the node
	 * read the list sooner, so notifications may be late, duplicated or lost. The default
	 * implementation never notifies.
	 * @param changed a non-blocking callback to invoke, on any thread, when the list may
	 * have changed
	 * @return a subscription that stops the notifications
	 */
	default Subscription watch(Runnable changed) {
		return () -> {
		};
	}

}
