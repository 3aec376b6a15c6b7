package io.gossip;

import org.jspecify.annotations.Nullable;

/**
 * Tells that this node may have missed messages of a {@link Topic}. Whatever the
 * application derived from earlier messages may be stale, so it should read the current
 * state from its source, such as a database.
 *
 * @param topic the name of the topic
 * @param cause why messages may be missing
 * @param sender the member whose messages may be missing, or null if it can be any member
 */
public record MessagesMissed(String topic, Cause cause, @Nullable Member sender) {

	/** Why messages may be missing. */
	public enum Cause {

		/**
		 * A message did not arrive within two seconds of a later one, could not be
		 * decoded, or was dropped because the listeners were too slow.
		 */
		LOST,

		/**
		 * A member failed, restarted or left, perhaps before it could send its last
		 * messages. A member that left may still finish requests, so this is reported 4
		 * and again 35 seconds after it left.
		 */
		GONE,

		/** A partition has healed, a failed member is back, or this node was paused. */
		PARTITION,

		/** This node has just joined, and did not receive earlier messages. */
		JOINED

	}

}
