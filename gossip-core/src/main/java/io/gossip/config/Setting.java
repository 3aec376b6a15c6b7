package io.gossip.config;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.gossip.Internal;
import io.gossip.internal.text.HttpAddresses;
import io.gossip.internal.text.Names;
import io.gossip.internal.text.SettingTexts;
import org.jspecify.annotations.Nullable;

/**
 * The definition of one setting: its name, type, default and valid range. The instances
 * are the constants of {@link Settings} and {@link AdvancedSettings}.
 *
 * @param <T> the type of the value
 */
public final class Setting<T> {

	private final String name;

	private final Class<?> type;

	private final boolean isSize;

	private final Function<GossipConfig, @Nullable T> defaults;

	/** Validates a value and returns it, or an immutable copy of it. */
	private final UnaryOperator<T> rule;

	private Setting(String name, Class<?> type, boolean isSize, Function<GossipConfig, @Nullable T> defaults,
			UnaryOperator<T> rule) {
		this.name = name;
		this.type = type;
		this.isSize = isSize;
		this.defaults = defaults;
		this.rule = rule;
	}

	/** Returns all settings, the common ones first. */
	public static List<Setting<?>> all() {
		return Stream.concat(Settings.ALL.stream(), AdvancedSettings.ALL.stream()).toList();
	}

	/**
	 * Returns the name, such as {@code transport.port}. With the prefix {@code gossip.},
	 * it is the name of the Spring Boot property.
	 */
	public String name() {
		return this.name;
	}

	/** Returns the class of the value. A list or a map contains strings. */
	public Class<?> type() {
		return this.type;
	}

	/**
	 * Returns whether the value is a number of bytes.
	 * @hidden
	 */
	@Internal
	public boolean isSize() {
		return this.isSize;
	}

	@Override
	public String toString() {
		return this.name;
	}

	@Nullable T defaultIn(GossipConfig config) {
		return this.defaults.apply(config);
	}

	T check(T value) {
		return this.rule.apply(value);
	}

	/** Returns this setting with a default that depends on other settings. */
	Setting<T> derived(Function<GossipConfig, @Nullable T> newDefaults) {
		return new Setting<>(this.name, this.type, this.isSize, newDefaults, this.rule);
	}

	static <T> Setting<T> of(String name, Class<T> type, @Nullable T defaultValue) {
		return new Setting<>(name, type, false, (config) -> defaultValue, UnaryOperator.identity());
	}

	static Setting<String> text(String name, @Nullable String defaultValue, int minBytes, int maxBytes) {
		return new Setting<>(name, String.class, false, (config) -> defaultValue,
				(value) -> checkText(name, value, minBytes, maxBytes));
	}

	static Setting<String> host(String name) {
		return matching(name, HttpAddresses::isHost, "must be " + HttpAddresses.HOST_RULE);
	}

	static Setting<String> uriPath(String name) {
		return matching(name, (value) -> value.matches("/[!-~&&[^?#]]{0,254}"),
				"must be a path of at most 255 ASCII characters that begins with a slash, such as /shop/actuator");
	}

	private static Setting<String> matching(String name, Predicate<String> isValid, String rule) {
		return new Setting<>(name, String.class, false, (config) -> null, (value) -> {
			if (!isValid.test(value)) {
				throw new InvalidSettingException(name, "'" + value + "'", rule);
			}
			return value;
		});
	}

	static Setting<List<String>> list(String name) {
		return new Setting<List<String>>(name, List.class, false, (config) -> List.of(), List::copyOf);
	}

	static Setting<Map<String, String>> map(String name) {
		return new Setting<Map<String, String>>(name, Map.class, false, (config) -> Collections.emptySortedMap(),
				(value) -> Collections.unmodifiableSortedMap(new TreeMap<>(value)));
	}

	static Setting<Integer> number(String name, @Nullable Integer defaultValue, int min, int max) {
		return range(name, Integer.class, false, defaultValue, min, max);
	}

	static Setting<Integer> size(String name, int defaultValue, int min, int max) {
		return range(name, Integer.class, true, defaultValue, min, max);
	}

	static Setting<Double> share(String name, double defaultValue, double min, double max) {
		return range(name, Double.class, false, defaultValue, min, max);
	}

	static Setting<Duration> duration(String name, @Nullable Duration defaultValue, Duration min, Duration max) {
		return range(name, Duration.class, false, defaultValue, min, max);
	}

	private static <T extends Comparable<T>> Setting<T> range(String name, Class<T> type, boolean isSize,
			@Nullable T defaultValue, T min, T max) {
		return new Setting<>(name, type, isSize, (config) -> defaultValue, (value) -> {
			if (value.compareTo(min) < 0 || value.compareTo(max) > 0) {
				throw new InvalidSettingException(name, SettingTexts.format(value),
						"must be within " + SettingTexts.format(min) + " to " + SettingTexts.format(max));
			}
			return value;
		});
	}

	static String checkText(String name, String value, int minBytes, int maxBytes) {
		if (!Names.isValid(value, minBytes, maxBytes)) {
			throw new InvalidSettingException(name, "'" + value + "'",
					"must have " + minBytes + " to " + maxBytes + " bytes of UTF-8, " + Names.RULE);
		}
		return value;
	}

}
