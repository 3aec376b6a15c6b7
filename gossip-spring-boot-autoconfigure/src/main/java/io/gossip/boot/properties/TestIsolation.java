package io.gossip.boot.properties;

import java.util.List;
import java.util.stream.Stream;

import io.gossip.Internal;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;

/**
 * Recognizes an isolated test by the property source that {@code io.gossip.boot.test}
 * adds. The sources that precede it are the test's own.
 *
 * @hidden
 */
@Internal
public final class TestIsolation {

	private static final String SOURCE = "gossipTestIsolation";

	private TestIsolation() {
	}

	public static boolean isActive(Environment environment) {
		return environment instanceof ConfigurableEnvironment configurable
				&& configurable.getPropertySources().contains(SOURCE);
	}

	/**
	 * Returns whether this is an isolated test that sets neither a property nor a
	 * placeholder in its value.
	 */
	public static boolean hides(Environment environment, String property) {
		if (!isActive(environment)) {
			return false;
		}
		List<PropertySource<?>> own = ((ConfigurableEnvironment) environment).getPropertySources()
			.stream()
			.takeWhile((source) -> !source.getName().equals(SOURCE))
			.filter((source) -> !ConfigurationPropertySources.isAttachedConfigurationPropertySource(source))
			.toList();
		String unresolved = new Binder(ConfigurationPropertySources.get(environment)).bind(property, String.class)
			.orElseGet(() -> "");
		return Stream.concat(Stream.of(property), PropertyCheck.placeholdersIn(unresolved))
			.noneMatch((name) -> own.stream().anyMatch((source) -> source.containsProperty(name)));
	}

}
