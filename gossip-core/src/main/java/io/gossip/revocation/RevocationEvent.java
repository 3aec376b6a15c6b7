package io.gossip.revocation;

/**
 * A change to the revocation list or its availability, as observed by this node. When
 * {@link Revocations} is first started, it emits a {@link Revoked} event for each node
 * that is already revoked. After a restart, it emits only the changes since its last
 * event.
 */
public sealed interface RevocationEvent {

	/**
	 * A node has been revoked. When this event arrives, {@link Revocations#mayCall}
	 * already returns false for it.
	 *
	 * @param revocation its entry in the list
	 * @param isLocal whether this node itself is revoked
	 */
	record Revoked(Revocation revocation, boolean isLocal) implements RevocationEvent {
	}

	/**
	 * A node is no longer revoked.
	 *
	 * @param node the name of the node
	 * @param isLocal whether this node itself was reinstated
	 */
	record Reinstated(String node, boolean isLocal) implements RevocationEvent {
	}

	/**
	 * This node has been unable to read the revocation list for {@code max-age}, or since
	 * it started. The last known list still applies.
	 */
	record Unconfirmed() implements RevocationEvent {
	}

	/** This node can read the revocation list again. */
	record Confirmed() implements RevocationEvent {
	}

}
