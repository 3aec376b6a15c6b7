package io.gossip.boot.autoconfigure;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.gossip.config.AdvancedSettings;
import io.gossip.config.AntiEntropyMode;
import io.gossip.config.GossipConfig;
import io.gossip.config.InstanceStatus;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.Preset;
import io.gossip.config.Setting;
import io.gossip.config.Settings;
import io.gossip.config.ValueStorage;
import io.gossip.config.WhenUnconfirmed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

import static io.gossip.testing.TestKeys.KEY;
import static io.gossip.testing.TestKeys.OTHER_KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.params.provider.Arguments.arguments;

class PropertyMappingTests {

	/** Returns settings, each with a text that is not its default, and what it means. */
	static Stream<Arguments> settings() {
		return Stream.of(of(Settings.CLUSTER, "blue", "blue"), of(Settings.NODE_NAME, "n1", "n1"),
				of(Settings.ZONE, "eu-1", "eu-1"), of(Settings.BIND_ADDRESS, "10.0.0.3", "10.0.0.3"),
				of(Settings.PORT_RANGE, "3", 3), of(Settings.ADVERTISE_ADDRESS, "10.0.0.1", "10.0.0.1"),
				of(Settings.ADVERTISE_PORT, "7001", 7001), of(Settings.PROBE_INTERVAL, "3s", Duration.ofSeconds(3)),
				of(Settings.TOLERATED_PAUSE, "10s", Duration.ofSeconds(10)),
				of(Settings.ZONE_UNREACHABLE_TIMEOUT, "1m", Duration.ofMinutes(1)),
				of(Settings.JOIN_REQUIRED, "true", true), of(Settings.JOIN_TIMEOUT, "1m", Duration.ofMinutes(1)),
				of(Settings.OWNERSHIP_ENABLED, "false", false), of(Settings.SETTLING_TIME, "9s", Duration.ofSeconds(9)),
				of(Settings.QUORUM, "3", 3), of(Settings.VALUES_STORE, "memory", ValueStorage.MEMORY),
				of(Settings.LEAVE_TIMEOUT, "2s", Duration.ofSeconds(2)),
				of(Settings.SENTINELS, "lb-1,lb-2", List.of("lb-1", "lb-2")),
				of(Settings.REVOCATION_INTERVAL, "3s", Duration.ofSeconds(3)),
				of(Settings.REVOCATION_MAX_AGE, "5m", Duration.ofMinutes(5)),
				of(Settings.WHEN_UNCONFIRMED, "refuse", WhenUnconfirmed.REFUSE),
				of(Settings.SERVICE, "orders", "orders"), of(Settings.HTTP_HOST, "a.example.org", "a.example.org"),
				of(Settings.HTTP_PORT, "443", 443), of(Settings.HTTP_SECURE, "true", true),
				of(Settings.INITIAL_STATUS, "out-of-service", InstanceStatus.OUT_OF_SERVICE),
				of(Settings.MANAGEMENT_ADDRESS, "10.0.0.2", "10.0.0.2"), of(Settings.MANAGEMENT_PORT, "9090", 9090),
				of(Settings.MANAGEMENT_SECURE, "false", false), of(Settings.MANAGEMENT_PATH, "/ops", "/ops"));
	}

	static Stream<Arguments> advancedSettings() {
		return Stream.of(of(AdvancedSettings.MAX_DATAGRAM_SIZE, "1200", 1200),
				of(AdvancedSettings.MAX_FRAME_SIZE, "128KB", 128 * 1024),
				of(AdvancedSettings.MAX_CONNECTIONS, "99", 99),
				of(AdvancedSettings.CONNECT_TIMEOUT, "1500ms", Duration.ofMillis(1500)),
				of(AdvancedSettings.IDLE_TIMEOUT, "1m", Duration.ofMinutes(1)),
				of(AdvancedSettings.JOIN_INITIAL_RETRY_INTERVAL, "700ms", Duration.ofMillis(700)),
				of(AdvancedSettings.JOIN_MAX_RETRY_INTERVAL, "40s", Duration.ofSeconds(40)),
				of(AdvancedSettings.MAX_SNAPSHOT_TRAFFIC, "2MB", 2 * 1024 * 1024),
				of(AdvancedSettings.JOIN_ATTEMPT_TIMEOUT, "4s", Duration.ofSeconds(4)),
				of(AdvancedSettings.PROBE_TIMEOUT, "300ms", Duration.ofMillis(300)),
				of(AdvancedSettings.INDIRECT_PROBES, "5", 5), of(AdvancedSettings.MAX_SUSPICION_FACTOR, "7", 7),
				of(AdvancedSettings.SUSPICION_CONFIRMATIONS, "4", 4), of(AdvancedSettings.MAX_LOCAL_HEALTH, "9", 9),
				of(AdvancedSettings.MAX_ANNOUNCED_PAUSE, "40s", Duration.ofSeconds(40)),
				of(AdvancedSettings.GOSSIP_INTERVAL, "100ms", Duration.ofMillis(100)),
				of(AdvancedSettings.GOSSIP_FANOUT, "4", 4), of(AdvancedSettings.EAGER_FANOUT, "5", 5),
				of(AdvancedSettings.EAGER_DELAY, "6ms", Duration.ofMillis(6)),
				of(AdvancedSettings.MAX_RUMOR_TRAFFIC, "1MB", 1024 * 1024), of(AdvancedSettings.MAX_SENDS, "7", 7),
				of(AdvancedSettings.ANTI_ENTROPY_MODE, "pull", AntiEntropyMode.PULL),
				of(AdvancedSettings.CROSS_ZONE_SHARE, "0.15", 0.15),
				of(AdvancedSettings.MAX_SYNC_TRAFFIC, "9000B", 9000),
				of(AdvancedSettings.ANTI_ENTROPY_INTERVAL, "45s", Duration.ofSeconds(45)),
				of(AdvancedSettings.DIVERGENCE_DELAY, "3s", Duration.ofSeconds(3)),
				of(AdvancedSettings.HEALING_INTERVAL, "11s", Duration.ofSeconds(11)),
				of(AdvancedSettings.RETENTION, "12h", Duration.ofHours(12)),
				of(AdvancedSettings.MAX_READING_AGE, "5s", Duration.ofSeconds(5)),
				of(AdvancedSettings.MAX_MEMBERS, "500", 500), of(AdvancedSettings.MAX_RUMORS, "501", 501),
				of(AdvancedSettings.MAX_TOMBSTONES, "502", 502), of(AdvancedSettings.MAX_METADATA_SIZE, "1KB", 1024),
				of(AdvancedSettings.MAX_SUSPICIONS, "503", 503),
				of(AdvancedSettings.MAX_CORRECTIONS_PER_SECOND, "504", 504),
				of(AdvancedSettings.MAX_QUEUED_EVENTS, "505", 505),
				of(AdvancedSettings.MAX_BROADCASTS_PER_SECOND, "506", 506),
				of(AdvancedSettings.MAX_QUEUED_BROADCASTS, "507", 507),
				of(AdvancedSettings.MAX_QUEUED_MESSAGES, "508", 508));
	}

	@Test
	void aTildeBeforeTheStateDirectoryIsTheHome() {
		assertThat(config(Map.of("gossip.node.state-directory", "~/state")).get(Settings.STATE_DIRECTORY))
			.isEqualTo(Path.of(System.getProperty("user.home"), "state"));
	}

	@Test
	void aStateDirectoryIsTheSameWithATrailingSpaceOrCarriageReturnAndRefusedInQuotes() {
		assertThat(List.of("/data ", "/data\r"))
			.map((text) -> config(Map.of("gossip.node.state-directory", text)).get(Settings.STATE_DIRECTORY))
			.containsOnly(Path.of("/data"));
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> config(Map.of("gossip.node.state-directory", "\"/data\"")))
			.withMessageContaining("quotes");
	}

	@ParameterizedTest(name = "gossip.{0}={1}")
	@MethodSource({ "settings", "advancedSettings" })
	void aPropertyChangesItsSettingAndNoOther(Setting<?> setting, String text, Object value) {
		assertThat(changedBy(Map.of("gossip." + setting.name(), text))).containsExactly(Map.entry(setting, value));
	}

	@Test
	void labelsAreTakenAsTheyAreAndChangeNoOtherSetting() {
		assertThat(changedBy(Map.of("gossip.node.metadata.service", "other", "gossip.node.metadata.http.host", "a b")))
			.containsExactly(Map.entry(Settings.METADATA, Map.of("service", "other", "http.host", "a b")));
	}

	@Test
	void aLabelWithThePrefixOfTheLibraryFailsTheStart() {
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> config(Map.of("gossip.node.metadata.gossip.ready", "false")))
			.withMessageContainingAll("node.metadata", "'gossip.ready'", "reserved");
	}

	@Test
	void aListMayBeWrittenAsInYaml() {
		assertThat(config(Map.of("gossip.sentinels[0]", "lb-1", "gossip.sentinels[1]", "lb-2")).get(Settings.SENTINELS))
			.containsExactly("lb-1", "lb-2");
	}

	@Test
	void environmentVariablesAreBoundAsWell() {
		MockEnvironment environment = new MockEnvironment();
		environment.getPropertySources()
			.addFirst(new SystemEnvironmentPropertySource(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME,
					Map.of("GOSSIP_SECURITY_KEY", KEY, "GOSSIP_TRANSPORT_ADVERTISEADDRESS", "10.0.0.1",
							"GOSSIP_ADVANCED_ANTI_ENTROPY_INTERVAL", "45s", "GOSSIP_NODE_METADATA_ROLE", "reader")));
		GossipConfig config = config(environment);
		assertThat(config.get(Settings.KEY)).isEqualTo(KEY);
		assertThat(config.get(Settings.ADVERTISE_ADDRESS)).isEqualTo("10.0.0.1");
		assertThat(config.get(AdvancedSettings.ANTI_ENTROPY_INTERVAL)).hasSeconds(45);
		assertThat(config.get(Settings.METADATA)).containsEntry("role", "reader");
	}

	@Test
	void aPresetChangesDefaultsButNoPropertyThatIsSet() {
		GossipConfig wan = config(Map.of("gossip.preset", "wan", "gossip.leave.timeout", "5s"));
		assertThat(wan.get(Settings.PRESET)).isEqualTo(Preset.WAN);
		assertThat(wan.get(Settings.PROBE_INTERVAL)).hasSeconds(3);
		assertThat(wan.get(Settings.LEAVE_TIMEOUT)).hasSeconds(5);
		assertThat(config(Map.of("gossip.preset", "local", "gossip.security.key", KEY)).get(Settings.BIND_ADDRESS))
			.isEqualTo("127.0.0.1");
		assertThat(changedBy(Map.of("gossip.preset", "lan"))).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "", " " })
	void aBlankKeyIsAnErrorAndDoesNotTurnEncryptionOff(String key) {
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> config(Map.of("gossip.security.key", key)))
			.withMessageStartingWith("Setting 'security.key' is empty");
	}

	@Test
	void aStateDirectoryNeedsAValidPathButNoName() {
		GossipConfig config = config(Map.of("gossip.node.state-directory", "kept/here"));
		assertThat(config.find(Settings.STATE_DIRECTORY).orElse(null)).isEqualTo(Path.of("kept/here"));
		assertThat(config(Map.of("gossip.node.state-directory", "")).find(Settings.STATE_DIRECTORY)).isEmpty();
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> config(Map.of("gossip.node.name", "n1", "gossip.node.state-directory", "a\0b")))
			.satisfies((ex) -> assertThat(ex.setting()).isEqualTo("node.state-directory"));
	}

	@Test
	void theKeysOfTheClusterAreThoseOfTheProperties() {
		Map<String, String> changing = Map.of("gossip.security.key", KEY, "gossip.security.previous-key", OTHER_KEY);
		assertThat(changedBy(changing))
			.isEqualTo(Map.of(Settings.KEY, KEY, Settings.PREVIOUS_KEY, OTHER_KEY, Settings.BIND_ADDRESS, "0.0.0.0"));
		Map<String, String> introducing = Map.of("gossip.security.key", KEY, "gossip.security.accept-plaintext",
				"true");
		assertThat(changedBy(introducing))
			.isEqualTo(Map.of(Settings.KEY, KEY, Settings.ACCEPT_PLAINTEXT, true, Settings.BIND_ADDRESS, "0.0.0.0"));
	}

	@Test
	void allowingUnencryptedGossipOpensAllInterfaces() {
		assertThat(changedBy(Map.of("gossip.security.allow-unencrypted", "true")))
			.isEqualTo(Map.of(Settings.ALLOW_UNENCRYPTED, true, Settings.BIND_ADDRESS, "0.0.0.0"));
	}

	@Test
	void noSettingIsWithoutSuchATest() {
		List<Object> tested = new ArrayList<>(
				List.of(Settings.PRESET, Settings.METADATA, Settings.STATE_DIRECTORY, Settings.PORT, Settings.KEY,
						Settings.PREVIOUS_KEY, Settings.ACCEPT_PLAINTEXT, Settings.ALLOW_UNENCRYPTED));
		Stream.concat(settings(), advancedSettings()).forEach((arguments) -> tested.add(arguments.get()[0]));
		assertThat(tested).containsExactlyInAnyOrderElementsOf(Setting.all());
	}

	@Test
	void anUnsetPortTriesTenFrom7946() {
		GossipConfig config = config(Map.of());
		assertThat(config.get(Settings.PORT)).isEqualTo(7946);
		assertThat(config.get(Settings.PORT_RANGE)).isEqualTo(10);
	}

	@Test
	void aSetPortIsTheOnlyOneTried() {
		GossipConfig config = config(Map.of("gossip.transport.port", "7000"));
		assertThat(config.get(Settings.PORT)).isEqualTo(7000);
		assertThat(config.get(Settings.PORT_RANGE)).isEqualTo(1);
		assertThat(config(Map.of("gossip.transport.port", "7946")).get(Settings.PORT_RANGE)).isEqualTo(1);
	}

	@Test
	void anEmptyNameAndAnEmptyAdvertisedAddressAreUnset() {
		GossipConfig config = config(Map.of("gossip.node.name", "", "gossip.transport.advertise-address", ""));
		assertThat(config.find(Settings.NODE_NAME).orElse(null)).isNull();
		assertThat(config.find(Settings.ADVERTISE_ADDRESS).orElse(null)).isNull();
	}

	@Test
	void aGivenServiceWinsOverTheNameOfTheApplication() {
		assertThat(config(Map.of("gossip.node.service", "mine")).get(Settings.SERVICE)).isEqualTo("mine");
		assertThat(config(Map.of("gossip.node.service", " ")).get(Settings.SERVICE)).isEqualTo("a-service");
	}

	@Test
	void aSizeBeyondAnIntIsAnInvalidSettingAndDoesNotWrapAround() {
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> config(Map.of("gossip.advanced.transport.max-frame-size", "4GB")))
			.satisfies((ex) -> assertThat(ex.setting()).isEqualTo("advanced.transport.max-frame-size"));
	}

	/** Returns the configuration of an application called {@code a-service}. */
	static GossipConfig config(Map<String, String> properties) {
		MockEnvironment environment = new MockEnvironment().withProperty("spring.application.name", "a-service");
		properties.forEach(environment::setProperty);
		return config(environment);
	}

	private static GossipConfig config(Environment environment) {
		GossipProperties bound = Binder.get(environment).bindOrCreate("gossip", GossipProperties.class);
		GossipConfig.Builder builder = GossipConfig.builder();
		new PropertiesGossipConfigCustomizer(environment, bound, null).customize(builder);
		return builder.build();
	}

	private static Map<Setting<?>, Object> changedBy(Map<String, String> properties) {
		return differences(config(Map.of()), config(properties));
	}

	/** Returns the values in which the second configuration differs from the first. */
	static Map<Setting<?>, Object> differences(GossipConfig before, GossipConfig after) {
		Map<Setting<?>, Object> differences = new LinkedHashMap<>();
		Setting.all()
			.stream()
			.filter((setting) -> !before.find(setting).equals(after.find(setting)))
			.forEach((setting) -> differences.put(setting, after.find(setting).orElse(null)));
		return differences;
	}

	private static <T> Arguments of(Setting<T> setting, String text, T value) {
		return arguments(setting, text, value);
	}

}
