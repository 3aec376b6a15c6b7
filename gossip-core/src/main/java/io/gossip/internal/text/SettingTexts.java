package io.gossip.internal.text;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes the values of settings as people write them, without secret labels. */
public final class SettingTexts {

	/** The short words count only where they are not part of another, as in "author". */
	private static final Pattern SECRET = Pattern
		.compile("(?i:passw|passphrase|pwd|secret|token|credential|authorization)"
				+ "|((?i:keys?)|(?<![a-zA-Z])(?i:pass|auth)|Pass|Auth)(?![a-z])");

	private SettingTexts() {
	}

	/** Returns, for example, {@code 500ms}, {@code round-robin} or {@code a,b}. */
	public static String format(Object value) {
		if (value instanceof Enum<?> constant) {
			return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
		}
		if (value instanceof List<?> list) {
			return list.stream().map(String::valueOf).collect(Collectors.joining(","));
		}
		if (value instanceof Map<?, ?> labels) {
			return mask(labels).toString();
		}
		if (!(value instanceof Duration duration) || duration.abs().toDays() > 100_000) {
			return value.toString();
		}
		long nanos = duration.toNanos();
		if (nanos % 3_600_000_000_000L == 0 && nanos != 0) {
			return duration.toHours() + "h";
		}
		if (nanos % 1_000_000_000L == 0) {
			return duration.toSeconds() + "s";
		}
		return (nanos % 1_000_000L == 0) ? duration.toMillis() + "ms" : nanos + "ns";
	}

	/**
	 * Returns a sorted copy of some labels that masks those whose name suggests a secret.
	 */
	public static Map<String, String> mask(Map<?, ?> labels) {
		Map<String, String> masked = new TreeMap<>();
		labels.forEach((name, value) -> masked.put(name.toString(),
				SECRET.matcher(name.toString()).find() ? "******" : String.valueOf(value)));
		return masked;
	}

}
