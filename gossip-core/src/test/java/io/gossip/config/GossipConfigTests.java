package io.gossip.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

import io.gossip.GossipException;
import io.gossip.Zone;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class GossipConfigTests {

	static Stream<Range<?>> ranges() {
		return Stream.of(number("transport.port", 0, 65535, (b, v) -> b.transport((t) -> t.withPort(v))),
				number("transport.port-range", 1, 1000, (b, v) -> b.transport((t) -> t.withPortRange(v))),
				number("transport.advertise-port", 0, 65535, (b, v) -> b.transport((t) -> t.withAdvertisePort(v))),
				number("transport.max-datagram-size", 576, 8192,
						(b, v) -> b.transport((t) -> t.withMaxDatagramSize(v))),
				number("transport.max-frame-size", 24 * 1024, 1 << 20,
						(b, v) -> b.transport((t) -> t.withMaxFrameSize(v))),
				number("transport.max-connections", 2, 65536, (b, v) -> b.transport((t) -> t.withMaxConnections(v))),
				time("transport.connect-timeout", "PT0.01S", "PT5M",
						(b, v) -> b.transport((t) -> t.withConnectTimeout(v))),
				time("transport.idle-timeout", "PT0.1S", "PT24H", (b, v) -> b.transport((t) -> t.withIdleTimeout(v))),
				time("join.initial-retry-interval", "PT0.01S", "PT24H",
						(b, v) -> b
							.join((j) -> j.withMaxRetryInterval(Duration.ofDays(1)).withInitialRetryInterval(v))),
				time("join.max-retry-interval", "PT0.5S", "PT24H", (b, v) -> b.join((j) -> j.withMaxRetryInterval(v))),
				number("join.max-snapshot-traffic-per-second", 65_536, 1 << 30,
						(b, v) -> b.join((j) -> j.withMaxSnapshotTrafficPerSecond(v))),
				time("join.attempt-timeout", "PT0.01S", "PT24H", (b, v) -> b.join((j) -> j.withAttemptTimeout(v))),
				time("failure-detection.probe-interval", "PT0.01S", "PT10M",
						(b, v) -> b
							.failureDetection((d) -> d.withProbeTimeout(Duration.ofMillis(1)).withProbeInterval(v))),
				number("failure-detection.indirect-probes", 0, 16,
						(b, v) -> b.failureDetection((d) -> d.withIndirectProbes(v))),
				time("failure-detection.tolerated-pause", "PT0S", "PT10M",
						(b, v) -> b.failureDetection((d) -> d.withToleratedPause(v))),
				number("failure-detection.max-suspicion-factor", 1, 100,
						(b, v) -> b.failureDetection((d) -> d.withMaxSuspicionFactor(v))),
				number("failure-detection.suspicion-confirmations", 0, 8,
						(b, v) -> b.failureDetection((d) -> d.withSuspicionConfirmations(v))),
				number("failure-detection.max-local-health", 0, 32,
						(b, v) -> b.failureDetection((d) -> d.withMaxLocalHealth(v))),
				time("failure-detection.zone-unreachable-timeout", "PT0S", "PT24H",
						(b, v) -> b.failureDetection((d) -> d.withZoneUnreachableTimeout(v))),
				time("dissemination.gossip-interval", "PT0.01S", "PT1M",
						(b, v) -> b.dissemination((d) -> d.withGossipInterval(v))),
				number("dissemination.gossip-fanout", 1, 16, (b, v) -> b.dissemination((d) -> d.withGossipFanout(v))),
				number("dissemination.eager-fanout", 0, 16, (b, v) -> b.dissemination((d) -> d.withEagerFanout(v))),
				time("dissemination.eager-delay", "PT0S", "PT0.2S",
						(b, v) -> b.dissemination((d) -> d.withEagerDelay(v))),
				number("dissemination.max-sends", 0, 64, (b, v) -> b.dissemination((d) -> d.withMaxSends(v))),
				time("anti-entropy.interval", "PT0S", "PT24H", (b, v) -> b.antiEntropy((a) -> a.withInterval(v))),
				time("anti-entropy.divergence-delay", "PT0.1S", "PT24H",
						(b, v) -> b.antiEntropy((a) -> a.withDivergenceDelay(v))),
				time("failure-detection.max-announced-pause", "PT0S", "PT1H",
						(b, v) -> b.failureDetection((f) -> f.withMaxAnnouncedPause(v))),
				number("dissemination.max-traffic-per-second", 1024, 1 << 30,
						(b, v) -> b.dissemination((d) -> d.withMaxTrafficPerSecond(v))),
				number("anti-entropy.max-traffic-per-second", 1024, 1 << 30,
						(b, v) -> b.antiEntropy((a) -> a.withMaxTrafficPerSecond(v))),
				time("healing.interval", "PT0.1S", "PT24H", (b, v) -> b.healing((h) -> h.withInterval(v))),
				time("healing.retention", "PT1M", "PT480H", (b, v) -> b.healing((h) -> h.withRetention(v))),
				time("leave.timeout", "PT0S", "PT10M", (b, v) -> b.leave((l) -> l.withTimeout(v))));
	}

	static Stream<Range<?>> limits() {
		return Stream.of(number("limits.max-members", 2, 1_000_000, (b, v) -> b.limits((l) -> l.withMaxMembers(v))),
				number("limits.max-rumors", 16, 1_000_000, (b, v) -> b.limits((l) -> l.withMaxRumors(v))),
				number("limits.max-tombstones", 1, 1_000_000, (b, v) -> b.limits((l) -> l.withMaxTombstones(v))),
				number("limits.max-metadata-size", 0, 6144, (b, v) -> b.limits((l) -> l.withMaxMetadataSize(v))),
				number("limits.max-suspicions", 1, 1_000_000, (b, v) -> b.limits((l) -> l.withMaxSuspicions(v))),
				number("limits.max-corrections-per-second", 1, 100_000,
						(b, v) -> b.limits((l) -> l.withMaxCorrectionsPerSecond(v))),
				number("limits.max-queued-events", 16, 10_000_000, (b, v) -> b.limits((l) -> l.withMaxQueuedEvents(v))),
				number("limits.max-broadcasts-per-second", 1, 10_000,
						(b, v) -> b.limits((l) -> l.withMaxBroadcastsPerSecond(v))),
				number("limits.max-queued-broadcasts", 4, 4_096,
						(b, v) -> b.limits((l) -> l.withMaxQueuedBroadcasts(v))),
				number("limits.max-queued-messages", 16, 1_000_000,
						(b, v) -> b.limits((l) -> l.withMaxQueuedMessages(v))));
	}

	@ParameterizedTest
	@MethodSource({ "ranges", "limits" })
	void aNumberOrDurationMustBeWithinItsRange(Range<?> range) {
		assertThat(range.low.get()).isNotNull();
		assertThat(range.high.get()).isNotNull();
		assertThatExceptionOfType(GossipException.InvalidSetting.class).isThrownBy(range.below::get)
			.satisfies((failure) -> range.names(failure, range.belowText));
		assertThatExceptionOfType(GossipException.InvalidSetting.class).isThrownBy(range.above::get)
			.satisfies((failure) -> range.names(failure, range.aboveText));
	}

	@ParameterizedTest
	@ValueSource(doubles = { 0, 0.009, 1.01, 25, Double.NaN })
	void theCrossZoneShareMustBeBetweenOneHundredthAndOne(double wrong) {
		assertThatExceptionOfType(GossipException.InvalidSetting.class).isThrownBy(() -> crossZoneShare(wrong))
			.withMessageContaining("dissemination.cross-zone-share")
			.withMessageContaining("must be within 0.01 to 1");
		assertThat(crossZoneShare(0.01)).isNotNull();
		assertThat(crossZoneShare(1)).isNotNull();
	}

	private static GossipConfig crossZoneShare(double share) {
		return GossipConfig.builder().dissemination((settings) -> settings.withCrossZoneShare(share)).build();
	}

	static Stream<Bad> texts() {
		String long129 = "ä".repeat(64) + "x";
		SortedMap<String, String> crowd = new TreeMap<>();
		for (int i = 0; i < 257; i++) {
			crowd.put("k" + i, "");
		}
		return Stream.of(new Bad("cluster", "''", (b) -> b.node((n) -> n.withCluster(""))),
				new Bad("cluster", long129, (b) -> b.node((n) -> n.withCluster(long129))),
				new Bad("cluster", "a\u0007", (b) -> b.node((n) -> n.withCluster("a\u0007"))),
				new Bad("node.name", "''", (b) -> b.node((n) -> n.withName(""))),
				new Bad("node.name", long129, (b) -> b.node((n) -> n.withName(long129))),
				new Bad("node.state-directory", "'kept'", (b) -> b.node((n) -> n.withStateDirectory(Path.of("kept")))),
				new Bad("node.zone", "z".repeat(65), (b) -> b.node((n) -> n.withZone(new Zone("z".repeat(65))))),
				new Bad("node.metadata", "''", (b) -> metadata(b, Map.of("", "v"))),
				new Bad("node.metadata", "k".repeat(256), (b) -> metadata(b, Map.of("k".repeat(256), "v"))),
				new Bad("node.metadata", "4101 bytes", (b) -> metadata(b, Map.of("k", "v".repeat(4096)))),
				new Bad("node.metadata", "257 entries", (b) -> metadata(b, crowd)),
				new Bad("transport.bind-address", "''", (b) -> b.transport((t) -> t.withBindAddress(""))),
				new Bad("transport.port-range", "3", (b) -> b.transport((t) -> t.withPort(65534).withPortRange(3))));
	}

	@ParameterizedTest
	@MethodSource("texts")
	void aTextMustFitTheWireFormat(Bad bad) {
		assertThatExceptionOfType(GossipException.InvalidSetting.class)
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
		assertThatExceptionOfType(GossipException.InvalidSetting.class)
			.isThrownBy(() -> GossipConfig.builder()
				.failureDetection((settings) -> settings.withProbeTimeout(Duration.ofSeconds(1)))
				.build())
			.withMessage("Setting 'failure-detection.probe-timeout' is 1s: it must not exceed half of "
					+ "failure-detection.probe-interval, which is 1s, or helpers could not answer in time; "
					+ "lengthen the interval or shorten the timeout");
		assertThatExceptionOfType(GossipException.InvalidSetting.class)
			.isThrownBy(() -> GossipConfig.builder()
				.failureDetection((settings) -> settings.withProbeTimeout(Duration.ZERO))
				.build())
			.withMessageContaining("failure-detection.probe-timeout");
		assertThatExceptionOfType(GossipException.InvalidSetting.class)
			.isThrownBy(() -> GossipConfig.builder()
				.join((settings) -> settings.withInitialRetryInterval(Duration.ofSeconds(31)))
				.build())
			.withMessage("Setting 'join.max-retry-interval' is 30s: it must be within 31s to 24h");
	}

	@Test
	void theDefaultsAreValidAndToBuilderKeepsAllSettings() {
		GossipConfig defaults = GossipConfig.defaults();
		assertThat(defaults.toBuilder().build()).isEqualTo(defaults);
		GossipConfig changed = defaults.toBuilder()
			.node((node) -> node.withName("x").withZone(new Zone("z")))
			.transport((transport) -> transport.withPort(1).withAdvertiseAddress("h"))
			.build();
		assertThat(changed.node().name()).isEqualTo("x");
		assertThat(changed.toBuilder().build()).isEqualTo(changed);
		assertThat(changed.join()).isEqualTo(defaults.join());
	}

	@Test
	void theLongestTextsAndTheLargestMetadataAreAccepted() {
		GossipConfig config = metadata(GossipConfig.builder(), Map.of("k".repeat(255), "v".repeat(4096 - 4 - 255)))
			.node((node) -> node.withCluster("c".repeat(128))
				.withName("ä".repeat(64))
				.withZone(new Zone("z".repeat(64))))
			.build();
		assertThat(config.node().metadata()).hasSize(1);
	}

	@Test
	void changingTheMetadataMapLaterDoesNotChangeTheSettings() {
		SortedMap<String, String> metadata = new TreeMap<>(Map.of("k", "v"));
		GossipConfig config = GossipConfig.builder().node((node) -> node.withMetadata(metadata)).build();
		metadata.put("k", "changed");
		assertThat(config.node().metadata()).isEqualTo(Map.of("k", "v"));
	}

	private static GossipConfig.Builder metadata(GossipConfig.Builder builder, Map<String, String> metadata) {
		return builder.node((node) -> node.withMetadata(new TreeMap<>(metadata)));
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

		void names(GossipException.InvalidSetting failure, String value) {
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
