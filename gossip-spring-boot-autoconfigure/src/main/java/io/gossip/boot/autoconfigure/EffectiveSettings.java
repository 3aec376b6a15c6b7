package io.gossip.boot.autoconfigure;

import java.lang.reflect.RecordComponent;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.gossip.Internal;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.spi.Formats;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.util.ReflectionUtils;

/**
 * The values of all {@code gossip.*} properties as they took effect, without secrets.
 * Those that differ from the defaults are logged at startup.
 *
 * @hidden
 */
@Internal
public final class EffectiveSettings implements SmartInitializingSingleton {

	private static final Logger LOGGER = LoggerFactory.getLogger(EffectiveSettings.class);

	private static final String PREFIX = "gossip";

	private final SortedMap<String, String> all;

	/**
	 * @param hasSeedBean whether the seeds come from elsewhere than the properties
	 */
	EffectiveSettings(GossipConfig config, GossipProperties properties, boolean hasSeedBean) {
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
		Map<String, String> defaults = describe(GossipConfig.defaults(),
				new Binder(List.of()).bindOrCreate(PREFIX, GossipProperties.class));
		String changed = this.all.entrySet()
			.stream()
			.filter((entry) -> !entry.getValue().equals(defaults.get(entry.getKey())))
			// Only the failed start advertises this way around the key. The node itself
			// logs that it does not encrypt.
			.filter((entry) -> !entry.getKey().equals(PREFIX + "." + Settings.ALLOW_UNENCRYPTED))
			.map(Map.Entry::toString)
			.collect(Collectors.joining(", "));
		LOGGER.info("Gossip settings that differ from the defaults: {}", changed.isEmpty() ? "none" : changed);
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
