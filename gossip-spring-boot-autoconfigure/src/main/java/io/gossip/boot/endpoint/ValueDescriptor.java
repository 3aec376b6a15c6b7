package io.gossip.boot.endpoint;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;

import io.gossip.ClusterValues;

/**
 * A cluster value and its origin.
 *
 * @param key the key
 * @param value the value, shortened if it is long. The {@code gossipvalues} endpoint
 * shows all of it
 * @param writer the name of the member that set it
 * @param time when it was set
 */
record ValueDescriptor(String key, String value, String writer, Instant time) {

	private static final int MAX_LISTED = 20;

	private static final int MAX_CHARS = 200;

	static List<ValueDescriptor> latestOf(ClusterValues values) {
		return values.entries()
			.entrySet()
			.stream()
			.map((entry) -> new ValueDescriptor(entry.getKey(), shorten(entry.getValue().value()),
					entry.getValue().writer(), entry.getValue().time()))
			.sorted(Comparator.comparing(ValueDescriptor::time).reversed())
			.limit(MAX_LISTED)
			.toList();
	}

	static String shorten(String text) {
		return (text.codePointCount(0, text.length()) <= MAX_CHARS) ? text
				: text.substring(0, text.offsetByCodePoints(0, MAX_CHARS)) + "...";
	}

}
