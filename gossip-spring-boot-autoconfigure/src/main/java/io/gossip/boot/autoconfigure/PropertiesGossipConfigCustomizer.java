package io.gossip.boot.autoconfigure;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import io.gossip.boot.GossipConfigCustomizer;
import io.gossip.boot.properties.TestIsolation;
import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.Setting;
import io.gossip.config.Settings;
import io.gossip.config.ValueStorage;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;
import org.springframework.util.unit.DataSize;

/**
 * Binds each {@link Setting} to the {@code gossip.*} property of the same name. Only
 * properties that are set are passed on, so the defaults stay with the core.
 */
final class PropertiesGossipConfigCustomizer implements GossipConfigCustomizer, Ordered {

	/**
	 * These are often placeholders such as {@code ${HOSTNAME:}}, so blank means unset. A
	 * blank key, in contrast, must stay an error, or a missing secret would silently turn
	 * encryption off.
	 */
	private static final Set<Setting<?>> UNSET_IF_BLANK = Set.of(Settings.NODE_NAME, Settings.ADVERTISE_ADDRESS,
			Settings.SERVICE, Settings.HTTP_HOST, Settings.MANAGEMENT_ADDRESS, Settings.MANAGEMENT_PATH);

	/** The keys, and the setting that is invalid without one. */
	private static final Set<Setting<?>> KEY_SETTINGS = Set.of(Settings.KEY, Settings.PREVIOUS_KEY,
			Settings.ACCEPT_PLAINTEXT);

	private final Binder binder;

	private final Environment environment;

	private final boolean isEnabled;

	private final boolean hasJdbcSeeds;

	private final String applicationName;

	private final @Nullable String sslBundle;

	private final @Nullable SslBundles bundles;

	PropertiesGossipConfigCustomizer(Environment environment, GossipProperties properties,
			@Nullable SslBundles bundles) {
		this.binder = Binder.get(environment);
		this.applicationName = environment.getProperty("spring.application.name", "");
		this.environment = environment;
		this.isEnabled = properties.enabled();
		this.hasJdbcSeeds = properties.enabled() && properties.jdbcSeeds().enabled();
		this.sslBundle = properties.enabled() ? properties.security().ssl().bundle() : null;
		this.bundles = bundles;
	}

	@Override
	public int getOrder() {
		return 0;
	}

	@Override
	public void customize(GossipConfig.Builder builder) {
		builder.set(Settings.SERVICE, this.applicationName.isBlank() ? "application" : this.applicationName.strip());
		if (this.hasJdbcSeeds) {
			builder.set(Settings.VALUES_STORE, ValueStorage.JDBC);
		}
		for (Setting<?> setting : Setting.all()) {
			if (setting.equals(Settings.METADATA)) {
				bind(setting, Bindable.mapOf(String.class, String.class))
					.ifPresent((metadata) -> metadata.forEach(builder::metadata));
			}
			else if (!isIgnored(setting)) {
				apply(setting, builder);
			}
		}
		if (StringUtils.hasText(this.sslBundle)) {
			SslBundleContext.of(this.sslBundle, this.bundles).applyTo(builder);
		}
	}

	/** A node that stays alone must start without the secrets of the real cluster. */
	private boolean isIgnored(Setting<?> setting) {
		return KEY_SETTINGS.contains(setting) && (!this.isEnabled || Stream.of(Settings.KEY, setting)
			.allMatch((each) -> TestIsolation.hides(this.environment, "gossip." + each)));
	}

	@SuppressWarnings("unchecked") // read() converts to the type of the setting
	private <T> void apply(Setting<T> setting, GossipConfig.Builder builder) {
		read(setting).ifPresent((value) -> builder.set(setting, (T) value));
	}

	private Optional<?> read(Setting<?> setting) {
		if (setting.isSize()) {
			return bind(setting, Bindable.of(DataSize.class)).map((size) -> bytes(setting, size));
		}
		if (setting.type() == List.class) {
			return bind(setting, Bindable.listOf(String.class));
		}
		if (setting.type() == Path.class) {
			return bind(setting, Bindable.of(String.class)).filter(StringUtils::hasText)
				.map((text) -> directory(setting, text.strip()));
		}
		if (UNSET_IF_BLANK.contains(setting)) {
			return bind(setting, Bindable.of(String.class)).filter(StringUtils::hasText).map(String::strip);
		}
		return bind(setting, Bindable.of(setting.type()));
	}

	private <T> Optional<T> bind(Setting<?> setting, Bindable<T> target) {
		return Optional.ofNullable(this.binder.bind("gossip." + setting.name(), target).orElse(null));
	}

	private static Path directory(Setting<?> setting, String text) {
		if (text.matches("(?s)[\"'].*")) {
			throw new InvalidSettingException(setting.name(), text,
					"must not be in quotes. Remove them, because an env file passes them on");
		}
		try {
			return text.startsWith("~/") ? Path.of(System.getProperty("user.home"), text.substring(2)) : Path.of(text);
		}
		catch (InvalidPathException ex) {
			throw new InvalidSettingException(setting.name(), "'" + text + "'",
					"must be the path of a directory: " + ex.getMessage());
		}
	}

	private static int bytes(Setting<?> setting, DataSize size) {
		long bytes = size.toBytes();
		if (bytes != (int) bytes) {
			throw new InvalidSettingException(setting.name(), bytes, "must be less than 2 GB");
		}
		return (int) bytes;
	}

}
