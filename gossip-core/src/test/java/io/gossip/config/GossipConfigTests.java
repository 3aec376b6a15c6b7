package io.gossip.config;

import java.time.Duration;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class GossipConfigTests {

	static Stream<Range<?>> ranges() {
		return Stream.of(number("transport.port", 0, 65535, (b, v) -> b.set(Settings.PORT, v)),
				number("transport.port-range", 1, 1000, (b, v) -> b.set(Settings.PORT_RANGE, v)),
				number("transport.advertise-port", 0, 65535, (b, v) -> b.set(Settings.ADVERTISE_PORT, v)),
				number("advanced.transport.max-datagram-size", 576, 8192,
						(b, v) -> b.set(AdvancedSettings.MAX_DATAGRAM_SIZE, v)),
				number("advanced.transport.max-frame-size", 24 * 1024, 1 << 20,
						(b, v) -> b.set(AdvancedSettings.MAX_FRAME_SIZE, v)),
				number("advanced.transport.max-connections", 2, 65536,
						(b, v) -> b.set(AdvancedSettings.MAX_CONNECTIONS, v)),
				time("advanced.transport.connect-timeout", "PT0.01S", "PT5M",
						(b, v) -> b.set(AdvancedSettings.CONNECT_TIMEOUT, v)),
				time("advanced.transport.idle-timeout", "PT0.1S", "PT24H",
						(b, v) -> b.set(AdvancedSettings.IDLE_TIMEOUT, v)),
				time("advanced.join.initial-retry-interval", "PT0.01S", "PT24H",
						(b, v) -> b.set(AdvancedSettings.JOIN_MAX_RETRY_INTERVAL, Duration.ofDays(1))
							.set(AdvancedSettings.JOIN_INITIAL_RETRY_INTERVAL, v)),
				time("advanced.join.max-retry-interval", "PT0.5S", "PT24H",
						(b, v) -> b.set(AdvancedSettings.JOIN_MAX_RETRY_INTERVAL, v)),
				number("advanced.join.max-snapshot-traffic-per-second", 65_536, 1 << 30,
						(b, v) -> b.set(AdvancedSettings.MAX_SNAPSHOT_TRAFFIC, v)),
				time("advanced.join.attempt-timeout", "PT0.01S", "PT24H",
						(b, v) -> b.set(AdvancedSettings.JOIN_ATTEMPT_TIMEOUT, v)),
				time("failure-detection.probe-interval", "PT0.01S", "PT10M",
						(b, v) -> b.set(AdvancedSettings.PROBE_TIMEOUT, Duration.ofMillis(1))
							.set(Settings.PROBE_INTERVAL, v)),
				number("advanced.failure-detection.indirect-probes", 0, 16,
						(b, v) -> b.set(AdvancedSettings.INDIRECT_PROBES, v)),
				time("failure-detection.tolerated-pause", "PT0S", "PT10M",
						(b, v) -> b.set(Settings.TOLERATED_PAUSE, v)),
				number("advanced.failure-detection.max-suspicion-factor", 1, 100,
						(b, v) -> b.set(AdvancedSettings.MAX_SUSPICION_FACTOR, v)),
				number("advanced.failure-detection.suspicion-confirmations", 0, 8,
						(b, v) -> b.set(AdvancedSettings.SUSPICION_CONFIRMATIONS, v)),
				number("advanced.failure-detection.max-local-health", 0, 32,
						(b, v) -> b.set(AdvancedSettings.MAX_LOCAL_HEALTH, v)),
				time("failure-detection.zone-unreachable-timeout", "PT0S", "PT24H",
						(b, v) -> b.set(Settings.ZONE_UNREACHABLE_TIMEOUT, v)),
				time("advanced.dissemination.gossip-interval", "PT0.01S", "PT1M",
						(b, v) -> b.set(AdvancedSettings.GOSSIP_INTERVAL, v)),
				number("advanced.dissemination.gossip-fanout", 1, 16,
						(b, v) -> b.set(AdvancedSettings.GOSSIP_FANOUT, v)),
				number("advanced.dissemination.eager-fanout", 0, 16, (b, v) -> b.set(AdvancedSettings.EAGER_FANOUT, v)),
				time("advanced.dissemination.eager-delay", "PT0S", "PT0.2S",
						(b, v) -> b.set(AdvancedSettings.EAGER_DELAY, v)),
				number("advanced.dissemination.max-sends", 0, 64, (b, v) -> b.set(AdvancedSettings.MAX_SENDS, v)),
				time("advanced.anti-entropy.interval", "PT0S", "PT24H",
						(b, v) -> b.set(AdvancedSettings.ANTI_ENTROPY_INTERVAL, v)),
				time("advanced.anti-entropy.divergence-delay", "PT0.1S", "PT24H",
						(b, v) -> b.set(AdvancedSettings.DIVERGENCE_DELAY, v)),
				time("advanced.failure-detection.max-announced-pause", "PT0S", "PT1H",
						(b, v) -> b.set(AdvancedSettings.MAX_ANNOUNCED_PAUSE, v)),
				number("advanced.dissemination.max-traffic-per-second", 1024, 1 << 30,
						(b, v) -> b.set(AdvancedSettings.MAX_RUMOR_TRAFFIC, v)),
				number("advanced.anti-entropy.max-traffic-per-second", 1024, 1 << 30,
						(b, v) -> b.set(AdvancedSettings.MAX_SYNC_TRAFFIC, v)),
				time("advanced.healing.interval", "PT0.1S", "PT24H",
						(b, v) -> b.set(AdvancedSettings.HEALING_INTERVAL, v)),
				time("advanced.healing.retention", "PT1M", "PT480H", (b, v) -> b.set(AdvancedSettings.RETENTION, v)),
				time("leave.timeout", "PT0S", "PT10M", (b, v) -> b.set(Settings.LEAVE_TIMEOUT, v)));
	}

	static Stream<Range<?>> limits() {
		return Stream.of(
				number("advanced.limits.max-members", 2, 1_000_000, (b, v) -> b.set(AdvancedSettings.MAX_MEMBERS, v)),
				number("advanced.limits.max-rumors", 16, 1_000_000, (b, v) -> b.set(AdvancedSettings.MAX_RUMORS, v)),
				number("advanced.limits.max-tombstones", 1, 1_000_000,
						(b, v) -> b.set(AdvancedSettings.MAX_TOMBSTONES, v)),
				number("advanced.limits.max-metadata-size", 0, 6144,
						(b, v) -> b.set(AdvancedSettings.MAX_METADATA_SIZE, v)),
				number("advanced.limits.max-suspicions", 1, 1_000_000,
						(b, v) -> b.set(AdvancedSettings.MAX_SUSPICIONS, v)),
				number("advanced.limits.max-corrections-per-second", 1, 100_000,
						(b, v) -> b.set(AdvancedSettings.MAX_CORRECTIONS_PER_SECOND, v)),
				number("advanced.limits.max-queued-events", 16, 10_000_000,
						(b, v) -> b.set(AdvancedSettings.MAX_QUEUED_EVENTS, v)),
				number("advanced.limits.max-broadcasts-per-second", 1, 10_000,
						(b, v) -> b.set(AdvancedSettings.MAX_BROADCASTS_PER_SECOND, v)),
				number("advanced.limits.max-queued-broadcasts", 4, 4_096,
						(b, v) -> b.set(AdvancedSettings.MAX_QUEUED_BROADCASTS, v)),
				number("advanced.limits.max-queued-messages", 16, 1_000_000,
						(b, v) -> b.set(AdvancedSettings.MAX_QUEUED_MESSAGES, v)));
	}

	@ParameterizedTest
	@MethodSource({ "ranges", "limits" })
	void aNumberOrDurationMustBeWithinItsRange(Range<?> range) {
		assertThat(range.low.get()).isNotNull();
		assertThat(range.high.get()).isNotNull();
		assertThatExceptionOfType(InvalidSettingException.class).isThrownBy(range.below::get)
			.satisfies((failure) -> range.names(failure, range.belowText));
		assertThatExceptionOfType(InvalidSettingException.class).isThrownBy(range.above::get)
			.satisfies((failure) -> range.names(failure, range.aboveText));
	}

	@ParameterizedTest
	@ValueSource(doubles = { 0, 0.009, 1.01, 25, Double.NaN })
	void theCrossZoneShareMustBeBetweenOneHundredthAndOne(double wrong) {
		assertThatExceptionOfType(InvalidSettingException.class).isThrownBy(() -> crossZoneShare(wrong))
			.withMessageContaining("advanced.dissemination.cross-zone-share")
			.withMessageContaining("must be within 0.01 to 1");
		assertThat(crossZoneShare(0.01)).isNotNull();
		assertThat(crossZoneShare(1)).isNotNull();
	}

	private static GossipConfig crossZoneShare(double share) {
		return GossipConfig.builder().set(AdvancedSettings.CROSS_ZONE_SHARE, share).build();
	}

	static Stream<Bad> texts() {
		String long129 = "ä".repeat(64) + "x";
		SortedMap<String, String> crowd = new TreeMap<>();
		for (int i = 0; i < 257; i++) {
			crowd.put("k" + i, "");
		}
		return Stream.of(new Bad("cluster", "''", (b) -> b.set(Settings.CLUSTER, "")),
				new Bad("cluster", long129, (b) -> b.set(Settings.CLUSTER, long129)),
				new Bad("cluster", "a\u0007", (b) -> b.set(Settings.CLUSTER, "a\u0007")),
				new Bad("node.name", "''", (b) -> b.set(Settings.NODE_NAME, "")),
				new Bad("node.name", long129, (b) -> b.set(Settings.NODE_NAME, long129)),
				new Bad("node.zone", "z".repeat(65), (b) -> b.set(Settings.ZONE, "z".repeat(65))),
				new Bad("node.metadata", "''", (b) -> metadata(b, Map.of("", "v"))),
				new Bad("node.metadata", "k".repeat(256), (b) -> metadata(b, Map.of("k".repeat(256), "v"))),
				new Bad("node.metadata", "4101 bytes", (b) -> metadata(b, Map.of("k", "v".repeat(4096)))),
				new Bad("node.metadata", "257 entries", (b) -> metadata(b, crowd)),
				new Bad("transport.bind-address", "''", (b) -> b.set(Settings.BIND_ADDRESS, "")),
				new Bad("transport.port-range", "3", (b) -> b.set(Settings.PORT, 65534).set(Settings.PORT_RANGE, 3)));
	}

	@ParameterizedTest
	@MethodSource("texts")
	void aTextMustFitTheWireFormat(Bad bad) {
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> bad.change.apply(GossipConfig.builder()).build())
			.satisfies((failure) -> {
				assertThat(failure.setting()).isEqualTo(bad.setting);
				assertThat(failure.value()).contains(bad.value);
				assertThat(failure.rule()).startsWith("must ");
				assertThat(failure).hasMessageContainingAll(bad.setting, bad.value, failure.rule());
			});
	}

	@Test
	void settingsThatDependOnEachOtherAreCheckedTogether() {
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> GossipConfig.builder().set(AdvancedSettings.PROBE_TIMEOUT, Duration.ofSeconds(1)).build())
			.withMessage("Setting 'advanced.failure-detection.probe-timeout' is 1s: it must not exceed half of "
					+ "failure-detection.probe-interval, which is 1s; "
					+ "lengthen the interval or shorten the timeout");
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> GossipConfig.builder().set(AdvancedSettings.PROBE_TIMEOUT, Duration.ZERO).build())
			.withMessageContaining("advanced.failure-detection.probe-timeout");
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> GossipConfig.builder()
				.set(AdvancedSettings.JOIN_INITIAL_RETRY_INTERVAL, Duration.ofSeconds(31))
				.build())
			.withMessage("Setting 'advanced.join.max-retry-interval' is 30s: it must be at least "
					+ "advanced.join.initial-retry-interval, which is 31s");
	}

	@Test
	void theDefaultsAreValidAndToBuilderKeepsAllSettings() {
		GossipConfig defaults = GossipConfig.defaults();
		assertSameSettings(defaults.toBuilder().build(), defaults);
		GossipConfig changed = defaults.toBuilder()
			.set(Settings.NODE_NAME, "x")
			.set(Settings.ZONE, "z")
			.set(Settings.PORT, 1)
			.set(Settings.ADVERTISE_ADDRESS, "h")
			.build();
		assertThat(changed.get(Settings.NODE_NAME)).isEqualTo("x");
		assertSameSettings(changed.toBuilder().build(), changed);
		assertSameSettings(changed.toBuilder()
			.set(Settings.NODE_NAME, null)
			.set(Settings.ZONE, null)
			.set(Settings.PORT, null)
			.set(Settings.ADVERTISE_ADDRESS, null)
			.build(), defaults);
	}

	private static void assertSameSettings(GossipConfig actual, GossipConfig expected) {
		assertThat(Setting.all())
			.allSatisfy((setting) -> assertThat(actual.find(setting)).isEqualTo(expected.find(setting)));
	}

	@Test
	void aSettingWithoutADefaultCanBeFoundButNotGot() {
		assertThat(GossipConfig.defaults().find(Settings.NODE_NAME)).isEmpty();
		assertThatExceptionOfType(NoSuchElementException.class)
			.isThrownBy(() -> GossipConfig.defaults().get(Settings.NODE_NAME))
			.withMessageContaining("node.name");
	}

	@Test
	void aNodeTriesTenPortsUnlessItsPortIsSet() {
		assertThat(GossipConfig.defaults().get(Settings.PORT_RANGE)).isEqualTo(10);
		assertThat(GossipConfig.builder().set(Settings.PORT, 7946).build().get(Settings.PORT_RANGE)).isOne();
	}

	@Test
	void aValueOutsideItsRangeIsRejectedWhenItIsSet() {
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> GossipConfig.builder().set(Settings.PORT, -1));
	}

	@Test
	void theMaximumAgeOfRevocationsIsLongerThanTheirInterval() {
		Duration often = Duration.ofMillis(100);
		GossipConfig.Builder builder = GossipConfig.builder()
			.set(Settings.REVOCATION_INTERVAL, often)
			.set(Settings.REVOCATION_MAX_AGE, often);
		assertThatExceptionOfType(InvalidSettingException.class).isThrownBy(builder::build)
			.withMessageContaining("revocation.max-age");
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> builder.set(Settings.REVOCATION_INTERVAL, Duration.ofMillis(99)))
			.withMessageContaining("revocation.interval");
	}

	@Test
	void theLongestTextsAndTheLargestMetadataAreAccepted() {
		GossipConfig config = metadata(GossipConfig.builder(), Map.of("k".repeat(255), "v".repeat(4096 - 4 - 255)))
			.set(Settings.CLUSTER, "c".repeat(128))
			.set(Settings.NODE_NAME, "ä".repeat(64))
			.set(Settings.ZONE, "z".repeat(64))
			.build();
		assertThat(config.get(Settings.METADATA)).hasSize(1);
	}

	@Test
	void changingTheMetadataMapLaterDoesNotChangeTheSettings() {
		SortedMap<String, String> metadata = new TreeMap<>(Map.of("k", "v"));
		GossipConfig config = GossipConfig.builder().set(Settings.METADATA, metadata).build();
		metadata.put("k", "changed");
		assertThat(config.get(Settings.METADATA)).isEqualTo(Map.of("k", "v"));
	}

	private static GossipConfig.Builder metadata(GossipConfig.Builder builder, Map<String, String> metadata) {
		return builder.set(Settings.METADATA, new TreeMap<>(metadata));
	}

	private static Range<Integer> number(String setting, int low, int high, Change<Integer> change) {
		return new Range<>(setting, low, high, low - 1, high + 1, String.valueOf(low - 1), String.valueOf(high + 1),
				change);
	}

	private static Range<Duration> time(String setting, String lowText, String highText, Change<Duration> change) {
		Duration low = Duration.parse(lowText);
		Duration high = Duration.parse(highText);
		return new Range<>(setting, low, high, low.minusNanos(1), high.plusNanos(1), low.minusNanos(1).toNanos() + "ns",
				high.plusNanos(1).toNanos() + "ns", change);
	}

	@FunctionalInterface
	private interface Change<V> {

		GossipConfig.Builder apply(GossipConfig.Builder builder, V value);

	}

	@FunctionalInterface
	private interface Attempt {

		GossipConfig get();

	}

	/** A setting with its lowest and its highest valid value. */
	private static final class Range<V> {

		private final String setting;

		private final Attempt low;

		private final Attempt high;

		private final Attempt below;

		private final Attempt above;

		private final String belowText;

		private final String aboveText;

		Range(String setting, V low, V high, V below, V above, String belowText, String aboveText, Change<V> change) {
			this.setting = setting;
			this.low = () -> change.apply(GossipConfig.builder(), low).build();
			this.high = () -> change.apply(GossipConfig.builder(), high).build();
			this.below = () -> change.apply(GossipConfig.builder(), below).build();
			this.above = () -> change.apply(GossipConfig.builder(), above).build();
			this.belowText = belowText;
			this.aboveText = aboveText;
		}

		void names(InvalidSettingException failure, String value) {
			assertThat(failure.setting()).isEqualTo(this.setting);
			assertThat(failure.value()).isEqualTo(value);
			assertThat(failure.rule()).startsWith("must ");
			assertThat(failure).hasMessageContainingAll(this.setting, value, failure.rule());
		}

		@Override
		public String toString() {
			return this.setting;
		}

	}

	private record Bad(String setting, String value, Function<GossipConfig.Builder, GossipConfig.Builder> change) {
	}

}
