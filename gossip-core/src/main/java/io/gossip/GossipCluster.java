package io.gossip;

import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * The main entry point for applications: the members and events of the cluster as this
 * node sees them, and the features built on them. See the {@linkplain io.gossip package
 * documentation} for the rules on exceptions and threading.
 *
 * <p>
 * The node's lifecycle is managed separately, by {@code io.gossip.node.GossipNode} or by
 * Spring Boot. Listeners, topics, gauges and watches can be registered before the node
 * starts.
 *
 * <p>
 * Spring Boot starts the node after the web server. If a bean calls
 * {@link #localMember()} or {@link #view()} before that, or reads or writes
 * {@link ClusterValues} synchronously, the call starts the node early, waits for its
 * first attempt to join, and throws if the start fails. The other methods start nothing.
 */
public interface GossipCluster {

	/**
	 * Returns this node as the other members see it. Once the node has an address, this
	 * method does not wait for the join, so a seed provider may call it. A seed provider
	 * that is a Spring bean must get the cluster from an {@code ObjectProvider}, to avoid
	 * a circular dependency.
	 *
	 * <p>
	 * If a bean uses the cluster during startup, the node starts before the web server.
	 * The metadata then does not yet contain the port of the web server or the labels
	 * from {@code MemberMetadataContributor} beans.
	 * @throws IllegalStateException if the node has never been started. The Spring bean
	 * starts the node instead of throwing this exception.
	 */
	Member localMember();

	/**
	 * Returns the current view, which includes this node. It is empty before the first
	 * start, unless this call starts the node, and a stopped node keeps its last view.
	 */
	ClusterView view();

	/**
	 * Adds a listener for all events from now on. Earlier events are not replayed, so
	 * subscribe before the node starts, or read {@link #view()} after subscribing. When a
	 * listener is called, the view already contains the change, and possibly later ones.
	 */
	Subscription subscribe(Consumer<? super ClusterEvent> listener);

	/**
	 * Adds a listener for one type of event, such as {@code MemberEvent.Failed.class}.
	 * @see #subscribe(Consumer)
	 */
	default <E extends ClusterEvent> Subscription subscribe(Class<E> type, Consumer<? super E> listener) {
		Objects.requireNonNull(type, "type");
		Objects.requireNonNull(listener, "listener");
		return subscribe((event) -> {
			if (type.isInstance(event)) {
				listener.accept(type.cast(event));
			}
		});
	}

	/**
	 * Changes the labels in the metadata of this node atomically, for example with
	 * {@code updateMetadata((metadata) -> metadata.remove("role"))}. When this method
	 * returns, {@link #localMember()} shows the change. A node that is not running
	 * publishes it at its next start.
	 *
	 * <p>
	 * Every member stores the metadata of all members, so use it for small facts that
	 * seldom change, such as a version or a role, and use {@link #gauges()} for
	 * measurements. No label has any effect on membership, discovery or ownership.
	 * @param change receives a copy of the application's current labels, without the
	 * {@linkplain ServiceMetadata library's entries}, and modifies it. It is called again
	 * if another thread has changed them meanwhile, so it should have no side effects.
	 * @throws IllegalArgumentException if the labels exceed their limit (4 KB by
	 * default), or if a key begins with the reserved prefix {@code gossip.}; nothing is
	 * changed in that case
	 * @throws IllegalStateException if it is called from within another change
	 */
	void updateMetadata(Consumer<Map<String, String>> change);

	/**
	 * Sets one label of this node and keeps all others.
	 * @see #updateMetadata(Consumer)
	 */
	default void putMetadata(String key, String value) {
		updateMetadata((metadata) -> metadata.put(key, value));
	}

	/**
	 * Asks the node to probe a member now, because it did not answer a request of the
	 * application. If it has crashed, the cluster learns of that sooner. This is only a
	 * hint and does not block. It is ignored while the node is not running, and is
	 * limited to two probes per second for each member.
	 */
	void probe(Member member);

	/**
	 * Returns a topic, through which members send each other messages. All members must
	 * use the same name and a compatible codec. Calling this method again with the same
	 * name returns another handle on the same topic.
	 * @param name 1 to 64 bytes of UTF-8, without control characters or a space at either
	 * end; names that begin with {@code gossip.} are reserved for the library
	 * @param codec converts the payloads to and from bytes
	 * @throws IllegalArgumentException if the name is not valid
	 * @throws GossipException.LimitReached if this node already has 256 other topics
	 */
	<T> Topic<T> topic(String name, Codec<T> codec);

	/** Returns the key-value map that is replicated to every member. */
	ClusterValues values();

	/** Returns the cluster-wide metrics that the members share. */
	Gauges gauges();

	/** Returns the scheduler of jobs that run once per service. */
	ClusterJobs jobs();

	/**
	 * Returns the assignment of keys to instances, for sharding and long-running work.
	 * The first call makes this instance a candidate for keys. If the node has already
	 * joined, that call blocks until the other instances have answered, but for no more
	 * than two seconds, so it is best made before the node starts.
	 */
	Ownership ownership();

}
