package io.gossip.simulator.cli;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.Setting;
import io.gossip.simulator.cli.report.Durations;

/**
 * Parses settings by their names in {@code application.yml}, with or without the prefix
 * {@code gossip.}. The identity, the address and the key of a node cannot be set, because
 * the simulation assigns them.
 */
final class SettingsParser {

	/** The settings that the simulation assigns itself, or that the engine ignores. */
	private static final Pattern IGNORED = Pattern.compile("cluster|sentinels|"
			+ "(node|transport|join|discovery|ownership|security|revocation|advanced\\.(security|gauges))\\..*");

	private static final SortedMap<String, Setting<?>> SETTINGS = new TreeMap<>();

	static {
		Setting.all()
			.stream()
			.filter((setting) -> !IGNORED.matcher(setting.name()).matches())
			.forEach((setting) -> SETTINGS.put(setting.name(), setting));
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
		Setting<?> setting = SETTINGS.get(plain);
		if (setting == null) {
			throw new IllegalArgumentException("setting '" + plain
					+ "' is unknown or has no effect in the simulator; choose one of " + String.join(", ", names()));
		}
		try {
			set(builder, setting, value);
		}
		catch (InvalidSettingException ex) {
			throw ex;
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

	@SuppressWarnings("unchecked") // parse returns the type of the setting
	private static <T> void set(GossipConfig.Builder builder, Setting<T> setting, String text) {
		builder.set(setting, (T) parse(setting, text));
	}

	private static Object parse(Setting<?> setting, String text) {
		Class<?> type = setting.type();
		if (type == Duration.class) {
			return duration(text);
		}
		if (type == Double.class) {
			return Double.valueOf(text);
		}
		if (type.isEnum()) {
			List<String> names = Arrays.stream(type.getEnumConstants()).map((each) -> dashed(each.toString())).toList();
			int index = names.indexOf(dashed(text));
			if (index < 0) {
				throw new IllegalArgumentException("'" + text + "' must be one of " + String.join(", ", names));
			}
			return type.getEnumConstants()[index];
		}
		return setting.isSize() ? bytes(text) : Integer.valueOf(text);
	}

	private static String dashed(String name) {
		return name.toLowerCase(Locale.ROOT).replace('_', '-');
	}

	/**
	 * Parses a duration as the starter does: {@code 2s} or {@code PT2S}.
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
		if (text.matches("0*[1-9][0-9]*")) {
			throw new IllegalArgumentException(
					"'" + text + "' must have a unit, such as " + text + "s or " + text + "ms");
		}
		return text.matches("0+") ? Duration.ZERO : Durations.parse(text);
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

}
