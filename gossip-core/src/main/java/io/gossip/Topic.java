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
	 * it</b>, unlike with {@link #publishToAll}. A message whose call has returned is
	 * published, also if the node then leaves, unless it crashes or is halted.
	 *
	 * <p>
	 * The method waits for no other member, unless the call is part of a <em>burst</em>:
	 * its thread is 128 KB ahead of 2 MB a second, or all other threads of the topic
	 * together are 4 MB ahead of 8 MB a second, where each message counts 100 bytes
	 * extra. Such calls wait in turn for a subscriber that is more than about 2 MB
	 * behind. One that falls a second short of a minimum rate, which is 16 KB a second
	 * and up to 64 KB if many calls wait, is left behind and may lose messages.
	 * {@link #publishAsync} never blocks.
	 *
	 * <p>
	 * With up to 64 other members, each of them gets the message over TCP. In a larger
	 * cluster, messages of up to 427 bytes including the topic's name are gossiped, by
	 * default 20 per second, and the subscribers fetch all others from this node.
	 * @param payload at most {@code advanced.transport.max-frame-size} (64 KB by default)
	 * when encoded, less 64 bytes and the length of the topic's name
	 * @throws IllegalArgumentException if the payload is too large
	 * @throws IllegalStateException if the node has not joined, or has left
	 * @throws GossipException if the thread is interrupted, with a message that says
	 * whether the call may still take effect
	 */
	void publish(T payload);

	/**
	 * Like {@link #publish}, but this node's own subscribers receive the message too.
	 * They get a decoded copy with this node as its sender, in the background and in the
	 * same order as the other members. A call that is refused delivers nothing.
	 *
	 * <p>
	 * A burst waits for these subscribers as for another member. Messages for which this
	 * node has no room cannot be fetched again, so its subscribers get a
	 * {@link MessagesMissed} instead.
	 * @throws IllegalArgumentException if the payload is too large
	 * @throws IllegalStateException if the node has not joined, or has left
	 */
	void publishToAll(T payload);

	/**
	 * Like {@link #publish}, but without blocking, and without regard for slow
	 * subscribers. In a burst whose messages pile up, the stage completes up to 100 ms
	 * late, so that a caller which waits for it does not outrun those that are fast. Up
	 * to 4 MB of a topic may wait for this node, where each message counts 400 bytes
	 * extra. Beyond that, the message is not sent and the stage fails with a
	 * {@link GossipException.LimitReached}, so a bulk publisher must wait for earlier
	 * stages.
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
