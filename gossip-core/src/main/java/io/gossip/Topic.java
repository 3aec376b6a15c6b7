package io.gossip;

import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * A named channel for messages to all other members, or to one of them.
 *
 * <pre>
 * Topic&lt;String&gt; prices = cluster.topic("prices", Codec.string());
 * prices.subscribe((message) -&gt; reload(message.payload()));
 * prices.onMissed((missed) -&gt; reloadAll());
 * prices.publish("tea");
 * </pre>
 *
 * <p>
 * Delivery is at most once. A lost message is not sent again; instead, the subscribers of
 * a published message get a {@link MessagesMissed} and should read the current state from
 * its source. A subscriber notices a loss by a gap in the sender's numbering, so there is
 * one exception: of a member that was there before the subscriber joined or got the
 * topic, it notices losses only after the first message that arrives.
 *
 * <p>
 * Message listeners and missed listeners of one topic share one queue, so they never run
 * concurrently.
 *
 * @param <T> the type of the payloads
 * @see GossipCluster#topic(String, Codec)
 */
public interface Topic<T> {

	/** Returns the name of the topic. */
	String name();

	/**
	 * Sends a message to all other members, by gossip. <b>This node's own subscribers do
	 * not receive it.</b> Messages may arrive in another order than they were published.
	 * The method returns once the node has queued the message.
	 *
	 * <p>
	 * If the node rejects the message because it has not joined or has reached a limit,
	 * its number is skipped, so that subscribers who have received this node's earlier
	 * messages report it as missed.
	 * @param payload at most 439 bytes when encoded, less the length of the topic's name
	 * @throws IllegalArgumentException if the payload is too large
	 * @throws IllegalStateException if the node has not joined, or has left
	 * @throws GossipException.LimitReached if the node publishes too fast (by default 20
	 * messages per second over all topics)
	 */
	void publish(T payload);

	/**
	 * Like {@link #publish}, but without blocking.
	 * @throws IllegalArgumentException if the payload is too large
	 */
	CompletionStage<Void> publishAsync(T payload);

	/**
	 * Sends a message to one other member, over TCP. Messages to one member arrive in
	 * order as long as the connection lasts. The method returns once the message has been
	 * written to the connection, which does not prove that the member has received it. A
	 * direct message that is lost on the way is not reported as missed.
	 * @param payload at most {@code advanced.transport.max-frame-size} (64 KB by default)
	 * when encoded, less 64 bytes and the length of the topic's name
	 * @throws IllegalArgumentException if the payload is too large, or the receiver is
	 * this node
	 * @throws IllegalStateException if the node has not joined, or has left
	 * @throws GossipException if the receiver is no longer a member or cannot be reached;
	 * a {@link GossipException.LimitReached} if too much data already waits for it
	 */
	void send(Member receiver, T payload);

	/**
	 * Like {@link #send}, but without blocking.
	 * @throws IllegalArgumentException if the payload is too large, or the receiver is
	 * this node
	 */
	CompletionStage<Void> sendAsync(Member receiver, T payload);

	/** Adds a listener for the published and direct messages of other members. */
	Subscription subscribe(Consumer<? super TopicMessage<T>> listener);

	/**
	 * Adds a listener that is called when this node may have missed messages. It is also
	 * called without any loss, for example when this node joins or another member fails.
	 */
	Subscription onMissed(Consumer<? super MessagesMissed> listener);

}
