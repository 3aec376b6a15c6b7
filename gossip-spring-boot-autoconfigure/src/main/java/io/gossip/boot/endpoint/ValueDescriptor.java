package io.gossip.boot.endpoint;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;

import io.gossip.ClusterValues;

/**
 * The origin of a cluster value. Only the {@code gossipvalues} endpoint shows the value.
 *
 * @param key the key
 * @param writer the name of the member that set it
 * @param time when it was set
 */
record ValueDescriptor(String key, String writer, Instant time) {

	private static final int LISTED_MAX = 20;

	static List<ValueDescriptor> latestOf(ClusterValues values) {
		return values.entries()
			.entrySet()
			.stream()
			.map((entry) -> new ValueDescriptor(entry.getKey(), entry.getValue().writer(), entry.getValue().time()))
			.sorted(Comparator.comparing(ValueDescriptor::time).reversed())
			.limit(LISTED_MAX)
			.toList();
	}

}
