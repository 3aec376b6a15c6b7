package io.gossip.config;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;

import io.gossip.Internal;
import io.gossip.internal.text.SettingTexts;
import org.jspecify.annotations.Nullable;

/**
 * The validated, immutable configuration of a node. It holds the values that were set,
 * and falls back on the {@link Preset} and then on each setting's default.
 *
 * <pre>
 * GossipConfig config = GossipConfig.builder()
 *     .set(Settings.CLUSTER, "orders")
 *     .set(Settings.TOLERATED_PAUSE, Duration.ofSeconds(5))
 *     .build();
 * </pre>
 *
 * @see Settings
 * @see AdvancedSettings
 */
public final class GossipConfig {

	private final Map<Setting<?>, Object> values;

	private final Map<Setting<?>, Object> preset;

	private final @Nullable Supplier<SSLContext> sslContext;

	private GossipConfig(Builder builder) {
		this.values = Map.copyOf(builder.values);
		this.preset = ((Preset) this.values.getOrDefault(Settings.PRESET, Preset.LAN)).defaults();
		this.sslContext = builder.sslContext;
	}

	/** Returns the default configuration, which has no key and suits a single host. */
	public static GossipConfig defaults() {
		return builder().build();
	}

	/** Returns a builder in which nothing is set. */
	public static Builder builder() {
		return new Builder();
	}

	/** Returns a builder that starts from this configuration. */
	public Builder toBuilder() {
		Builder builder = new Builder();
		builder.values.putAll(this.values);
		builder.sslContext = this.sslContext;
		return builder;
	}

	/**
	 * Returns the effective value of a setting.
	 * @throws NoSuchElementException if the setting is not set and has no default, such
	 * as {@link Settings#NODE_NAME}; use {@link #find} for those
	 */
	public <T> T get(Setting<T> setting) {
		T value = lookUp(setting);
		if (value == null) {
			throw new NoSuchElementException("Setting '" + setting + "' is not set and has no default");
		}
		return value;
	}

	/** Returns the effective value of a setting, or empty if it has none. */
	public <T> Optional<T> find(Setting<T> setting) {
		return Optional.ofNullable(lookUp(setting));
	}

	@SuppressWarnings("unchecked") // Builder.set ensures the type
	private <T> @Nullable T lookUp(Setting<T> setting) {
		Object value = this.values.getOrDefault(setting, this.preset.get(setting));
		return (value != null) ? (T) value : setting.defaultIn(this);
	}

	boolean usesCertificates() {
		return this.sslContext != null;
	}

	boolean isSet(Setting<?> setting) {
		return this.values.containsKey(setting);
	}

	/**
	 * Returns the source of this node's certificate, or empty if it has none.
	 *
	 * <p>
	 * If the source comes from an SSL bundle, it also carries the bundle's {@code
	 * options.ciphers}. To apply that limit to another node, pass the returned supplier
	 * to that node's configuration unchanged. The limit is lost if you wrap the supplier
	 * in another one, or use its {@link SSLContext} directly.
	 */
	public Optional<Supplier<SSLContext>> sslContext() {
		return Optional.ofNullable(this.sslContext);
	}

	/**
	 * Returns the cipher suites to which TLS is now limited, or none for the defaults.
	 * @hidden
	 */
	@Internal
	public List<String> cipherSuites() {
		return (this.sslContext instanceof LimitedSource source) ? source.cipherSuites.get() : List.of();
	}

	/** Returns whether the node encrypts its packets, with a key or with certificates. */
	public boolean isEncrypted() {
		return isSet(Settings.KEY) || this.sslContext != null;
	}

	/**
	 * Returns whether the node must stay on the loopback interface, because it does not
	 * encrypt and {@link Settings#ALLOW_UNENCRYPTED} is false.
	 * @hidden
	 */
	@Internal
	public boolean isProtectedMode() {
		return !isEncrypted() && !get(Settings.ALLOW_UNENCRYPTED);
	}

	/** Returns the effective values of all settings, with keys masked. */
	@Override
	public String toString() {
		return "GossipConfig" + describe();
	}

	/**
	 * Returns the effective value of each setting as text, by name. Keys are masked, and
	 * a setting without a value has an empty text.
	 * @hidden
	 */
	@Internal
	public Map<String, String> describe() {
		Map<String, String> texts = new LinkedHashMap<>();
		for (Setting<?> setting : Setting.all()) {
			boolean isSecret = setting.equals(Settings.KEY) || setting.equals(Settings.PREVIOUS_KEY);
			texts.put(setting.name(),
					find(setting).map((value) -> isSecret ? "******" : SettingTexts.format(value)).orElse(""));
		}
		return texts;
	}

	/** A builder of configurations. It is not thread-safe. */
	public static final class Builder {

		private final Map<Setting<?>, Object> values = new HashMap<>();

		private @Nullable Supplier<SSLContext> sslContext;

		private Builder() {
		}

		/**
		 * Sets a value.
		 * @param value the value, or null to restore the default
		 * @throws InvalidSettingException if the value is outside the setting's range
		 */
		public <T> Builder set(Setting<T> setting, @Nullable T value) {
			if (value != null && !(setting.equals(Settings.PREVIOUS_KEY) && value.toString().isBlank())) {
				this.values.put(setting, setting.check(value));
			}
			else {
				this.values.remove(setting);
			}
			return this;
		}

		/** Adds one label to {@link Settings#METADATA}, and keeps the others. */
		public Builder metadata(String key, String value) {
			Map<String, String> metadata = new TreeMap<>(new GossipConfig(this).get(Settings.METADATA));
			metadata.put(key, value);
			return set(Settings.METADATA, metadata);
		}

		/**
		 * Uses certificates instead of a shared key. All packets then travel over mutual
		 * TLS, and none over UDP. This requires {@link Settings#NODE_NAME} and the
		 * library {@code io.netty:netty-handler}.
		 * @param source returns this node's certificate and private key, and the
		 * authorities that it trusts. The node calls it every second on the protocol
		 * thread, so it must not block. It must return the same object until something
		 * changes, because another one replaces all connections. Pass null to disable
		 * certificates.
		 */
		public Builder sslContext(@Nullable Supplier<SSLContext> source) {
			this.sslContext = source;
			return this;
		}

		/**
		 * Uses certificates with a limit on the cipher suites, for which an
		 * {@link SSLContext} has no setting. The node asks for both together.
		 * @hidden
		 */
		@Internal
		public Builder sslContext(Supplier<SSLContext> source, Supplier<List<String>> cipherSuites) {
			return sslContext(new LimitedSource(source, cipherSuites));
		}

		/**
		 * Builds the configuration.
		 * @throws InvalidSettingException if settings contradict each other, or if the
		 * metadata or a key is not valid
		 */
		public GossipConfig build() {
			GossipConfig config = new GossipConfig(this);
			GossipConfigRules.check(config);
			return config;
		}

	}

	/** Keeps the limit with a source that is copied into another configuration. */
	private record LimitedSource(Supplier<SSLContext> contexts,
			Supplier<List<String>> cipherSuites) implements Supplier<SSLContext> {

		@Override
		public SSLContext get() {
			return this.contexts.get();
		}

	}

}
