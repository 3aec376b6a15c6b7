package io.gossip.internal.topics;

import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.gossip.NodePhase;
import io.gossip.NodeStatus;
import io.gossip.GossipCluster;
import io.gossip.GossipCluster.Subscription;
import io.gossip.GossipException;
import io.gossip.GossipMessage;
import io.gossip.MembershipEvent;
import io.gossip.MessagesMissed;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a client, such as a {@link Topic}, with a node. Passes the messages and events
 * of the node to the client. Calls {@link Client#onTimer} four times per second, on a
 * thread of its own.
 */
public final class TopicRunner implements AutoCloseable {

	private static final Logger LOGGER = LoggerFactory.getLogger(TopicRunner.class);

	private static final long INTERVAL_MILLIS = 250;

	private final GossipCluster cluster;

	private final String name;

	private final Client client;

	private final List<Subscription> subscriptions;

	private final ScheduledThreadPoolExecutor thread;

	private boolean isJoined;

	/** Receives what a node hears, together with the time. */
	public interface Client {

		/** Handles a broadcast or direct message of another member. */
		void onMessage(long nowNanos, GossipMessage message);

		/** Handles a change of the membership. */
		void onEvent(long nowNanos, MembershipEvent event);

		/** Called when this node has joined the cluster. */
		void joined(long nowNanos);

		/**
		 * Called four times per second.
		 * @return new reports of messages that this node may have missed
		 */
		List<MessagesMissed> onTimer(long nowNanos);

	}

	/** Receives the reports about missed messages. */
	@FunctionalInterface
	public interface MissedListener {

		/** Handles missed messages. */
		void onMissed(MessagesMissed missed);

	}

	/**
	 * Starts the thread.
	 * @param cluster the node
	 * @param name the name of the topic
	 * @param client the client
	 * @param listener receives the reports about missed messages, on the thread of this
	 * object
	 */
	public TopicRunner(GossipCluster cluster, String name, Client client, MissedListener listener) {
		this.cluster = cluster;
		this.name = name;
		this.client = client;
		this.subscriptions = List.of(
				cluster.subscribeToMessages((message) -> client.onMessage(System.nanoTime(), message)),
				cluster.subscribe((event) -> client.onEvent(System.nanoTime(), event)));
		this.thread = new ScheduledThreadPoolExecutor(1, (task) -> {
			Thread created = new Thread(task, "gossip-topic-" + name);
			created.setDaemon(true);
			return created;
		});
		Future<?> unused = this.thread.scheduleWithFixedDelay(() -> look(listener), 0, INTERVAL_MILLIS,
				TimeUnit.MILLISECONDS);
	}

	private void look(MissedListener listener) {
		try {
			NodeStatus status = this.cluster.status();
			// A mocked cluster in a test has no status.
			boolean isMember = status != null && status.phase() == NodePhase.JOINED;
			if (isMember && !this.isJoined) {
				this.client.joined(System.nanoTime());
			}
			this.isJoined = isMember;
			this.client.onTimer(System.nanoTime()).forEach(listener::onMissed);
		}
		catch (RuntimeException ex) {
			LOGGER.error("An exception at topic '{}'; the topic continues", this.name, ex);
		}
	}

	/**
	 * Broadcasts a message.
	 * @param refused runs if the message cannot be sent. It must not block, because it
	 * may run on the event loop of the node.
	 */
	public static void broadcast(GossipCluster cluster, String topic, byte[] payload, Runnable refused) {
		try {
			var unused = cluster.broadcast(topic, payload).whenComplete((done, error) -> {
				if (error != null) {
					refused.run();
				}
			});
		}
		catch (GossipException ex) {
			LOGGER.debug("Cannot broadcast on topic '{}'", topic, ex);
			refused.run();
		}
	}

	/** Unsubscribes the client from the node and stops the thread. */
	@Override
	public void close() {
		this.subscriptions.forEach(Subscription::cancel);
		this.thread.shutdown();
	}

}
