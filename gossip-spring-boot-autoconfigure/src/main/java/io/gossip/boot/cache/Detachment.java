package io.gossip.boot.cache;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

import io.gossip.NodePhase;
import io.gossip.node.GossipNode;

/**
 * Keeps the entries of one cache short-lived while the node is outside the cluster, where
 * it neither receives nor sends invalidations. Any thread may call the methods.
 *
 * <p>
 * The state follows from the node's phase, and from whether the cache has seen a join:
 * <ul>
 * <li><b>Starting:</b> the node is still on its way to its first join. The cache works as
 * usual.
 * <li><b>Joined:</b> the node is in the cluster. The cache works as usual.
 * <li><b>Detached:</b> the node has joined before and is not joined now, or its phase is
 * {@code CONFLICT}, {@code BROKEN} or {@code LEFT}. A read first clears the local cache,
 * at most once a second, so that it finds no entry much older than that. An invalidation
 * that cannot be sent raises a warning, which the next join withdraws.
 * </ul>
 *
 * <p>
 * The node never counts as detached while the application context is closing.
 */
final class Detachment {

	/**
	 * The time between two clears while the node is detached. It is not zero, because the
	 * readers of a popular key would then queue for its loads.
	 */
	private static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final GossipNode node;

	private final String cache;

	private final BooleanSupplier isClosing;

	private final AtomicLong emptiedNanos;

	private volatile boolean hasJoined;

	Detachment(GossipNode node, String cache, BooleanSupplier isClosing) {
		this.node = node;
		this.cache = cache;
		this.isClosing = isClosing;
		this.emptiedNanos = new AtomicLong(node.services().nanoTime() - MAX_AGE_NANOS);
	}

	boolean hasJoined() {
		return this.hasJoined;
	}

	/** Records a join, and withdraws the warning about unsent invalidations. */
	void onJoined() {
		this.hasJoined = true;
		this.node.services().warn("cache evictions " + this.cache, null);
	}

	private boolean isDetached() {
		NodePhase phase = this.node.phase();
		return phase != NodePhase.JOINED && (this.hasJoined || phase == NodePhase.CONFLICT || phase == NodePhase.BROKEN
				|| phase == NodePhase.LEFT) && !this.isClosing.getAsBoolean();
	}

	/**
	 * Returns whether the caller must clear the cache before it reads. While the node is
	 * detached, this is true for at most one caller each second.
	 */
	boolean claimEmptying() {
		if (!isDetached()) {
			return false;
		}
		long nowNanos = this.node.services().nanoTime();
		long lastNanos = this.emptiedNanos.get();
		return nowNanos - lastNanos >= MAX_AGE_NANOS && this.emptiedNanos.compareAndSet(lastNanos, nowNanos);
	}

	/** Warns that an invalidation could not be sent, if the node is detached. */
	void onUnsent() {
		if (isDetached()) {
			this.node.services()
				.warn("cache evictions " + this.cache,
						"Evictions from the cache '" + this.cache
								+ "' do not reach the other instances, because this one is not in the cluster. Their"
								+ " entries stay"
								+ " stale until it rejoins. Make it rejoin, or send it no more requests and clear that"
								+ " cache on another instance.");
		}
	}

}
