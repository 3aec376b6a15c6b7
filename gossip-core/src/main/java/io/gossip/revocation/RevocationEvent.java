package io.gossip.revocation;

/**
 * A change of the revocations as this node learned it. When {@link Revocations} is
 * started for the first time, it emits a {@link Revoked} event for each node that is
 * revoked already. If it is stopped and started again, it emits only what has changed
 * since its last event.
 */
public sealed interface RevocationEvent {

	/**
	 * A node is revoked. When this event arrives, {@link Revocations#mayCall} already
	 * returns false for it.
	 *
	 * @param revocation its entry in the list
	 * @param isLocal whether this node itself is revoked
	 */
	record Revoked(Revocation revocation, boolean isLocal) implements RevocationEvent {
	}

	/**
	 * A node is not revoked any more.
	 *
	 * @param node the name of the node
	 * @param isLocal whether it is this node itself
	 */
	record Reinstated(String node, boolean isLocal) implements RevocationEvent {
	}

	/**
	 * This node could not read the revocations for {@code max-age}, or not at all since
	 * its start. The list that it knows still applies.
	 */
	record Unconfirmed() implements RevocationEvent {
	}

	/** This node can read the revocations again. */
	record Confirmed() implements RevocationEvent {
	}

}
