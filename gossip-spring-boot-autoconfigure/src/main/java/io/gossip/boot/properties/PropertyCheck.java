package io.gossip.boot.properties;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.gossip.Internal;
import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.Setting;

import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.Environment;
import org.springframework.util.PlaceholderResolutionException;

/**
 * Fails the start for two mistakes that Spring Boot would accept silently: a duration
 * without a unit, which it reads as milliseconds, and a placeholder that it cannot
 * resolve, which it keeps as text. It sees only the values that the binder uses, and the
 * code that needs a value calls it, so a value that has no effect is not checked.
 *
 * @hidden
 */
@Internal
public final class PropertyCheck {

	private static final String PREFIX = "gossip.";

	private static final Pattern NUMBER_OTHER_THAN_ZERO = Pattern.compile("\\s*[+-]?0*[1-9][0-9]*\\s*");

	private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^${}:]+)");

	/** The settings that still matter to a node that has no peers. */
	private static final Pattern STANDALONE = Pattern.compile("(ownership|revocation)\\..*");

	private final Environment environment;

	public PropertyCheck(Environment environment) {
		this.environment = environment;
	}

	/**
	 * Checks a property or a group of properties.
	 * @param name the name without the prefix {@code gossip.}
	 * @param type the type to which it is bound
	 * @throws InvalidSettingException if a value has one of the mistakes
	 */
	public void check(String name, Class<?> type) {
		check(name, bindable(type), (bound) -> true);
	}

	/** Checks the settings of a node, except for those that a customizer has replaced. */
	public void checkSettings(GossipConfig config, boolean hasPeers) {
		for (Setting<?> setting : Setting.all()) {
			Class<?> type = setting.type();
			Object effective = config.find(setting).orElse(null);
			if (effective != null && (hasPeers || STANDALONE.matcher(setting.name()).matches())) {
				// Values of the other types cannot even be converted with a placeholder.
				if (type == Duration.class) {
					check(setting.name(), bindable(type), effective::equals);
				}
				else if (effective.toString().contains("${")) {
					check(setting.name(), bindable((type == Path.class) ? String.class : type), (bound) -> true);
				}
			}
		}
	}

	/** Checks a setting that was refused, because a missing unit is the better hint. */
	public void checkUnit(String name) {
		if (Setting.all().stream().anyMatch((each) -> each.name().equals(name) && each.type() == Duration.class)) {
			check(name, Duration.class);
		}
	}

	/** Returns the names to which the placeholders in a text refer. */
	static Stream<String> placeholdersIn(String text) {
		return PLACEHOLDER.matcher(text).results().map((match) -> match.group(1));
	}

	private static Bindable<?> bindable(Class<?> type) {
		if (type == List.class) {
			return Bindable.listOf(String.class);
		}
		return (type == Map.class) ? Bindable.mapOf(String.class, String.class) : Bindable.of(type);
	}

	private void check(String name, Bindable<?> target, Predicate<Object> takesEffect) {
		List<InvalidSettingException> mistakes = new ArrayList<>();
		// An exception from the handler would be hidden in one that blames the
		// conversion.
		BindResult<?> bound = Binder.get(this.environment).bind(PREFIX + name, target, new BindHandler() {

			@Override
			public Object onSuccess(ConfigurationPropertyName each, Bindable<?> type, BindContext context,
					Object result) {
				ConfigurationProperty property = context.getConfigurationProperty();
				if (property != null) {
					findMistake(property, result instanceof Duration).ifPresent(mistakes::add);
				}
				return result;
			}

		});
		if (!mistakes.isEmpty() && takesEffect.test(bound.get())) {
			throw mistakes.getFirst();
		}
	}

	private Optional<InvalidSettingException> findMistake(ConfigurationProperty property, boolean isDuration) {
		String name = property.getName().toString().substring(PREFIX.length());
		String raw = property.getValue().toString();
		try {
			String text = this.environment.resolveRequiredPlaceholders(raw);
			if (isDuration && NUMBER_OTHER_THAN_ZERO.matcher(text).matches()) {
				String number = text.strip();
				return Optional.of(new InvalidSettingException(name, number,
						"must have a unit, such as " + number + "s or " + number + "ms"));
			}
			return Optional.empty();
		}
		catch (PlaceholderResolutionException ex) {
			return Optional.of(new InvalidSettingException(name, "'" + raw + "'",
					"must not have an unresolved placeholder, but nothing defines '" + ex.getPlaceholder()
							+ "'. Set that variable, or give it a default as in ${" + ex.getPlaceholder() + ":value}"));
		}
	}

}
