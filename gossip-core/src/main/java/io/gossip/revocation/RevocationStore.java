package io.gossip.revocation;

import io.gossip.GossipCluster.Subscription;

/**
 * The store that decides which nodes are revoked and must not serve, such as a database.
 * All nodes of the cluster share it. A node never calls {@link #read} and
 * {@link #replace} at the same time.
 *
 * <p>
 * If the store does not answer, a method must throw an exception after a few seconds.
 * Until then, the node cannot read the list again.
 */
public interface RevocationStore {

	/**
	 * Reads the decisions. The result must contain every {@link #replace} that ended
	 * before this call began. So do not read from a replica that may lag behind.
	 * @return the decisions, {@link RevocationList#NONE} if the store has none
	 * @throws Exception if the store does not answer, or its content is not valid
	 */
	RevocationList read() throws Exception;

	/**
	 * Replaces the decisions if their version is still the expected one.
	 * @param expected the decisions that were read
	 * @param next the new decisions, whose version is the next one
	 * @return whether the decisions were replaced; false if another node was faster
	 * @throws Exception if the store does not answer. The decisions may then have been
	 * replaced or not
	 */
	boolean replace(RevocationList expected, RevocationList next) throws Exception;

	/**
	 * Asks the store to report changes. A report only makes the node read sooner, so
	 * reports may be late, repeated or missing.
	 * @param changed is called when the decisions may have changed, on any thread. It
	 * returns at once
	 * @return a subscription that ends the reports. By default, there are none
	 */
	default Subscription watch(Runnable changed) {
		return () -> {
		};
	}

}
