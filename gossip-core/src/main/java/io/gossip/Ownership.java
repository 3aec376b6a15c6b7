package io.gossip;

import java.util.Optional;
import java.util.function.Consumer;

/**
 * Assigns each key to one instance of this node's service, for singleton jobs, leader
 * election and sharding. A key is any string, such as the name of a job or the number of
 * a partition. Keys are spread by rendezvous hashing (Thaler and Ravishankar, 1998), so
 * when an instance leaves, only its own keys move. The candidates are the
 * {@linkplain ClusterView#isAvailable available} members with the same
 * {@linkplain Member#service() service} as this node, or without one if this node has
 * none, unless they decline ownership. A suspected member keeps its keys until it has
 * failed.
 *
 * <p>
 * An instance that shuts down or stops being ready gives up its keys, waits for its
 * listeners and jobs, and confirms that it has stopped, so that its successors can start
 * at once. Whenever a key moves for any other reason, the new owner waits for the
 * settling time ({@code ownership.settling-time}, five seconds by default), during which
 * the key has no owner.
 *
 * <p>
 * <b>Ownership is not a lock.</b> Two instances can work on a key during a network
 * partition, after a stall, after a start that did not reach the running cluster, and if
 * a listener or job needs longer than the settling time to stop. A quorum ({@code
 * ownership.quorum}) protects against split brain when a partition divides the cluster in
 * two. Where two owners would do harm, take a lock as well.
 *
 * <p>
 * All methods are thread-safe.
 */
public interface Ownership {

	/**
	 * Returns whether this node may now act as the owner of a key, without blocking.
	 * After a stall of the process that was longer than the tolerated pause, it returns
	 * false until the settling time has passed again. A shutdown does not wait for work
	 * that is guarded only by this method, so prefer {@link #runIfOwner} for jobs.
	 */
	boolean owns(String key);

	/**
	 * Returns the owner of a key in this node's service, without blocking. It is this
	 * node exactly if {@link #owns} returns true. Another instance is named as soon as
	 * the key is assigned to it, although it may still be waiting for the previous owner.
	 * @return the owner, or empty if no instance can own the key, or while this node is
	 * not a member, lacks its quorum or waits for the previous owner to stop
	 */
	Optional<Member> ownerOf(String key);

	/**
	 * Returns the owner of a key in any service, without blocking, for example to route a
	 * request to it. Instances that have reported the loss of their quorum are not named.
	 * Because the owner may still be waiting for its predecessor, it must check
	 * {@link #owns} before it acts. For this node's own service, the result is that of
	 * {@link #ownerOf(String)}.
	 * @param service the name of the service, whose case is ignored
	 * @return the owner, or empty if no instance can own the key, or while this node is
	 * not a member
	 */
	Optional<Member> ownerOf(String key, String service);

	/**
	 * Runs a job on the calling thread if this node {@linkplain #owns owns} its key, and
	 * propagates its exceptions. When this node gives up its keys, the successor waits
	 * for the job to return, but no longer than the settling time. The job is never
	 * interrupted.
	 * @return whether the job was run
	 */
	boolean runIfOwner(String key, Runnable job);

	/**
	 * Watches a key. The first event reports the current owner, as soon as there is one.
	 * A listener that learns of the loss of a key should return only when the work has
	 * stopped, because that confirms the release. The listeners of all keys are called
	 * one at a time, those of lost keys first. A slow listener may skip intermediate
	 * owners, but always receives the current one.
	 * @param listener receives the changes of this key
	 * @throws GossipException.LimitReached if this node already has 1,000 watches
	 */
	Subscription watch(String key, Consumer<? super OwnerChanged> listener);

	/**
	 * Watches a key and reports its changes to the listeners added with
	 * {@link #subscribe}. With Spring Boot, its changes become application events,
	 * including the loss of the key at shutdown. Watching the same key again returns the
	 * same subscription.
	 * @throws GossipException.LimitReached if this node already has 1,000 watches
	 */
	Subscription watch(String key);

	/**
	 * Adds a listener for the changes of all keys that {@link #watch(String)} watches.
	 */
	Subscription subscribe(Consumer<? super OwnerChanged> listener);

}
