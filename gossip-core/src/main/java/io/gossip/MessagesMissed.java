package io.gossip;

import org.jspecify.annotations.Nullable;

/**
 * Signals that this node may have missed messages of a {@link Topic}. Whatever the
 * application derived from earlier messages may be stale, so it should reload the current
 * state from the source of truth, such as a database.
 *
 * @param topic the name of the topic
 * @param cause why messages may be missing
 * @param sender the member whose messages may be missing, or null if it can be any member
 */
public record MessagesMissed(String topic, Cause cause, @Nullable Member sender) {

	/** Why messages may be missing. */
	public enum Cause {

		/**
		 * A message is no longer in the history of its publisher, could not be fetched
		 * for several seconds, or could not be decoded.
		 */
		LOST,

		/**
		 * A member failed, restarted, or left without this node having confirmed its last
		 * messages. In a cluster of more than 65 members, that applies to every leave.
		 */
		GONE,

		/**
		 * A network partition has healed, and either a member did not return from it or
		 * this node did not know the other side. Also reported after this node has
		 * stalled for 20 seconds or more.
		 */
		PARTITION,

		/** This node has just joined, and did not receive earlier messages. */
		JOINED

	}

}
