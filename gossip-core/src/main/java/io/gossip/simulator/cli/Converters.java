package io.gossip.simulator.cli;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

import io.gossip.simulator.cli.report.Durations;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Converts the values of options. A value that is malformed and one that is out of range
 * get the same message, which states the whole rule.
 */
final class Converters {

	private Converters() {
	}

	static ITypeConverter<Integer> number(int min, int max) {
		return (text) -> convert(text, Integer::valueOf, (number) -> number >= min && number <= max,
				"a whole number from " + min + " to " + max);
	}

	static Long seed(String text) {
		return convert(text, Long::valueOf, (number) -> true, "a whole number");
	}

	static Double share(String text) {
		return convert(text, Double::valueOf, (share) -> share >= 0 && share < 1, "0 or more and less than 1");
	}

	static ITypeConverter<Duration> duration(long minNanos) {
		String rule = ((minNanos > 0) ? "more than zero" : "zero or more")
				+ " and at most 365d, such as 500us, 200ms, 2s, 5m or 24h";
		return (text) -> convert(text, Durations::parse,
				(duration) -> duration.toNanos() >= minNanos && duration.compareTo(Duration.ofDays(365)) <= 0, rule);
	}

	static ITypeConverter<String> either(String first, String second) {
		return (text) -> convert(text, Function.identity(), List.of(first, second)::contains, first + " or " + second);
	}

	static Map.Entry<String, String> assignment(String text) {
		int equals = convert(text, (whole) -> whole.indexOf('='), (index) -> index > 0, "name=value");
		return Map.entry(text.substring(0, equals).trim(), text.substring(equals + 1).trim());
	}

	private static <T> T convert(String text, Function<String, T> parser, Predicate<T> isValid, String rule) {
		try {
			T value = parser.apply(text);
			if (isValid.test(value)) {
				return value;
			}
		}
		catch (IllegalArgumentException ex) {
			// Reported below, like a value that is out of range.
		}
		throw new TypeConversionException("it must be " + rule);
	}

}
