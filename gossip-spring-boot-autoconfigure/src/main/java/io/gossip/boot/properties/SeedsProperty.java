package io.gossip.boot.properties;

import java.util.List;

import io.gossip.Internal;

import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * The property {@code gossip.seeds} as it was written.
 *
 * @param entries its entries, including blank ones
 * @param environment has its text before placeholders are resolved
 * @hidden
 */
@Internal
public record SeedsProperty(List<String> entries, Environment environment) {

	/** Returns whether it names no seed. */
	public boolean isBlank() {
		return this.entries.stream().allMatch(String::isBlank);
	}

	/** Returns whether an unset variable seems to have left it, or an entry, empty. */
	public boolean hasUnsetVariable() {
		return this.entries.isEmpty() ? isOfAVariable() : this.entries.stream().anyMatch(String::isBlank);
	}

	/** An empty text that somebody has written is no mistake. */
	private boolean isOfAVariable() {
		for (ConfigurationPropertySource source : ConfigurationPropertySources.get(this.environment)) {
			ConfigurationProperty property = source
				.getConfigurationProperty(ConfigurationPropertyName.of("gossip.seeds"));
			if (property != null) {
				return property.getValue().toString().contains("${")
						|| source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource;
			}
		}
		return false;
	}

}
