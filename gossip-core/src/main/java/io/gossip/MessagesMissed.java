package io.gossip;

import java.util.Objects;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;

/**
 * Signals that this node may have missed messages of a {@link Topic}. Whatever the
 * application derived from earlier messages may be stale, so it should reload the current
 * state from the source of truth, such as a database.
 */
public final class MessagesMissed {

	private final String topic;

	private final Cause cause;

	private final @Nullable Member sender;

	/** Creates an event, for example to test a listener. */
	public MessagesMissed(String topic, Cause cause, @Nullable Member sender) {
		this.topic = topic;
		this.cause = cause;
		this.sender = sender;
	}

	/** Returns the name of the topic. */
	@JsonProperty
	public String topic() {
		return this.topic;
	}

	/** Returns why messages may be missing. */
	@JsonProperty
	public Cause cause() {
		return this.cause;
	}

	/**
	 * Returns the member whose messages may be missing, or null if it can be any member.
	 */
	@JsonProperty
	public @Nullable Member sender() {
		return this.sender;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof MessagesMissed that && this.topic.equals(that.topic) && this.cause == that.cause
				&& Objects.equals(this.sender, that.sender);
	}

	@Override
	public int hashCode() {
		return Objects.hash(this.topic, this.cause, this.sender);
	}

	@Override
	public String toString() {
		return "MessagesMissed[topic=" + this.topic + ", cause=" + this.cause + ", sender=" + this.sender + "]";
	}

	/** Why messages may be missing. */
	public enum Cause {

		/**
		 * A message could not be delivered to the listeners. This has one of these
		 * reasons:
		 * <ul>
		 * <li>The publisher no longer has the message in its history.
		 * <li>This node has tried for several seconds to fetch the message, without
		 * success.
		 * <li>The codec could not decode the message.
		 * <li>This node published the message itself with {@link Topic#publishToAll}, and
		 * had no room to queue it for its own listeners.
		 * </ul>
		 */
		LOST,

		/**
		 * A member has failed, restarted or left, and this node cannot confirm that it
		 * has received that member's last messages.
		 *
		 * <p>
		 * In a cluster of more than 65 members, a member that leaves uses gossip to
		 * announce which messages were its last. If that announcement does not arrive,
		 * this cause is reported even if no message is missing.
		 */
		GONE,

		/**
		 * A member may have published messages while a network partition separated it
		 * from this node. This cause is reported in these cases:
		 * <ul>
		 * <li>A member has failed, but its process may still be running. The report comes
		 * about 30 seconds after the failure, and again after 1, 2, 4 minutes and so on,
		 * for a day.
		 * <li>A newer process takes the name or address of such a member. This is the
		 * last of the repeated reports about that member.
		 * <li>A zone is unreachable. The first report comes within seconds, and further
		 * ones after 30 seconds, 1, 2, 4 minutes and so on.
		 * <li>A member or a zone that was cut off returns.
		 * <li>This node has stalled for 20 seconds or more, for example in a GC pause.
		 * </ul>
		 */
		PARTITION,

		/** This node has just joined, and did not receive earlier messages. */
		JOINED

	}

}
