package io.gossip.simulator.cli.report;

import java.math.BigDecimal;
import java.time.Duration;

/**
 * Parses and formats durations such as {@code 500us}, {@code 200ms}, {@code 2s} and
 * {@code 24h}.
 */
public final class Durations {

	private static final String[] UNITS = { "ns", "us", "ms", "s", "m", "h", "d" };

	private static final long[] UNIT_NANOS = { 1, 1_000, 1_000_000, 1_000_000_000L, 60_000_000_000L, 3_600_000_000_000L,
			86_400_000_000_000L };

	private Durations() {
	}

	/**
	 * Parses a duration.
	 * @throws IllegalArgumentException if the text is not a duration
	 */
	public static Duration parse(String text) {
		int digits = 0;
		while (digits < text.length()
				&& (Character.digit(text.charAt(digits), 10) >= 0 || text.charAt(digits) == '.')) {
			digits++;
		}
		String unit = text.substring(digits).trim();
		for (int i = 0; i < UNITS.length; i++) {
			if (UNITS[i].equals(unit) && digits > 0) {
				try {
					return Duration
						.ofNanos(new BigDecimal(text.substring(0, digits)).multiply(BigDecimal.valueOf(UNIT_NANOS[i]))
							.longValueExact());
				}
				catch (ArithmeticException | NumberFormatException ex) {
					break;
				}
			}
		}
		throw new IllegalArgumentException("'" + text + "' is not a duration such as 500us, 200ms, 2s, 5m or 24h");
	}

	/** Formats a duration in the largest unit that needs no fraction. */
	public static String text(Duration duration) {
		long nanos = duration.toNanos();
		for (int i = UNITS.length - 1; i > 0; i--) {
			if (nanos != 0 && nanos % UNIT_NANOS[i] == 0) {
				return nanos / UNIT_NANOS[i] + UNITS[i];
			}
		}
		return (nanos == 0) ? "0s" : nanos + "ns";
	}

	/** Formats a duration for people, such as {@code 5 min} or {@code 40 ms}. */
	public static String words(Duration duration) {
		return text(duration).replaceFirst("(?=\\p{Alpha})", " ").replaceFirst("m$", "min");
	}

}
