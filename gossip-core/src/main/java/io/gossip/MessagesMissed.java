package io.gossip;

import org.jspecify.annotations.Nullable;

/**
 * This node may have missed messages of a topic. What the application has learned from
 * earlier messages may be out of date. So it should read the data again from their
 * source, such as a database.
 *
 * @param topic the topic
 * @param cause how the messages were missed
 * @param origin the member whose messages were missed, null if it can be any member
 */
public record MessagesMissed(String topic, Cause cause, @Nullable Member origin) {

	/** How messages were missed. */
	public enum Cause {

		/** A message did not arrive. */
		LOST,

		/**
		 * A member has failed, left or was restarted. Perhaps it could not send its last
		 * messages before that.
		 */
		GONE,

		/**
		 * The network was partitioned, this node was paused, or a failed member is back.
		 */
		PARTITION,

		/** This node has just joined the cluster. */
		JOINED

	}

}
