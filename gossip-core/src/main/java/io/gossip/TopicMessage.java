package io.gossip;

import java.util.Objects;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;

/**
 * A message received on a {@link Topic}.
 *
 * @param <T> the type of the payload
 */
public final class TopicMessage<T> {

	private final String topic;

	private final Member sender;

	private final T payload;

	private final boolean isDirect;

	/** Creates a message, for example to test a listener. */
	public TopicMessage(String topic, Member sender, T payload, boolean isDirect) {
		this.topic = topic;
		this.sender = sender;
		this.payload = payload;
		this.isDirect = isDirect;
	}

	/** Returns the name of the topic. */
	@JsonProperty
	public String topic() {
		return this.topic;
	}

	/** Returns the member that sent the message. */
	@JsonProperty
	public Member sender() {
		return this.sender;
	}

	/** Returns the decoded payload. */
	@JsonProperty
	public T payload() {
		return this.payload;
	}

	/** Returns whether it was sent to this node alone, rather than published. */
	@JsonProperty("isDirect")
	public boolean isDirect() {
		return this.isDirect;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof TopicMessage<?> that && this.topic.equals(that.topic) && this.sender.equals(that.sender)
				&& this.payload.equals(that.payload) && this.isDirect == that.isDirect;
	}

	@Override
	public int hashCode() {
		return Objects.hash(this.topic, this.sender, this.payload, this.isDirect);
	}

	@Override
	public String toString() {
		return "TopicMessage[topic=" + this.topic + ", sender=" + this.sender + ", payload=" + this.payload
				+ ", isDirect=" + this.isDirect + "]";
	}

}
