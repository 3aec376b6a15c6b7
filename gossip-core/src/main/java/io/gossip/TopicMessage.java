package io.gossip;

/**
 * A message received from another member on a {@link Topic}.
 *
 * @param <T> the type of the payload
 * @param topic the name of the topic
 * @param sender the member that sent the message
 * @param payload the decoded payload
 * @param isDirect whether it was sent to this node alone, rather than published
 */
public record TopicMessage<T>(String topic, Member sender, T payload, boolean isDirect) {

}
