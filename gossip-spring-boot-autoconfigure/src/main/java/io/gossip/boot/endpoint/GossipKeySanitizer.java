package io.gossip.boot.endpoint;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.spi.Formats;

import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * A {@link SanitizingFunction} that hides the shared keys of the cluster and secret
 * labels in all actuator endpoints. By default, Spring Boot hides all values of
 * {@code env} and {@code configprops}. This function hides the keys even if
 * {@code management.endpoint.env.show-values} is {@code always}.
 */
class GossipKeySanitizer implements SanitizingFunction {

	/** The names of the settings that contain keys, also as environment variables. */
	private static final Pattern NAME = Pattern.compile("gossip[._]security[._](previous[-_]?)?key",
			Pattern.CASE_INSENSITIVE);

	private final List<String> keys;

	private final Map<String, String> secretLabels;

	/** A key in the properties is a secret even if this node does not use it. */
	GossipKeySanitizer(GossipConfig config, Environment environment) {
		Binder binder = Binder.get(environment);
		this.keys = Stream.of(Settings.KEY, Settings.PREVIOUS_KEY)
			.flatMap((key) -> Stream.of(config.find(key).orElse(""),
					binder.bind("gossip." + key, String.class).orElseGet(() -> "")))
			.filter(StringUtils::hasText)
			.map(String::strip)
			.toList();
		this.secretLabels = new TreeMap<>(config.get(Settings.METADATA));
		// Remove the labels that masking leaves unchanged.
		Formats.labels(this.secretLabels).forEach(this.secretLabels::remove);
	}

	/**
	 * Hides the values of the key settings, and all other values that contain one of the
	 * keys. For example, {@code env} also shows the command line of the process, which
	 * may contain a key.
	 */
	@Override
	public SanitizableData apply(SanitizableData data) {
		String value = String.valueOf(data.getValue());
		boolean isSecret = NAME.matcher(data.getKey()).find() || this.keys.stream().anyMatch(value::contains);
		// A label may be as short as "1", so a longer text must also have its name.
		isSecret |= this.secretLabels.entrySet()
			.stream()
			.anyMatch((label) -> value.equals(label.getValue())
					|| (value.contains(label.getValue()) && value.contains(StringUtils.unqualify(label.getKey()))));
		return isSecret ? data.withSanitizedValue() : data;
	}

}
