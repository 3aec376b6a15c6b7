package io.gossip;

import java.util.function.Consumer;

/**
 * Assigns each key to one instance of this node's service, for singleton jobs and
 * sharding. A key is any string, such as the name of a job or the number of a partition.
 * The candidates are the members with the same {@link ServiceMetadata#SERVICE} as this
 * node, or without one if this node has none. A suspected member keeps its keys until it
 * has failed.
 *
 * <p>
 * <b>Ownership is not a lock.</b> During a network partition each side has an owner of
 * its own, and a paused owner may resume after another instance has taken over. Where two
 * owners would do harm, take a lock as well.
 *
 * <p>
 * An instance takes over a key only after a settling time of five to six seconds, so that
 * the previous owner can notice and stop. This also applies after it has joined a running
 * cluster. Meanwhile, the key has no active owner.
 *
 * @see ClusterView#ownerOf(String, String)
 */
public interface Ownership {

	/**
	 * Returns whether this node may now act as the owner of a key. This method does not
	 * block, and returns false unless the node is in the phase {@link NodePhase#JOINED}.
	 */
	boolean owns(String key);

	/**
	 * Watches a key. The first event tells who owns it, as soon as there is an owner.
	 * When this node leaves or stops, it is told that it no longer owns its keys. A slow
	 * listener may skip intermediate owners, but always learns the current one.
	 * @param listener receives the changes of this key
	 * @throws GossipException.LimitReached if there already are 1,000 watches
	 */
	Subscription watch(String key, Consumer<? super OwnerChanged> listener);

	/**
	 * Watches a key on behalf of the listeners that {@link #subscribe} has added. With
	 * Spring Boot, its changes become application events. Those end when the context
	 * begins to close, before the node gives up its keys, so the work must also stop with
	 * its bean. Watching the same key again returns the same subscription.
	 * @throws GossipException.LimitReached if there already are 1,000 watches
	 */
	Subscription watch(String key);

	/**
	 * Adds a listener for the changes of all keys that {@link #watch(String)} watches.
	 */
	Subscription subscribe(Consumer<? super OwnerChanged> listener);

}
