package io.gossip.boot.autoconfigure;

import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

import io.gossip.config.AntiEntropyMode;
import io.gossip.config.GossipConfig;
import io.gossip.GossipException.InvalidSetting;
import io.gossip.config.NodeSettings;
import io.gossip.config.SecuritySettings;
import io.gossip.config.TransportSettings;
import io.gossip.Zone;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.params.provider.Arguments.arguments;

class PropertyMappingTests {

	private static final String KEY = "AwoRGB8mLTQ7QklQV15lbHN6gYiPlp2kq7K5wMfO1dw=";

	private static final String OTHER_KEY = "BAsSGSAnLjU8Q0pRWF9mbXR7gomQl56lrLO6wcjP1t0=";

	/**
	 * Returns properties, each with a value that is not its default and the only setting
	 * that it changes.
	 */
	static Stream<Arguments> properties() {
		return Stream.of(of("cluster", "blue", (b) -> b.node((n) -> n.withCluster("blue"))),
				of("node.name", "n1", (b) -> b.node((n) -> n.withName("n1"))),
				of("node.zone", "eu-1", (b) -> b.node((n) -> n.withZone(new Zone("eu-1")))),
				of("node.metadata.version", "2", (b) -> b.node((n) -> n.withMetadata(with(n, "version", "2")))),
				of("transport.bind-address", "127.0.0.1", (b) -> b.transport((t) -> t.withBindAddress("127.0.0.1"))),
				of("transport.port", "7000", (b) -> b.transport((t) -> t.withPort(7000).withPortRange(1))),
				of("transport.port-range", "3", (b) -> b.transport((t) -> t.withPortRange(3))),
				of("transport.advertise-address", "10.0.0.1",
						(b) -> b.transport((t) -> t.withAdvertiseAddress("10.0.0.1"))),
				of("transport.advertise-port", "7001", (b) -> b.transport((t) -> t.withAdvertisePort(7001))),
				of("transport.max-datagram-size", "1200", (b) -> b.transport((t) -> t.withMaxDatagramSize(1200))),
				of("transport.max-frame-size", "128KB", (b) -> b.transport((t) -> t.withMaxFrameSize(128 * 1024))),
				of("transport.max-connections", "99", (b) -> b.transport((t) -> t.withMaxConnections(99))),
				of("transport.connect-timeout", "1500ms",
						(b) -> b.transport((t) -> t.withConnectTimeout(Duration.ofMillis(1500)))),
				of("transport.idle-timeout", "1m", (b) -> b.transport((t) -> t.withIdleTimeout(Duration.ofMinutes(1)))),
				of("join.initial-retry-interval", "700ms",
						(b) -> b.join((j) -> j.withInitialRetryInterval(Duration.ofMillis(700)))),
				of("join.max-retry-interval", "40s",
						(b) -> b.join((j) -> j.withMaxRetryInterval(Duration.ofSeconds(40)))),
				of("join.max-snapshot-traffic-per-second", "2MB",
						(b) -> b.join((j) -> j.withMaxSnapshotTrafficPerSecond(2 * 1024 * 1024))),
				of("join.attempt-timeout", "4s", (b) -> b.join((j) -> j.withAttemptTimeout(Duration.ofSeconds(4)))),
				of("failure-detection.probe-interval", "3s",
						(b) -> b.failureDetection((f) -> f.withProbeInterval(Duration.ofSeconds(3)))),
				of("failure-detection.probe-timeout", "300ms",
						(b) -> b.failureDetection((f) -> f.withProbeTimeout(Duration.ofMillis(300)))),
				of("failure-detection.indirect-probes", "5", (b) -> b.failureDetection((f) -> f.withIndirectProbes(5))),
				of("failure-detection.tolerated-pause", "10s",
						(b) -> b.failureDetection((f) -> f.withToleratedPause(Duration.ofSeconds(10)))),
				of("failure-detection.max-suspicion-factor", "7",
						(b) -> b.failureDetection((f) -> f.withMaxSuspicionFactor(7))),
				of("failure-detection.suspicion-confirmations", "4",
						(b) -> b.failureDetection((f) -> f.withSuspicionConfirmations(4))),
				of("failure-detection.max-local-health", "9",
						(b) -> b.failureDetection((f) -> f.withMaxLocalHealth(9))),
				of("failure-detection.zone-unreachable-timeout", "1m",
						(b) -> b.failureDetection((f) -> f.withZoneUnreachableTimeout(Duration.ofMinutes(1)))),
				of("failure-detection.max-announced-pause", "40s",
						(b) -> b.failureDetection((f) -> f.withMaxAnnouncedPause(Duration.ofSeconds(40)))),
				of("dissemination.gossip-interval", "100ms",
						(b) -> b.dissemination((d) -> d.withGossipInterval(Duration.ofMillis(100)))),
				of("dissemination.gossip-fanout", "4", (b) -> b.dissemination((d) -> d.withGossipFanout(4))),
				of("dissemination.eager-fanout", "5", (b) -> b.dissemination((d) -> d.withEagerFanout(5))),
				of("dissemination.eager-delay", "6ms",
						(b) -> b.dissemination((d) -> d.withEagerDelay(Duration.ofMillis(6)))),
				of("dissemination.max-traffic-per-second", "1MB",
						(b) -> b.dissemination((d) -> d.withMaxTrafficPerSecond(1024 * 1024))),
				of("dissemination.max-sends", "7", (b) -> b.dissemination((d) -> d.withMaxSends(7))),
				of("anti-entropy.mode", "pull", (b) -> b.antiEntropy((a) -> a.withMode(AntiEntropyMode.PULL))),
				of("dissemination.cross-zone-share", "0.15", (b) -> b.dissemination((d) -> d.withCrossZoneShare(0.15))),
				of("anti-entropy.max-traffic-per-second", "9000B",
						(b) -> b.antiEntropy((a) -> a.withMaxTrafficPerSecond(9000))),
				of("anti-entropy.interval", "45s", (b) -> b.antiEntropy((a) -> a.withInterval(Duration.ofSeconds(45)))),
				of("anti-entropy.divergence-delay", "3s",
						(b) -> b.antiEntropy((a) -> a.withDivergenceDelay(Duration.ofSeconds(3)))),
				of("healing.interval", "11s", (b) -> b.healing((h) -> h.withInterval(Duration.ofSeconds(11)))),
				of("healing.retention", "12h", (b) -> b.healing((h) -> h.withRetention(Duration.ofHours(12)))),
				of("leave.timeout", "2s", (b) -> b.leave((l) -> l.withTimeout(Duration.ofSeconds(2)))));
	}

	/** Returns the same for the limits. */
	static Stream<Arguments> limits() {
		return Stream.of(of("limits.max-members", "500", (b) -> b.limits((l) -> l.withMaxMembers(500))),
				of("limits.max-rumors", "501", (b) -> b.limits((l) -> l.withMaxRumors(501))),
				of("limits.max-tombstones", "502", (b) -> b.limits((l) -> l.withMaxTombstones(502))),
				of("limits.max-metadata-size", "1KB", (b) -> b.limits((l) -> l.withMaxMetadataSize(1024))),
				of("limits.max-suspicions", "503", (b) -> b.limits((l) -> l.withMaxSuspicions(503))),
				of("limits.max-corrections-per-second", "504",
						(b) -> b.limits((l) -> l.withMaxCorrectionsPerSecond(504))),
				of("limits.max-queued-events", "505", (b) -> b.limits((l) -> l.withMaxQueuedEvents(505))),
				of("limits.max-broadcasts-per-second", "506",
						(b) -> b.limits((l) -> l.withMaxBroadcastsPerSecond(506))),
				of("limits.max-queued-broadcasts", "507", (b) -> b.limits((l) -> l.withMaxQueuedBroadcasts(507))),
				of("limits.max-queued-messages", "508", (b) -> b.limits((l) -> l.withMaxQueuedMessages(508))));
	}

	@ParameterizedTest(name = "gossip.{0}={1}")
	@MethodSource({ "properties", "limits" })
	void aPropertyChangesItsSettingAndNoOther(String name, String value,
			Function<GossipConfig.Builder, GossipConfig.Builder> change) {
		GossipConfig expected = change.apply(config(Map.of()).toBuilder()).build();
		assertThat(config(Map.of("gossip." + name, value))).isEqualTo(expected).isNotEqualTo(config(Map.of()));
	}

	@Test
	void aStateDirectoryIsThatOfANodeWithAName() {
		GossipConfig config = config(Map.of("gossip.node.name", "n1", "gossip.node.state-directory", "kept/here"));
		assertThat(config.node().stateDirectory()).isEqualTo(Path.of("kept/here"));
		assertThat(config(Map.of("gossip.node.state-directory", "")).node().stateDirectory()).isNull();
		assertThatExceptionOfType(InvalidSetting.class)
			.isThrownBy(() -> config(Map.of("gossip.node.state-directory", "kept/here")))
			.satisfies((ex) -> assertThat(ex.setting()).isEqualTo("node.state-directory"))
			.withMessageContaining("node.name");
		assertThatExceptionOfType(InvalidSetting.class)
			.isThrownBy(() -> config(Map.of("gossip.node.name", "n1", "gossip.node.state-directory", "a\0b")))
			.satisfies((ex) -> assertThat(ex.setting()).isEqualTo("node.state-directory"));
	}

	@Test
	void theKeysOfTheClusterAreThoseOfTheProperties() {
		Map<String, String> changing = Map.of("gossip.security.key", KEY, "gossip.security.previous-key", OTHER_KEY);
		assertThat(config(changing).security()).isEqualTo(new SecuritySettings(KEY, OTHER_KEY, false, null));
		Map<String, String> sealing = Map.of("gossip.security.key", KEY, "gossip.security.accept-plaintext", "true");
		assertThat(config(sealing).security()).isEqualTo(new SecuritySettings(KEY, null, true, null));
	}

	@Test
	void noPropertyIsWithoutSuchATest() {
		Map<String, String> tested = new LinkedHashMap<>();
		Stream.concat(properties(), limits()).forEach((arguments) -> tested.put("gossip." + arguments.get()[0], ""));
		tested.put("gossip.node.metadata", "");
		tested.put("gossip.node.state-directory", "");
		List.of("key", "previous-key", "accept-plaintext", "ssl.bundle")
			.forEach((name) -> tested.put("gossip.security." + name, ""));
		propertiesOfTheModule().forEach((name) -> tested.put(name, ""));
		assertThat(PropertyTable.properties()).extracting(PropertyTable.Property::name)
			.filteredOn((name) -> name.startsWith("gossip."))
			.isSubsetOf(tested.keySet());
	}

	@Test
	void anUnsetPortTriesTenFrom7946() {
		TransportSettings transport = config(Map.of()).transport();
		assertThat(transport.port()).isEqualTo(7946);
		assertThat(transport.portRange()).isEqualTo(10);
	}

	@Test
	void aSetPortIsTheOnlyOneTried() {
		TransportSettings transport = config(Map.of("gossip.transport.port", "7946")).transport();
		assertThat(transport.port()).isEqualTo(7946);
		assertThat(transport.portRange()).isEqualTo(1);
	}

	@Test
	void anEmptyNameAndAnEmptyAdvertisedAddressAreUnset() {
		GossipConfig config = config(Map.of("gossip.node.name", "", "gossip.transport.advertise-address", ""));
		assertThat(config.node().name()).isNull();
		assertThat(config.transport().advertiseAddress()).isNull();
	}

	@Test
	void aGivenServiceWinsOverTheNameOfTheApplication() {
		assertThat(config(Map.of("gossip.node.metadata.service", "mine")).node().metadata())
			.containsExactly(Map.entry("service", "mine"));
	}

	@Test
	void aSizeBeyondAnIntIsAnInvalidSettingAndDoesNotWrapAround() {
		assertThatExceptionOfType(InvalidSetting.class)
			.isThrownBy(() -> config(Map.of("gossip.transport.max-frame-size", "4GB")))
			.satisfies((ex) -> assertThat(ex.setting()).isEqualTo("transport.max-frame-size"));
	}

	/**
	 * Returns the properties that are no setting of the core. Other tests check their
	 * effects.
	 */
	static List<String> propertiesOfTheModule() {
		return List.of("gossip.cache.names", "gossip.discovery.balancing", "gossip.discovery.enabled",
				"gossip.discovery.order", "gossip.discovery.readiness", "gossip.enabled", "gossip.endpoint.max-events",
				"gossip.endpoint.page", "gossip.gauges.max-age", "gossip.gauges.meters",
				"gossip.health.diverged-status", "gossip.health.divergence-delay", "gossip.health.divergence-threshold",
				"gossip.health.isolated-status", "gossip.join.required", "gossip.join.timeout",
				"gossip.leave.drain-delay", "gossip.revocation.store", "gossip.revocation.interval",
				"gossip.revocation.jdbc.initialize-schema", "gossip.revocation.max-age",
				"gossip.revocation.when-unconfirmed", "gossip.revocation.zookeeper.connect-string", "gossip.seeds",
				"gossip.seeds-file", "gossip.sentinels", "gossip.test.isolated", "gossip.test.seed-beans");
	}

	private static GossipConfig config(Map<String, String> properties) {
		return ConfigurationMetadataTests.config(properties);
	}

	private static SortedMap<String, String> with(NodeSettings node, String key, String value) {
		SortedMap<String, String> metadata = new TreeMap<>(node.metadata());
		metadata.put(key, value);
		return metadata;
	}

	private static Arguments of(String name, String value,
			Function<GossipConfig.Builder, GossipConfig.Builder> change) {
		return arguments(name, value, change);
	}

}
