package io.gossip.internal.feature.topics;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.gossip.internal.protocol.wire.WireLimits;
import org.jspecify.annotations.Nullable;

/**
 * What a leaving node gossips in a cluster that is too large to send every member a
 * {@link Control.Summary}. Nobody confirms it, or fetches because of it.
 *
 * @param entries one for each topic on which the node has published
 */
record LeaveNotice(List<Entry> entries) {

	static final String TOPIC = NodeTopics.RESERVED + "leave";

	/** A notice that no leave follows within this time is forgotten. */
	static final long LIFETIME_NANOS = TimeUnit.SECONDS.toNanos(30);

	private static final int ENTRY_BYTES = 16;

	byte[] encode(long nowNanos) {
		ByteBuffer out = ByteBuffer.allocate(ENTRY_BYTES * this.entries.size());
		for (Entry entry : this.entries) {
			long ageMillis = TimeUnit.NANOSECONDS.toMillis(nowNanos - entry.publishedNanos);
			out.putInt(entry.topicHash).putLong(entry.next).putInt((int) Math.min(ageMillis, Integer.MAX_VALUE));
		}
		return out.array();
	}

	/** Returns null if the notice is malformed, or larger than gossip can carry. */
	static @Nullable LeaveNotice decode(long nowNanos, byte[] bytes) {
		if (bytes.length > WireLimits.MAX_BROADCAST_BYTES) {
			return null;
		}
		ByteBuffer in = ByteBuffer.wrap(bytes);
		List<Entry> entries = new ArrayList<>();
		while (in.remaining() >= ENTRY_BYTES) {
			entries.add(new Entry(in.getInt(), in.getLong(), nowNanos - TimeUnit.MILLISECONDS.toNanos(in.getInt())));
		}
		return in.hasRemaining() ? null : new LeaveNotice(entries);
	}

	/** A collision of hashes or a delay of the notice can only make the answer false. */
	boolean rulesOutLoss(TopicReceiver topicReceiver, Source leaver) {
		return this.entries.stream()
			.filter((entry) -> entry.topicHash == topicReceiver.name().hashCode())
			.allMatch((entry) -> topicReceiver.hasAll(leaver, entry.next, entry.publishedNanos));
	}

	/** The number after the last message of a topic, and when that was published. */
	record Entry(int topicHash, long next, long publishedNanos) {
	}

}
