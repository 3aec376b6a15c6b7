package io.gossip.config;

import java.time.Duration;
import java.util.List;

import io.gossip.GossipException.InvalidSetting;
import io.gossip.internal.crypto.ClusterKey;
import org.jspecify.annotations.Nullable;

/**
 * Checks the settings of the shared key and of certificates. The error messages never
 * contain a key.
 */
final class SecurityRules {

	/**
	 * The minimum number of different byte values in a key. Random keys have about 30. A
	 * key with very few is not random, but an example such as 32 zeros.
	 */
	private static final int DIFFERENT_BYTES_MIN = 8;

	private static final Duration LIFETIME_MIN = Duration.ofSeconds(1);

	private static final Duration LIFETIME_MAX = Duration.ofDays(20);

	private static final String RULE = "must be 32 random bytes in Base64; make a key with: openssl rand -base64 32";

	private SecurityRules() {
	}

	static void check(SecuritySettings security, NodeSettings node) {
		if (security.ssl() != null) {
			checkSsl(security, security.ssl(), node);
		}
		checkKey("security.key", security.key());
		checkKey("security.previous-key", security.previousKey());
		if (security.previousKey() != null && security.key() == null) {
			throw new InvalidSetting("security.previous-key", "set",
					"must not be set without security.key: to go back to a single key, set that one as security.key");
		}
		if (security.acceptPlaintext() && security.key() == null) {
			throw new InvalidSetting("security.accept-plaintext", true,
					"must not be set without security.key: without a key, all packets are open");
		}
		if (security.acceptPlaintext() && security.previousKey() != null) {
			throw new InvalidSetting("security.accept-plaintext", true,
					"must not be set together with security.previous-key: first seal the cluster, then change the key");
		}
		List<ClusterKey> keys = security.keys(node.cluster());
		if (keys.size() == 2 && keys.get(0).id() == keys.get(1).id()) {
			throw new InvalidSetting("security.previous-key", "a key with the id " + keys.get(1),
					"must not have the same id as security.key: if both are the same key, remove this one,"
							+ " otherwise make another key with: openssl rand -base64 32");
		}
	}

	private static void checkSsl(SecuritySettings security, SslSettings ssl, NodeSettings node) {
		if (security.key() != null || security.previousKey() != null || security.acceptPlaintext()) {
			throw new InvalidSetting("security.ssl.bundle", "set",
					"must not be set together with security.key, security.previous-key or security.accept-plaintext: a"
							+ " cluster has either certificates or a shared key, so remove one of them");
		}
		if (node.name() == null) {
			throw new InvalidSetting("node.name", "not set", "must be set if security.ssl.bundle is: members compare it"
					+ " with the names in the certificate of this node");
		}
		if (ssl.keyLifetime().compareTo(LIFETIME_MIN) < 0 || ssl.keyLifetime().compareTo(LIFETIME_MAX) > 0) {
			throw new InvalidSetting("security.ssl.key-lifetime", ssl.keyLifetime(),
					"must be within " + LIFETIME_MIN + " and " + LIFETIME_MAX);
		}
	}

	private static void checkKey(String setting, @Nullable String key) {
		if (key == null) {
			return;
		}
		if (key.isBlank()) {
			throw new InvalidSetting(setting, "empty", RULE);
		}
		byte[] bytes;
		try {
			bytes = SecuritySettings.decode(key);
		}
		catch (IllegalArgumentException ex) {
			// Do not keep the cause, because its message contains a part of the key.
			throw new InvalidSetting(setting, "not in Base64", RULE);
		}
		if (bytes.length != ClusterKey.SECRET_BYTES) {
			throw new InvalidSetting(setting, bytes.length + " bytes long", RULE);
		}
		boolean[] isUsed = new boolean[256];
		int different = 0;
		for (byte value : bytes) {
			different += isUsed[value & 0xFF] ? 0 : 1;
			isUsed[value & 0xFF] = true;
		}
		if (different < DIFFERENT_BYTES_MIN) {
			throw new InvalidSetting(setting, "an example with only " + different + " different byte values", RULE);
		}
	}

}
