package io.gossip.boot.cache;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

import io.gossip.NodePhase;
import io.gossip.node.GossipNode;

/**
 * Limits the harm while a node that is broken, rejected or has left neither gets nor
 * sends invalidations. Any thread may call the methods.
 */
final class Detachment {

	/** Without any caching, the readers of a popular key would queue for its loads. */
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

	void onJoined() {
		this.hasJoined = true;
		this.node.services().warn("cache evictions " + this.cache, null);
	}

	private boolean isDetached() {
		NodePhase phase = this.node.phase();
		return phase != NodePhase.JOINED && (this.hasJoined || phase == NodePhase.CONFLICT || phase == NodePhase.BROKEN
				|| phase == NodePhase.LEFT) && !this.isClosing.getAsBoolean();
	}

	/** Returns whether a reader has to empty the cache first. */
	boolean claimEmptying() {
		if (!isDetached()) {
			return false;
		}
		long nowNanos = this.node.services().nanoTime();
		long lastNanos = this.emptiedNanos.get();
		return nowNanos - lastNanos >= MAX_AGE_NANOS && this.emptiedNanos.compareAndSet(lastNanos, nowNanos);
	}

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
