package io.gossip.boot.endpoint;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.gossip.boot.values.ClusterTypedValues.BoundKey;
import io.gossip.spi.Formats;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.Sanitizer;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;

/**
 * Describes the keys of the bound records. Their defaults are the application's own
 * properties, so whatever looks like a secret is masked.
 */
final class BoundKeys {

	private final Sanitizer sanitizer;

	BoundKeys(List<SanitizingFunction> ofApplication) {
		List<SanitizingFunction> functions = new ArrayList<>(ofApplication);
		// A webhook or a connection string holds its secret under a harmless name.
		functions.add(SanitizingFunction.sanitizeValue()
			.ifLikelySensitive()
			.ifValueStringMatches("(?is).*(://|(key|password|pwd|secret|token)=).*"));
		this.sanitizer = new Sanitizer(functions);
	}

	Map<String, Map<String, String>> describe(Map<String, BoundKey> keys) {
		Map<String, Map<String, String>> all = new LinkedHashMap<>();
		keys.forEach((key, bound) -> {
			Map<String, String> texts = new LinkedHashMap<>();
			add(texts, "default", key, bound.defaultValue());
			add(texts, "value", key, bound.value());
			all.put(key, texts);
		});
		return all;
	}

	boolean isSecret(String key, String text) {
		return !sanitize(key, text).equals(text);
	}

	private void add(Map<String, String> texts, String name, String key, @Nullable String text) {
		if (text != null) {
			texts.put(name, sanitize(key, text));
		}
	}

	private String sanitize(String key, String text) {
		// A switch such as password-reset-enabled is no secret.
		if ("true".equals(text) || "false".equals(text)) {
			return text;
		}
		String masked = Formats.labels(Map.of(key, text)).get(key);
		return String.valueOf(this.sanitizer.sanitize(new SanitizableData(null, key, masked), true));
	}

}
