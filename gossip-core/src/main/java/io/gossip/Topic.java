package io.gossip;

import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * A named channel for messages to all members, or to one of them.
 *
 * <pre>
 * Topic&lt;String&gt; prices = cluster.topic("prices", Codec.string());
 * prices.subscribe((message) -&gt; reload(message.payload()));
 * prices.onMissed((missed) -&gt; reloadAll());
 * prices.publishToAll("tea");
 * </pre>
 *
 * <p>
 * The messages that one member publishes arrive in order and at most once. A subscriber
 * that misses some, or whose listeners fall behind, fetches them from the publisher's
 * history, which covers five minutes, 12 MB for each topic and 32 MB for all together. If
 * that is not possible, it gets a {@link MessagesMissed}, and should read the current
 * state from its source.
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
	 * Sends a message to all other members. <b>This node's own subscribers do not receive
	 * it</b>, unlike with {@link #publishToAll}. Once the call has returned, the message
	 * is published even if the node then leaves, unless the node crashes or is halted.
	 *
	 * <p>
	 * Normally, this method does not wait for other members. It applies back pressure
	 * only during a <em>burst</em>, which begins in either of these cases:
	 * <ul>
	 * <li>One thread keeps publishing more than 2 MB per second, until the excess adds up
	 * to 128 KB.
	 * <li>The remaining threads together keep publishing more than 8 MB per second on
	 * this topic, until the excess adds up to 4 MB.
	 * </ul>
	 *
	 * <p>
	 * For these rates, each message counts as its size plus 100 bytes. During a burst,
	 * the calls wait in turn for a subscriber that is more than about 2 MB behind. That
	 * subscriber must accept at least 16 KB per second, or up to 64 KB per second if many
	 * calls are waiting. Once it is one second behind that rate, the calls stop waiting
	 * for it, so it can lose messages. To publish without ever blocking, use
	 * {@link #publishAsync}.
	 *
	 * <p>
	 * In a cluster of up to 65 members, each member gets the message over TCP. In a
	 * larger cluster, this method never waits for another member. There, messages of up
	 * to 427 bytes including the topic's name are gossiped, by default 20 per second, and
	 * the subscribers fetch all other messages from this node.
	 * @param payload at most {@code advanced.transport.max-frame-size} (64 KB by default)
	 * when encoded, less 64 bytes and the length of the topic's name
	 * @throws IllegalArgumentException if the payload is too large
	 * @throws IllegalStateException if the node has not joined, or has left
	 * @throws GossipException if the thread is interrupted, with a message that says
	 * whether the call may still take effect
	 */
	void publish(T payload);

	/**
	 * Sends a message to all members, including this node. Otherwise it works like
	 * {@link #publish}. This node's own subscribers get a decoded copy with this node as
	 * its sender, in the background and in the same order as the other members. A call
	 * that is refused delivers nothing.
	 *
	 * <p>
	 * When you publish in bulk, the back pressure of {@link #publish} also makes the
	 * calls wait for this node's own subscribers if they are slow. If this node has no
	 * room to queue a message for them, it cannot fetch that message later, so they get a
	 * {@link MessagesMissed} instead.
	 * @throws IllegalArgumentException if the payload is too large
	 * @throws IllegalStateException if the node has not joined, or has left
	 */
	void publishToAll(T payload);

	/**
	 * Sends a message to all other members like {@link #publish}, but never blocks. The
	 * message is sent even if a subscriber is slow, so such a subscriber can lose
	 * messages.
	 *
	 * <p>
	 * If you publish in bulk and the messages pile up, the returned stage completes up to
	 * 100 ms late. This delay slows down a caller that waits for its stages, so that fast
	 * subscribers can keep up.
	 *
	 * <p>
	 * Up to 4 MB of messages per topic can wait for this node to process them, where each
	 * message counts as its size plus 400 bytes. Beyond that limit, the message is not
	 * sent, and the stage fails with a {@link GossipException.LimitReached}. To publish
	 * in bulk, wait for earlier stages to complete before you publish more.
	 * @throws IllegalArgumentException if the payload is too large
	 */
	CompletionStage<Void> publishAsync(T payload);

	/**
	 * Sends a message to one other member over TCP, and waits up to ten seconds until
	 * that member has queued it for its listeners. If they are slow, this method slows
	 * down as well. Messages to one member arrive in order, and a member without a
	 * listener discards them.
	 * @param payload limited in size as for {@link #publish}
	 * @throws IllegalArgumentException if the payload is too large, or the receiver is
	 * this node
	 * @throws IllegalStateException if the node has not joined, or has left
	 * @throws GossipException if the receiver is no longer a member, cannot be reached or
	 * has not accepted the message in time, in which case it may still arrive; a
	 * {@link GossipException.LimitReached} if too much data is already queued
	 */
	void send(Member receiver, T payload);

	/**
	 * Like {@link #send}, but without blocking, and within the same limit as
	 * {@link #publishAsync}.
	 * @throws IllegalArgumentException if the payload is too large, or the receiver is
	 * this node
	 */
	CompletionStage<Void> sendAsync(Member receiver, T payload);

	/**
	 * Adds a listener for published and direct messages. One that the codec cannot decode
	 * counts as lost.
	 */
	Subscription subscribe(Consumer<? super TopicMessage<T>> listener);

	/**
	 * Adds a listener that is called when this node may have missed messages. It is also
	 * called when a loss cannot be ruled out, such as after this node has joined or
	 * another member has failed.
	 */
	Subscription onMissed(Consumer<? super MessagesMissed> listener);

}
