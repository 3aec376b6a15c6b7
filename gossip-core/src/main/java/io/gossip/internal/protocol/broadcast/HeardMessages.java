package io.gossip.internal.protocol.broadcast;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.CRC32C;

import io.gossip.internal.protocol.membership.ViewHash;
import io.gossip.internal.protocol.wire.WireReader;

/**
 * Remembers which broadcasts this node has received lately, so that it delivers each only
 * once. A broadcast is identified by its origin, its number and its content. A forged one
 * therefore hides no other, whatever number it claims.
 */
final class HeardMessages {

	private final int capacity;

	private final long retentionNanos;

	/** When each broadcast was received, the oldest first. */
	private final Map<Long, Long> heardNanos = new LinkedHashMap<>();

	/**
	 * Creates an empty set.
	 * @param capacity the number of broadcasts beyond which the oldest is forgotten early
	 * @param retentionNanos how long a broadcast is remembered
	 */
	HeardMessages(int capacity, long retentionNanos) {
		this.capacity = capacity;
		this.retentionNanos = retentionNanos;
	}

	/** Returns the hash that identifies a broadcast. The body is not consumed. */
	static long keyOf(long origin, int instance, int number, WireReader body) {
		CRC32C content = new CRC32C();
		content.update(body.buffer(), body.position(), body.remaining());
		return ViewHash.mix(ViewHash.mix(origin + ViewHash.mix((long) instance << 32 | number)) + content.getValue());
	}

	boolean contains(long key) {
		return this.heardNanos.containsKey(key);
	}

	void add(long nowNanos, long key) {
		Iterator<Long> oldest = this.heardNanos.values().iterator();
		while (oldest.hasNext()
				&& (nowNanos - oldest.next() >= this.retentionNanos || this.heardNanos.size() >= this.capacity)) {
			oldest.remove();
		}
		this.heardNanos.put(key, nowNanos);
	}

}
