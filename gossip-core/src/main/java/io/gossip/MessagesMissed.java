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
		 * A message is no longer in the history of its publisher, could not be fetched
		 * for several seconds, or could not be decoded. The same holds for a message of
		 * this node itself that its listeners had no room for.
		 */
		LOST,

		/**
		 * A member failed, restarted, or left without this node having confirmed its last
		 * messages. In a cluster of more than 65 members, a leave is also reported if the
		 * member's gossiped notice of those messages does not arrive.
		 */
		GONE,

		/**
		 * A member may have published behind a network partition. While a failed member
		 * is not known to have ended, this is reported after 30 seconds and whenever its
		 * absence has doubled, for a day. An unreachable zone is reported within seconds,
		 * and then at the same intervals. It is also reported when a later process takes
		 * the name or address of a silent member, which ends the repetition, when members
		 * or zones return, and after this node has stalled for 20 seconds or more.
		 */
		PARTITION,

		/** This node has just joined, and did not receive earlier messages. */
		JOINED

	}

}
