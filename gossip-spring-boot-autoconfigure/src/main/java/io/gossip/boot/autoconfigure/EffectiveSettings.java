package io.gossip.boot.autoconfigure;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

import io.gossip.Internal;
import io.gossip.boot.properties.TestIsolation;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.spi.Formats;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.core.env.Environment;
import org.springframework.util.ReflectionUtils;

/**
 * The values of all {@code gossip.*} properties as they took effect, without secrets.
 * Those that are set or differ from the defaults are logged at startup, unless gossip is
 * disabled.
 *
 * @hidden
 */
@Internal
public final class EffectiveSettings implements SmartInitializingSingleton {

	private static final Logger LOGGER = LoggerFactory.getLogger(EffectiveSettings.class);

	private static final String PREFIX = "gossip";

	private final SortedMap<String, String> all;

	private final Environment environment;

	private final boolean isEnabled;

	/**
	 * @param hasSeedBean whether the seeds come from elsewhere than the properties
	 */
	EffectiveSettings(GossipConfig config, GossipProperties properties, boolean hasSeedBean, Environment environment) {
		this.environment = environment;
		this.isEnabled = properties.enabled();
		SortedMap<String, String> texts = describe(config, properties);
		if (hasSeedBean && !properties.jdbcSeeds().enabled()) {
			texts.put("gossip.seeds", "(from a bean)");
		}
		this.all = Collections.unmodifiableSortedMap(texts);
	}

	/** Returns the values by property name, with an empty text for those not set. */
	public SortedMap<String, String> all() {
		return this.all;
	}

	@Override
	public void afterSingletonsInstantiated() {
		if (!this.isEnabled) {
			return;
		}
		Map<String, String> defaults = describe(GossipConfig.defaults(),
				new Binder(List.of()).bindOrCreate(PREFIX, GossipProperties.class));
		List<String> set = new ArrayList<>();
		List<String> derived = new ArrayList<>();
		this.all.forEach((name, text) -> {
			// Only the failed start advertises this way around the key. The node itself
			// logs that it does not encrypt.
			if (name.equals(PREFIX + "." + Settings.ALLOW_UNENCRYPTED)) {
				return;
			}
			// A property matters even with its default value: a port that is set
			// narrows the port range.
			if (!text.isEmpty() && isProperty(name)) {
				set.add(name + "=" + text);
			}
			else if (!text.equals(defaults.get(name))) {
				derived.add(name + "=" + text);
			}
		});
		LOGGER.info("Gossip settings from properties{}: {}. Derived from other settings or set in code: {}",
				TestIsolation.isActive(this.environment) ? " and from the isolation of this test" : "", join(set),
				join(derived));
	}

	private static String join(List<String> settings) {
		return settings.isEmpty() ? "none" : String.join(", ", settings);
	}

	/** Lists and maps may be given as one property for each element. */
	private boolean isProperty(String setting) {
		ConfigurationPropertyName name = ConfigurationPropertyName.of(setting);
		for (ConfigurationPropertySource source : ConfigurationPropertySources.get(this.environment)) {
			if (source.getConfigurationProperty(name) != null
					|| source.containsDescendantOf(name) == ConfigurationPropertyState.PRESENT) {
				return true;
			}
		}
		return false;
	}

	private static SortedMap<String, String> describe(GossipConfig config, GossipProperties properties) {
		SortedMap<String, String> texts = new TreeMap<>();
		config.describe().forEach((name, text) -> texts.put(PREFIX + "." + name, text));
		addComponents(PREFIX, properties, texts);
		return texts;
	}

	private static void addComponents(String prefix, Object group, Map<String, String> texts) {
		for (RecordComponent component : group.getClass().getRecordComponents()) {
			String name = prefix + "." + DataObjectPropertyName.toDashedForm(component.getName());
			Object value = ReflectionUtils.invokeMethod(component.getAccessor(), group);
			if (value instanceof Record) {
				addComponents(name, value, texts);
			}
			else {
				texts.put(name, (value != null) ? Formats.settingValue(value) : "");
			}
		}
	}

}
