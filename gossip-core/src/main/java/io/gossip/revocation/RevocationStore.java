package io.gossip.revocation;

import io.gossip.Subscription;

/**
 * Keeps the revocation list for all nodes of a cluster, for example in a database. A node
 * never calls {@link #read} and {@link #replace} at the same time.
 *
 * <p>
 * If the store does not answer, a method must throw an exception after a few seconds.
 * Until then, the node cannot read the list again.
 */
public interface RevocationStore {

	/**
	 * Reads the list. The result must contain every {@link #replace} that ended before
	 * this call began, so do not read from a replica that may lag behind.
	 * @return the list, {@link RevocationList#NONE} if the store has none
	 * @throws Exception if the store does not answer, or its content is not valid
	 */
	RevocationList read() throws Exception;

	/**
	 * Replaces the list atomically if its version is still the expected one.
	 * @param expected the list that was read
	 * @param next the new list, whose version is the next one
	 * @return whether the list was replaced; false if another node was faster
	 * @throws Exception if the store does not answer. The list may or may not have been
	 * replaced
	 */
	boolean replace(RevocationList expected, RevocationList next) throws Exception;

	/**
	 * Asks the store to report changes. A report only makes the node read sooner, so
	 * reports may be late, repeated or missing.
	 * @param changed is called when the list may have changed, on any thread. It returns
	 * at once
	 * @return a subscription that ends the reports. By default, there are none
	 */
	default Subscription watch(Runnable changed) {
		return () -> {
		};
	}

}
