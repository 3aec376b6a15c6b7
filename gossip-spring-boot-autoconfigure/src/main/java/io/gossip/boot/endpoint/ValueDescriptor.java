package io.gossip.boot.endpoint;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;

import io.gossip.ClusterValue;
import io.gossip.ClusterValues;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.SanitizableData;

/**
 * A cluster value and its origin.
 *
 * @param key the key
 * @param value the value, shortened if it is long, or masked unless the
 * {@code gossipvalues} endpoint is exposed
 * @param writer the name of the member that set it
 * @param user the name of the user who set it, if that is known and the value is shown
 * @param time when it was set
 */
record ValueDescriptor(String key, String value, String writer, @Nullable String user, Instant time) {

	private static final int MAX_LISTED = 20;

	private static final int MAX_CHARS = 200;

	static List<ValueDescriptor> latestOf(ClusterValues values, boolean isShown) {
		return values.entries()
			.entrySet()
			.stream()
			.map((entry) -> of(entry.getKey(), entry.getValue(), isShown))
			.sorted(Comparator.comparing(ValueDescriptor::time).reversed())
			.limit(MAX_LISTED)
			.toList();
	}

	private static ValueDescriptor of(String key, ClusterValue value, boolean isShown) {
		return new ValueDescriptor(key, isShown ? shorten(value.value()) : SanitizableData.SANITIZED_VALUE,
				value.writer(), isShown ? value.user() : null, value.time());
	}

	static String shorten(String text) {
		return (text.codePointCount(0, text.length()) <= MAX_CHARS) ? text
				: text.substring(0, text.offsetByCodePoints(0, MAX_CHARS)) + "...";
	}

}
