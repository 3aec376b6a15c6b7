package io.gossip.internal.protocol.broadcast;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.CRC32C;

import io.gossip.internal.protocol.membership.ViewHash;
import io.gossip.internal.protocol.wire.WireReader;

/**
 * Remembers which broadcasts this node has received lately, so that it delivers each only
 * once. A broadcast is identified by its origin, its number and its content. A forged one
 * therefore hides no other, whatever number it claims.
 */
final class SeenBroadcasts {

	private final int capacity;

	private final long retentionNanos;

	private final Set<Long> keys = new TreeSet<>();

	/** The oldest first. */
	private final Deque<Heard> order = new ArrayDeque<>();

	/**
	 * Creates an empty set.
	 * @param capacity the number of broadcasts beyond which the oldest is forgotten early
	 * @param retentionNanos how long a broadcast is remembered
	 */
	SeenBroadcasts(int capacity, long retentionNanos) {
		this.capacity = capacity;
		this.retentionNanos = retentionNanos;
	}

	/** Returns the hash that identifies a broadcast. The body is not consumed. */
	static long keyOf(long origin, int startId, int number, WireReader body) {
		CRC32C content = new CRC32C();
		content.update(body.buffer(), body.position(), body.remaining());
		return ViewHash.mix(ViewHash.mix(origin + ViewHash.mix((long) startId << 32 | number)) + content.getValue());
	}

	boolean contains(long key) {
		return this.keys.contains(key);
	}

	void add(long nowNanos, long key) {
		while (!this.order.isEmpty() && (nowNanos - this.order.element().nanos >= this.retentionNanos
				|| this.order.size() >= this.capacity)) {
			this.keys.remove(this.order.remove().key);
		}
		this.keys.add(key);
		this.order.add(new Heard(key, nowNanos));
	}

	private record Heard(long key, long nanos) {
	}

}
