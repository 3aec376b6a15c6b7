package io.gossip.simulator;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

import io.gossip.config.AntiEntropyMode;
import io.gossip.config.GossipConfig;
import io.gossip.config.NodeSettings;
import io.gossip.config.SecuritySettings;
import io.gossip.simulator.internal.report.Durations;

/**
 * Parses settings by their names in {@code application.yml}, with or without the prefix
 * {@code gossip.}. The identity, the address and the key of a node cannot be set, because
 * the simulation assigns them.
 */
final class SettingsParser {

	/**
	 * The settings of the sockets. Users cannot set them, because the simulation does.
	 */
	private static final List<String> ASSIGNED = List.of("transport.bind-address", "transport.port",
			"transport.port-range", "transport.advertise-address", "transport.advertise-port");

	private static final SortedMap<String, Setting> SETTINGS = new TreeMap<>();

	static {
		for (RecordComponent group : GossipConfig.class.getRecordComponents()) {
			if (group.getType() != NodeSettings.class && group.getType() != SecuritySettings.class) {
				for (RecordComponent value : group.getType().getRecordComponents()) {
					String name = dashed(group.getName()) + "." + dashed(value.getName());
					if (!ASSIGNED.contains(name)) {
						SETTINGS.put(name, new Setting(group, value));
					}
				}
			}
		}
	}

	private SettingsParser() {
	}

	/** Returns the names of all settings, sorted. */
	static Set<String> names() {
		return Collections.unmodifiableSet(SETTINGS.keySet());
	}

	/**
	 * Changes one setting.
	 * @param builder the configuration to change
	 * @param name the name, with or without the prefix {@code gossip.}
	 * @param value the value as text
	 * @throws IllegalArgumentException if there is no such setting or its value is
	 * invalid
	 */
	static void apply(GossipConfig.Builder builder, String name, String value) {
		String plain = plainName(name);
		Setting setting = SETTINGS.get(plain);
		if (setting == null) {
			throw new IllegalArgumentException("setting '" + plain
					+ "' is unknown or has no effect in the simulator; choose one of " + String.join(", ", names()));
		}
		try {
			setting.apply(builder, value);
		}
		catch (NumberFormatException ex) {
			throw new IllegalArgumentException("setting '" + plain + "' is '" + value + "', which is not a number", ex);
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalArgumentException("setting '" + plain + "': " + ex.getMessage(), ex);
		}
	}

	/** Returns the name without the prefix {@code gossip.}. */
	static String plainName(String name) {
		return (name.startsWith("gossip.")) ? name.substring("gossip.".length()) : name;
	}

	/** Converts a name such as {@code maxRumors} to {@code max-rumors}. */
	private static String dashed(String name) {
		return name.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
	}

	private static Object parse(RecordComponent value, String text) {
		Class<?> type = value.getType();
		if (type == Duration.class) {
			return duration(text);
		}
		if (type == double.class) {
			return Double.valueOf(text);
		}
		if (type == AntiEntropyMode.class) {
			return antiEntropyMode(text);
		}
		boolean isSize = value.getName().endsWith("Size") || value.getName().contains("Traffic");
		return isSize ? bytes(text) : Integer.valueOf(text);
	}

	private static AntiEntropyMode antiEntropyMode(String text) {
		String name = text.toUpperCase(Locale.ROOT).replace('-', '_');
		return Arrays.stream(AntiEntropyMode.values())
			.filter((mode) -> mode.name().equals(name))
			.findFirst()
			.orElseThrow(() -> new IllegalArgumentException("'" + text + "' must be push, pull or push-pull"));
	}

	/**
	 * Parses a duration as Spring does: {@code 2s}, {@code PT2S}, or a number of
	 * milliseconds.
	 */
	private static Duration duration(String text) {
		if (text.startsWith("P")) {
			try {
				return Duration.parse(text);
			}
			catch (DateTimeParseException ex) {
				throw new IllegalArgumentException("'" + text + "' is not a duration", ex);
			}
		}
		return Durations.parse(text.matches("[0-9]+") ? text + "ms" : text);
	}

	/**
	 * Parses a number of bytes as Spring does: {@code 1400}, {@code 1400B}, {@code 4KB}.
	 */
	private static int bytes(String text) {
		String upper = text.toUpperCase(Locale.ROOT);
		int factor = upper.endsWith("KB") ? 1 << 10 : upper.endsWith("MB") ? 1 << 20 : 1;
		String digits = upper.replaceFirst("[KM]?B$", "").trim();
		try {
			return Math.multiplyExact(Integer.parseInt(digits), factor);
		}
		catch (ArithmeticException ex) {
			throw new NumberFormatException(text);
		}
	}

	/**
	 * A setting, such as {@code limits.max-rumors}: the group {@code limits} and the
	 * value {@code maxRumors} in it.
	 */
	private record Setting(RecordComponent group, RecordComponent value) {

		void apply(GossipConfig.Builder builder, String text) {
			Object parsed = parse(this.value, text);
			UnaryOperator<Object> change = (old) -> invoke(old, "with" + capitalized(this.value.getName()),
					this.value.getType(), parsed);
			invoke(builder, this.group.getName(), UnaryOperator.class, change);
		}

		private static String capitalized(String name) {
			return Character.toUpperCase(name.charAt(0)) + name.substring(1);
		}

		private static Object invoke(Object target, String method, Class<?> type, Object argument) {
			try {
				return target.getClass().getMethod(method, type).invoke(target, argument);
			}
			catch (InvocationTargetException ex) {
				throw (ex.getCause() instanceof RuntimeException cause) ? cause : new IllegalStateException(ex);
			}
			catch (ReflectiveOperationException ex) {
				throw new IllegalStateException(ex);
			}
		}

	}

}
