package io.gossip;

import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * A node of a cluster. Any thread may call its methods.
 *
 * <p>
 * A node can be started and stopped any number of times. {@link #close()} is final.
 */
public interface GossipCluster extends AutoCloseable {

	/**
	 * Binds the sockets and begins to join the cluster. This method does not wait until a
	 * seed answers. If the node already runs, this method does nothing.
	 * @throws GossipException.PortInUse if the port is in use
	 * @throws GossipException if the node is closed, or an address cannot be used
	 */
	void start();

	/**
	 * Returns a stage that completes when a seed has answered, or at once if there are no
	 * seeds. It completes exceptionally with {@link GossipException.NameConflict} if
	 * another live process has the name of this node, with
	 * {@link GossipException.NotTrusted} if the keys or certificates of this node and its
	 * seeds do not match, or with a {@link GossipException} if the node stops first.
	 * After {@code NotTrusted}, the node still keeps trying to join.
	 */
	CompletionStage<Void> joined();

	/**
	 * Returns this node as the other members see it.
	 * @throws GossipException if the node was never started
	 */
	Member localMember();

	/**
	 * Returns the members as this node knows them. Once this node is started, it is
	 * always a member of its own view.
	 */
	ClusterView view();

	/**
	 * Returns whether this node owns a key, and may now do what only the owner does. The
	 * owner is one of the members with the same {@link ServiceMetadata#SERVICE} as this
	 * node. If another member owned the key before, the result is false for five more
	 * seconds, so that the previous owner can notice and stop.
	 *
	 * <p>
	 * <b>In a network partition, a member on each side may own the key.</b> Where two
	 * owners would do harm, use a lock as well.
	 * @param key the key, such as the name of a job
	 * @return false if this node is not a member
	 * @see ClusterView#ownerOf(String)
	 */
	boolean owns(String key);

	/** Returns the state of this node, for health checks and diagnostics. */
	NodeStatus status();

	/**
	 * Returns the metadata that this node publishes. After a change,
	 * {@link #localMember()} shows the new metadata a moment later.
	 */
	SortedMap<String, String> metadata();

	/**
	 * Changes the metadata of this node atomically, for example
	 * {@code updateMetadata((metadata) -> metadata.remove("role"))}. All other entries
	 * stay, such as the HTTP port by which other instances find this one.
	 *
	 * <p>
	 * Every member stores the metadata of all members. So use metadata for small facts
	 * that seldom change, such as a version or a role. For readings that change every
	 * second, use {@link #gauges()}. If the node is stopped, it publishes the change at
	 * its next start.
	 * @param change receives the current metadata and changes it
	 * @throws GossipException.InvalidSetting if the metadata becomes too large
	 */
	void updateMetadata(Consumer<Map<String, String>> change);

	/**
	 * Sets one metadata entry of this node and keeps all others.
	 * @param key the key
	 * @param value the value
	 * @throws GossipException.InvalidSetting if the metadata becomes too large
	 */
	default void putMetadata(String key, String value) {
		updateMetadata((metadata) -> metadata.put(key, value));
	}

	/**
	 * Tells the other members that this process is about to pause, for a heap dump or a
	 * VM migration. The other members do not declare this node failed before the pause is
	 * over. They wait no longer than their setting
	 * {@code failure-detection.max-announced-pause} allows. If the node does not run,
	 * this method does nothing.
	 * @param pause the longest time that the pause may take
	 * @return completes when this node has told some members, so that the pause may begin
	 * @throws IllegalArgumentException if the pause is not longer than zero
	 */
	CompletionStage<Void> announcePause(Duration pause);

	/**
	 * Makes this node probe a member at once. Call this method if the member did not
	 * answer a request of the application. If the member has crashed, all nodes learn of
	 * it sooner. The node probes a member for this reason at most twice a second, and
	 * ignores further calls.
	 * @param member the member that did not answer
	 */
	void probe(Member member);

	/**
	 * Adds a listener for membership events. The listener remains subscribed if the node
	 * is stopped and started again.
	 * @param listener the listener
	 * @return a subscription, with which the listener can be removed
	 */
	Subscription subscribe(MembershipListener listener);

	/**
	 * Sends a message to all other members. Each member receives it at most once.
	 * Delivery is very likely, but not guaranteed. Members that are partitioned or join
	 * later do not receive it. The broadcasts of one node may arrive in another order
	 * than the node sent them.
	 * @param topic what the message is about, 1 to 64 bytes of UTF-8
	 * @param payload the content; topic and payload together have at most 448 bytes
	 * @return completes when this node has queued the broadcast for sending;
	 * exceptionally with {@link GossipException.LimitReached} if this node broadcasts too
	 * much, or with a {@link GossipException} if this node is not a member
	 * @throws GossipException if the message is too large or the node does not run
	 */
	CompletionStage<Void> broadcast(String topic, byte[] payload);

	/**
	 * Sends a message to one member, over a stream. Messages to one member arrive in
	 * order as long as the stream stays open.
	 * @param target the identity of the member
	 * @param topic what the message is about, 1 to 64 bytes of UTF-8
	 * @param payload the content; topic and payload together must fit
	 * {@code transport.max-frame-size} less 64 bytes
	 * @return completes when the message is written to the stream, which does not prove
	 * that the member received it; exceptionally with
	 * {@link GossipException.LimitReached} if too much waits for that member, or with a
	 * {@link GossipException} if the member is unknown or unreachable
	 * @throws GossipException if the message is too large or the node does not run
	 */
	CompletionStage<Void> send(NodeId target, String topic, byte[] payload);

	/**
	 * Sends a message to one member, like {@link #send(NodeId, String, byte[])}.
	 * @param target the member
	 * @param topic what the message is about
	 * @param payload the content
	 * @return completes when the message is written to the stream
	 * @throws GossipException if the message is too large or the node does not run
	 */
	default CompletionStage<Void> send(Member target, String topic, byte[] payload) {
		return send(target.id(), topic, payload);
	}

	/**
	 * Adds a listener for broadcasts and direct messages. The listener remains subscribed
	 * if the node is stopped and started again.
	 * @param listener the listener
	 * @return a subscription, with which the listener can be removed
	 */
	Subscription subscribeToMessages(MessageListener listener);

	/** Returns the values that all members of the cluster share. */
	ClusterValues values();

	/** Returns the numbers that the members share. */
	Gauges gauges();

	/**
	 * Tells the other members that this node shuts down. The node still answers until it
	 * is stopped.
	 * @return completes when other members have confirmed that they know, or after
	 * {@code leave.timeout}
	 */
	CompletionStage<Void> leave();

	/**
	 * Closes the sockets without telling the other members. If {@link #leave()} was not
	 * called before, the others treat this node like a crashed one. If the node is
	 * already stopped, this method does nothing.
	 */
	void stop();

	/**
	 * Returns a stage that completes when the node is stopped, exceptionally if an
	 * internal error stopped it.
	 */
	CompletionStage<Void> terminated();

	/** Stops the node. It cannot be started again. */
	@Override
	void close();

	/** A listener's subscription. */
	@FunctionalInterface
	interface Subscription {

		/**
		 * Removes the listener. If the listener is being called at this moment, that call
		 * may still finish.
		 */
		void cancel();

	}

}
