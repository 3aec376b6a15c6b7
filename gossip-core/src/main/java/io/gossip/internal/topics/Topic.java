package io.gossip.internal.topics;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

import io.gossip.GossipCluster;
import io.gossip.GossipCluster.Subscription;
import io.gossip.GossipException;
import io.gossip.GossipMessage;
import io.gossip.MembershipEvent;
import io.gossip.MessageListener;
import io.gossip.MessagesMissed;
import org.jspecify.annotations.Nullable;

/**
 * Broadcasts on one topic, whose receivers notice when they have missed some. A missed
 * message is not sent again. The receiver gets a {@link MessagesMissed} instead, and
 * should then read the current data from their source, such as a database.
 *
 * <p>
 * All members must use this class for the topic. Each topic has one thread.
 */
public final class Topic implements AutoCloseable {

	/** The maximum size of a payload together with the name of the topic, in bytes. */
	public static final int BYTES_MAX = 420;

	private static final int NAME_BYTES_MAX = 50;

	private final GossipCluster cluster;

	private final String name;

	private final NumberedTopic numbered;

	private final List<MessageListener> listeners = new CopyOnWriteArrayList<>();

	private final List<Consumer<MessagesMissed>> missedListeners = new CopyOnWriteArrayList<>();

	private @Nullable TopicRunner runner;

	/**
	 * Creates a topic.
	 * @param cluster the node that sends and receives the messages
	 * @param name the name, 1 to 50 bytes of UTF-8
	 */
	public Topic(GossipCluster cluster, String name) {
		int bytes = name.getBytes(StandardCharsets.UTF_8).length;
		if (bytes == 0 || bytes > NAME_BYTES_MAX) {
			throw new GossipException("The topic '" + name + "' has " + bytes + " bytes of UTF-8: it must have 1 to "
					+ NAME_BYTES_MAX + "; choose another name");
		}
		this.cluster = cluster;
		this.name = name;
		// Nothing to do if a message cannot be sent: the receivers notice that its number
		// is missing.
		this.numbered = new NumberedTopic(name, ThreadLocalRandom.current().nextInt(),
				(topic, payload) -> TopicRunner.broadcast(cluster, topic, payload, () -> {
				}));
	}

	/** Returns the name of the topic. */
	public String name() {
		return this.name;
	}

	/**
	 * Starts to receive messages. Call this even if the application only sends. Otherwise
	 * the receivers may not notice that its last message was lost.
	 */
	public synchronized void start() {
		if (this.runner == null) {
			this.runner = new TopicRunner(this.cluster, this.name, new Receiver(),
					(missed) -> this.missedListeners.forEach((listener) -> listener.accept(missed)));
		}
	}

	/**
	 * Sends a message to all other members. If this node broadcasts too much or is no
	 * member, the receivers get a {@link MessagesMissed} later.
	 * @param payload the content; together with the name at most {@link #BYTES_MAX} bytes
	 * @throws GossipException if the message is too large
	 */
	public void broadcast(byte[] payload) {
		int bytes = payload.length + this.name.getBytes(StandardCharsets.UTF_8).length;
		if (bytes > BYTES_MAX) {
			throw new GossipException("The message of topic '" + this.name + "' has " + bytes
					+ " bytes with the topic: it must not exceed " + BYTES_MAX
					+ "; broadcast a reference to the content instead");
		}
		this.numbered.broadcast(System.nanoTime(), payload);
	}

	/**
	 * Adds a listener for the messages of this topic.
	 * @return a subscription, with which the listener can be removed
	 */
	public Subscription subscribe(MessageListener listener) {
		this.listeners.add(listener);
		return () -> this.listeners.remove(listener);
	}

	/**
	 * Adds a listener that is called when this node may have missed messages.
	 * @return a subscription, with which the listener can be removed
	 */
	public Subscription subscribeToMissed(Consumer<MessagesMissed> listener) {
		this.missedListeners.add(listener);
		return () -> this.missedListeners.remove(listener);
	}

	/** Stops receiving messages. */
	@Override
	public synchronized void close() {
		if (this.runner != null) {
			this.runner.close();
			this.runner = null;
		}
	}

	/** Passes the messages of this topic on, without their numbers. */
	private final class Receiver implements TopicRunner.Client {

		@Override
		public void onMessage(long nowNanos, GossipMessage message) {
			byte[] payload = Topic.this.numbered.receive(nowNanos, message);
			if (payload != null) {
				GossipMessage plain = new GossipMessage(message.origin(), Topic.this.name, payload, message.kind());
				Topic.this.listeners.forEach((listener) -> listener.onMessage(plain));
			}
		}

		@Override
		public void onEvent(long nowNanos, MembershipEvent event) {
			Topic.this.numbered.onEvent(nowNanos, event);
		}

		@Override
		public void joined(long nowNanos) {
			Topic.this.numbered.joined(nowNanos);
		}

		@Override
		public List<MessagesMissed> onTimer(long nowNanos) {
			return Topic.this.numbered.onTimer(nowNanos);
		}

	}

}
