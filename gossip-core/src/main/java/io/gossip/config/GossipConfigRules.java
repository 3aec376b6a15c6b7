package io.gossip.config;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.gossip.ServiceMetadata;
import io.gossip.internal.crypto.ClusterKey;
import io.gossip.internal.text.SettingTexts;

/**
 * The rules that go beyond the range of a single {@link Setting}. No error message
 * contains a key.
 */
final class GossipConfigRules {

	private static final int MAX_METADATA_ENTRIES = 256;

	/**
	 * Random keys have about 30 different byte values. A key with fewer than this is an
	 * example, such as 32 zeros.
	 */
	private static final int MIN_DIFFERENT_BYTES = 8;

	private static final String KEY_RULE = "must be 32 random bytes in Base64;"
			+ " generate a key with: openssl rand -base64 32";

	/**
	 * What Spring and other tools leave of a reference to a variable that is not set. A
	 * name with a long run of Base64 may be a key, and must not appear in a message.
	 */
	private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{(?![^}]*[A-Za-z0-9+/]{40})([^{}]+)}");

	private GossipConfigRules() {
	}

	static void check(GossipConfig config) {
		checkMetadata(config.get(Settings.METADATA), config.get(AdvancedSettings.MAX_METADATA_SIZE));
		if (config.get(Settings.PORT) + config.get(Settings.PORT_RANGE) - 1 > 65535) {
			throw invalid(config, Settings.PORT_RANGE,
					"must not lead to ports above 65535; the first port is " + config.get(Settings.PORT));
		}
		// The names are published in the node's metadata.
		Setting.checkText(Settings.SENTINELS.name(), String.join(",", config.get(Settings.SENTINELS)), 0, 1024);
		checkTimes(config);
		checkSecurity(config);
	}

	private static void checkMetadata(Map<String, String> metadata, int maxBytes) {
		String setting = Settings.METADATA.name();
		if (metadata.size() > MAX_METADATA_ENTRIES) {
			throw new InvalidSettingException(setting, metadata.size() + " entries",
					"must not have more than " + MAX_METADATA_ENTRIES);
		}
		int bytes = 0;
		for (Map.Entry<String, String> entry : metadata.entrySet()) {
			String key = Setting.checkText(setting, entry.getKey(), 1, 255);
			if (key.startsWith(ServiceMetadata.PREFIX)) {
				throw new InvalidSettingException(setting, "a map with the key '" + key + "'",
						"must not have keys that begin with '" + ServiceMetadata.PREFIX
								+ "', which are reserved for the library");
			}
			String value = Objects.requireNonNull(entry.getValue(), () -> "The metadata '" + key + "' is null");
			bytes += 4 + (key + value).getBytes(StandardCharsets.UTF_8).length;
		}
		if (bytes > maxBytes) {
			throw new InvalidSettingException(setting, bytes + " bytes",
					"must not exceed " + AdvancedSettings.MAX_METADATA_SIZE + ", which is " + maxBytes);
		}
	}

	private static void checkTimes(GossipConfig config) {
		Duration retry = config.get(AdvancedSettings.JOIN_INITIAL_RETRY_INTERVAL);
		if (config.get(AdvancedSettings.JOIN_MAX_RETRY_INTERVAL).compareTo(retry) < 0) {
			throw invalid(config, AdvancedSettings.JOIN_MAX_RETRY_INTERVAL,
					"must be at least " + describe(config, AdvancedSettings.JOIN_INITIAL_RETRY_INTERVAL));
		}
		Duration gossip = config.get(AdvancedSettings.GOSSIP_INTERVAL);
		if (config.get(AdvancedSettings.EAGER_DELAY).compareTo(gossip) > 0) {
			throw invalid(config, AdvancedSettings.EAGER_DELAY,
					"must not exceed " + describe(config, AdvancedSettings.GOSSIP_INTERVAL));
		}
		// After the timeout the node pings again over TCP, which may take as long again.
		// That answer should arrive before the interval ends and indirect probes begin.
		Duration probe = config.get(Settings.PROBE_INTERVAL);
		if (config.get(AdvancedSettings.PROBE_TIMEOUT).multipliedBy(2).compareTo(probe) > 0) {
			throw invalid(config, AdvancedSettings.PROBE_TIMEOUT, "must not exceed half of "
					+ describe(config, Settings.PROBE_INTERVAL) + "; lengthen the interval or shorten the timeout");
		}
		if (config.get(Settings.REVOCATION_MAX_AGE).compareTo(config.get(Settings.REVOCATION_INTERVAL)) <= 0) {
			throw invalid(config, Settings.REVOCATION_MAX_AGE,
					"must be longer than " + describe(config, Settings.REVOCATION_INTERVAL));
		}
	}

	private static void checkSecurity(GossipConfig config) {
		boolean hasKey = config.isSet(Settings.KEY);
		boolean hasPreviousKey = config.isSet(Settings.PREVIOUS_KEY);
		boolean acceptsPlaintext = config.get(Settings.ACCEPT_PLAINTEXT);
		if (config.sslContext().isPresent()) {
			checkCertificates(config, hasKey || hasPreviousKey || acceptsPlaintext);
		}
		config.find(Settings.KEY).ifPresent((key) -> checkKey(Settings.KEY.name(), key));
		config.find(Settings.PREVIOUS_KEY).ifPresent((key) -> checkKey(Settings.PREVIOUS_KEY.name(), key));
		if (hasPreviousKey && !hasKey) {
			throw new InvalidSettingException(Settings.PREVIOUS_KEY.name(), "set",
					"must not be set without security.key: to go back to a single key, set that one as security.key");
		}
		if (acceptsPlaintext && !hasKey) {
			throw invalid(config, Settings.ACCEPT_PLAINTEXT,
					"must not be set without security.key: without a key, all packets are plaintext");
		}
		if (acceptsPlaintext && hasPreviousKey) {
			throw invalid(config, Settings.ACCEPT_PLAINTEXT, "must not be set together with security.previous-key:"
					+ " finish introducing encryption before you rotate the key");
		}
		if (hasPreviousKey) {
			String cluster = config.get(Settings.CLUSTER);
			ClusterKey previous = ClusterKey.parse(config.get(Settings.PREVIOUS_KEY), cluster);
			if (previous.id() == ClusterKey.parse(config.get(Settings.KEY), cluster).id()) {
				throw new InvalidSettingException(Settings.PREVIOUS_KEY.name(), "a key with the id " + previous,
						"must not have the same id as security.key: if both are the same key, remove this one,"
								+ " otherwise generate another key with: openssl rand -base64 32");
			}
		}
	}

	private static void checkCertificates(GossipConfig config, boolean hasKeySettings) {
		if (hasKeySettings) {
			throw new InvalidSettingException("security.ssl.bundle", "set",
					"must not be set together with security.key, security.previous-key or security.accept-plaintext: a"
							+ " cluster has either certificates or a shared key, so remove one of them");
		}
		if (!config.isSet(Settings.NODE_NAME)) {
			throw new InvalidSettingException(Settings.NODE_NAME.name(), "not set",
					"must be set if security.ssl.bundle"
							+ " is, because members compare it with the names in the certificate of this node."
							+ " Each running instance needs a name of its own");
		}
	}

	private static void checkKey(String setting, String key) {
		if (key.isBlank()) {
			throw new InvalidSettingException(setting, "empty", KEY_RULE);
		}
		Matcher placeholder = PLACEHOLDER.matcher(key);
		if (placeholder.find()) {
			throw new InvalidSettingException(setting, "'" + placeholder.group() + "'",
					"must not have an unresolved placeholder, but nothing defines '" + placeholder.group(1)
							+ "'. Set that variable to the key");
		}
		byte[] bytes;
		try {
			bytes = ClusterKey.decode(key);
		}
		catch (IllegalArgumentException ex) {
			// Do not keep the cause, because its message contains a part of the key.
			throw unreadableKey(setting, key.strip());
		}
		if (bytes.length != ClusterKey.SECRET_BYTES) {
			throw new InvalidSettingException(setting, bytes.length + " bytes long", KEY_RULE);
		}
		boolean[] isUsed = new boolean[256];
		int different = 0;
		for (byte value : bytes) {
			different += isUsed[value & 0xFF] ? 0 : 1;
			isUsed[value & 0xFF] = true;
		}
		if (different < MIN_DIFFERENT_BYTES) {
			throw new InvalidSettingException(setting, "an example with only " + different + " different byte values",
					KEY_RULE);
		}
	}

	private static InvalidSettingException unreadableKey(String setting, String key) {
		if (key.matches("(?s)[\"'].*[\"']")) {
			return new InvalidSettingException(setting, "in quotes",
					"must have none. Remove them, because an env file passes them on");
		}
		if (key.contains("\uFEFF") || key.contains("\0")) {
			return new InvalidSettingException(setting, "a text with a byte order mark or in UTF-16",
					"must be plain ASCII. Save its file in UTF-8 without that mark");
		}
		if (key.matches("[\\w-]{43}=?")) {
			return new InvalidSettingException(setting, "in URL-safe Base64",
					"must be in standard Base64. Replace each - with +, and each _ with /");
		}
		return new InvalidSettingException(setting, "not in Base64", KEY_RULE);
	}

	private static InvalidSettingException invalid(GossipConfig config, Setting<?> setting, String rule) {
		return new InvalidSettingException(setting.name(), SettingTexts.format(config.get(setting)), rule);
	}

	private static String describe(GossipConfig config, Setting<?> setting) {
		return setting + ", which is " + SettingTexts.format(config.get(setting));
	}

}
