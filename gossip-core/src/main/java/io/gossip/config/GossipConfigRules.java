package io.gossip.config;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;

import io.gossip.GossipException.InvalidSetting;
import io.gossip.ServiceMetadata;

/** Checks that all settings of {@link GossipConfig} have valid values. */
final class GossipConfigRules {

	private static final Duration DAY = Duration.ofDays(1);

	private static final Duration TICK_MIN = Duration.ofMillis(10);

	/**
	 * The smallest traffic limit that can be configured, in bytes per second. Even with
	 * this limit, the largest packet is sent within seconds.
	 */
	private static final int RATE_MIN = 1 << 10;

	private static final int RATE_MAX = 1 << 30;

	private static final int NAME_BYTES_MAX = 128;

	private static final int ZONE_BYTES_MAX = 64;

	private static final int METADATA_ENTRIES_MAX = 256;

	private GossipConfigRules() {
	}

	static void check(NodeSettings node, TransportSettings transport, JoinSettings join,
			FailureDetectionSettings detection, DisseminationSettings dissemination, AntiEntropySettings antiEntropy,
			HealingSettings healing, LeaveSettings leave, LimitSettings limits) {
		// Check the limits first: the check of the node's metadata uses them.
		checkLimits(limits);
		checkNode(node, limits);
		checkTransport(transport);
		between("join.initial-retry-interval", join.initialRetryInterval(), TICK_MIN, DAY);
		between("join.max-retry-interval", join.maxRetryInterval(), join.initialRetryInterval(), DAY);
		between("join.attempt-timeout", join.attemptTimeout(), TICK_MIN, DAY);
		between("join.max-snapshot-traffic-per-second", join.maxSnapshotTrafficPerSecond(), 64 * 1024, 1 << 30);
		checkDetection(detection);
		between("dissemination.gossip-interval", dissemination.gossipInterval(), TICK_MIN, Duration.ofMinutes(1));
		between("dissemination.gossip-fanout", dissemination.gossipFanout(), 1, 16);
		between("dissemination.eager-fanout", dissemination.eagerFanout(), 0, 16);
		between("dissemination.eager-delay", dissemination.eagerDelay(), Duration.ZERO, dissemination.gossipInterval());
		between("dissemination.max-sends", dissemination.maxSends(), 0, 64);
		between("dissemination.max-traffic-per-second", dissemination.maxTrafficPerSecond(), RATE_MIN, RATE_MAX);
		if (!(dissemination.crossZoneShare() >= 0.01 && dissemination.crossZoneShare() <= 1)) {
			throw new InvalidSetting("dissemination.cross-zone-share", dissemination.crossZoneShare(),
					"must be within 0.01 to 1");
		}
		between("anti-entropy.interval", antiEntropy.interval(), Duration.ZERO, DAY);
		between("anti-entropy.divergence-delay", antiEntropy.divergenceDelay(), Duration.ofMillis(100), DAY);
		between("anti-entropy.max-traffic-per-second", antiEntropy.maxTrafficPerSecond(), RATE_MIN, RATE_MAX);
		between("healing.interval", healing.interval(), Duration.ofMillis(100), DAY);
		between("healing.retention", healing.retention(), Duration.ofMinutes(1), Duration.ofDays(20));
		between("leave.timeout", leave.timeout(), Duration.ZERO, Duration.ofMinutes(10));
	}

	private static void checkNode(NodeSettings node, LimitSettings limits) {
		text("cluster", node.cluster(), 1, NAME_BYTES_MAX);
		if (node.name() != null) {
			text("node.name", node.name(), 1, NAME_BYTES_MAX);
		}
		else if (node.stateDirectory() != null) {
			throw new InvalidSetting("node.state-directory", "'" + node.stateDirectory() + "'",
					"must not be set without node.name: a node without a name has a new identity in each process,"
							+ " so it has no state to keep; set a name that is stable over restarts,"
							+ " or remove the directory");
		}
		text("node.zone", node.zone().name(), 0, ZONE_BYTES_MAX);
		if (node.metadata().size() > METADATA_ENTRIES_MAX) {
			throw new InvalidSetting("node.metadata", node.metadata().size() + " entries",
					"must not have more than " + METADATA_ENTRIES_MAX);
		}
		int bytes = 0;
		for (Map.Entry<String, String> entry : node.metadata().entrySet()) {
			text("node.metadata", entry.getKey(), 1, 255);
			bytes += 4 + utf8Length(entry.getKey()) + utf8Length(entry.getValue());
		}
		ServiceMetadata.findProblem(node.metadata()).ifPresent((problem) -> {
			throw new InvalidSetting("node.metadata", "unusable", "must let other members call this one: " + problem);
		});
		if (bytes > limits.maxMetadataSize()) {
			throw new InvalidSetting("node.metadata", bytes + " bytes",
					"must not exceed limits.max-metadata-size, which is " + limits.maxMetadataSize());
		}
	}

	private static void checkTransport(TransportSettings transport) {
		text("transport.bind-address", transport.bindAddress(), 1, 255);
		between("transport.port", transport.port(), 0, 65535);
		between("transport.port-range", transport.portRange(), 1, 1000);
		if (transport.port() + transport.portRange() - 1 > 65535) {
			throw new InvalidSetting("transport.port-range", transport.portRange(),
					"must not lead to ports above 65535; the first port is " + transport.port());
		}
		between("transport.advertise-port", transport.advertisePort(), 0, 65535);
		between("transport.max-datagram-size", transport.maxDatagramSize(), 576, 8192);
		between("transport.max-frame-size", transport.maxFrameSize(), 24 * 1024, 1 << 20);
		between("transport.max-connections", transport.maxConnections(), 2, 65536);
		between("transport.connect-timeout", transport.connectTimeout(), TICK_MIN, Duration.ofMinutes(5));
		between("transport.idle-timeout", transport.idleTimeout(), Duration.ofMillis(100), DAY);
	}

	private static void checkDetection(FailureDetectionSettings detection) {
		between("failure-detection.probe-interval", detection.probeInterval(), TICK_MIN, Duration.ofMinutes(10));
		between("failure-detection.probe-timeout", detection.probeTimeout(), Duration.ofMillis(1), DAY);
		// If a member does not answer within the timeout, this node also pings it over a
		// stream. That answer may take as long as the timeout again. It should arrive
		// before the interval ends, because this node then asks other members for help.
		if (detection.probeTimeout().multipliedBy(2).compareTo(detection.probeInterval()) > 0) {
			throw new InvalidSetting("failure-detection.probe-timeout", text(detection.probeTimeout()),
					"must not exceed half of failure-detection.probe-interval, which is "
							+ text(detection.probeInterval())
							+ ", or helpers could not answer in time; lengthen the interval or shorten the timeout");
		}
		between("failure-detection.indirect-probes", detection.indirectProbes(), 0, 16);
		between("failure-detection.tolerated-pause", detection.toleratedPause(), Duration.ZERO, Duration.ofMinutes(10));
		between("failure-detection.max-suspicion-factor", detection.maxSuspicionFactor(), 1, 100);
		between("failure-detection.suspicion-confirmations", detection.suspicionConfirmations(), 0, 8);
		between("failure-detection.max-local-health", detection.maxLocalHealth(), 0, 32);
		between("failure-detection.zone-unreachable-timeout", detection.zoneUnreachableTimeout(), Duration.ZERO, DAY);
		between("failure-detection.max-announced-pause", detection.maxAnnouncedPause(), Duration.ZERO,
				Duration.ofHours(1));
	}

	private static void checkLimits(LimitSettings limits) {
		between("limits.max-members", limits.maxMembers(), 2, 1_000_000);
		between("limits.max-rumors", limits.maxRumors(), 16, 1_000_000);
		between("limits.max-tombstones", limits.maxTombstones(), 1, 1_000_000);
		between("limits.max-metadata-size", limits.maxMetadataSize(), 0, 6144);
		between("limits.max-suspicions", limits.maxSuspicions(), 1, 1_000_000);
		between("limits.max-corrections-per-second", limits.maxCorrectionsPerSecond(), 1, 100_000);
		between("limits.max-queued-events", limits.maxQueuedEvents(), 16, 10_000_000);
		between("limits.max-broadcasts-per-second", limits.maxBroadcastsPerSecond(), 1, 10_000);
		between("limits.max-queued-broadcasts", limits.maxQueuedBroadcasts(), 4, 4_096);
		between("limits.max-queued-messages", limits.maxQueuedMessages(), 16, 1_000_000);
	}

	private static void text(String setting, String value, int bytesMin, int bytesMax) {
		int bytes = utf8Length(value);
		if (bytes < bytesMin || bytes > bytesMax || value.chars().anyMatch(Character::isISOControl)) {
			throw new InvalidSetting(setting, "'" + value + "'",
					"must have " + bytesMin + " to " + bytesMax + " bytes of UTF-8 and no control characters");
		}
	}

	private static int utf8Length(String value) {
		return value.getBytes(StandardCharsets.UTF_8).length;
	}

	private static void between(String setting, int value, int min, int max) {
		if (value < min || value > max) {
			throw new InvalidSetting(setting, value, "must be within " + min + " to " + max);
		}
	}

	private static void between(String setting, Duration value, Duration min, Duration max) {
		if (value.compareTo(min) < 0 || value.compareTo(max) > 0) {
			throw new InvalidSetting(setting, text(value), "must be within " + text(min) + " to " + text(max));
		}
	}

	/**
	 * Returns a duration in the form that settings use: {@code 500ms}, {@code 2s},
	 * {@code 24h}.
	 */
	private static String text(Duration duration) {
		if (duration.toSeconds() > Long.MAX_VALUE / 1_000_000_000L - 1) {
			return duration.toString();
		}
		long nanos = duration.toNanos();
		if (nanos % 3_600_000_000_000L == 0 && nanos != 0) {
			return duration.toHours() + "h";
		}
		if (nanos % 1_000_000_000L == 0) {
			return duration.toSeconds() + "s";
		}
		return (nanos % 1_000_000L == 0) ? duration.toMillis() + "ms" : nanos + "ns";
	}

}
