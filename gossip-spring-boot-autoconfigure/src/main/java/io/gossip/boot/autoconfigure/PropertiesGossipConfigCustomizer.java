package io.gossip.boot.autoconfigure;

import java.time.Duration;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

import io.gossip.config.AntiEntropySettings;
import io.gossip.config.DisseminationSettings;
import io.gossip.config.FailureDetectionSettings;
import io.gossip.config.GossipConfig;
import io.gossip.GossipException;
import io.gossip.config.HealingSettings;
import io.gossip.config.JoinSettings;
import io.gossip.config.LeaveSettings;
import io.gossip.config.LimitSettings;
import io.gossip.config.NodeSettings;
import io.gossip.ServiceMetadata;
import io.gossip.config.SslSettings;
import io.gossip.config.TransportSettings;
import io.gossip.Zone;
import io.gossip.boot.GossipConfigCustomizer;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.Ordered;
import org.springframework.util.StringUtils;
import org.springframework.util.unit.DataSize;

/**
 * Applies the {@code gossip.*} properties to the settings of the node. Its order is 0, so
 * customizers with a higher order can override the properties.
 */
final class PropertiesGossipConfigCustomizer implements GossipConfigCustomizer, Ordered {

	static final int PORT_RANGE_IF_UNSET = 10;

	private final GossipProperties properties;

	private final String serviceName;

	private final @Nullable SslBundles bundles;

	/**
	 * Creates a customizer.
	 * @param properties the properties
	 * @param serviceName the name of the service that this application provides, unless
	 * the metadata of the node names another one
	 * @param bundles the SSL bundles, null if the application has none
	 */
	PropertiesGossipConfigCustomizer(GossipProperties properties, String serviceName, @Nullable SslBundles bundles) {
		this.properties = properties;
		this.serviceName = serviceName;
		this.bundles = bundles;
	}

	@Override
	public int getOrder() {
		return 0;
	}

	@Override
	public void customize(GossipConfig.Builder builder) {
		GossipProperties.Join join = this.properties.join();
		GossipProperties.Healing healing = this.properties.healing();
		builder.node((defaults) -> node())
			.transport(this::transport)
			.join((defaults) -> new JoinSettings(join.initialRetryInterval(), join.maxRetryInterval(),
					join.attemptTimeout(),
					bytes("join.max-snapshot-traffic-per-second", join.maxSnapshotTrafficPerSecond())))
			.failureDetection((defaults) -> failureDetection())
			.dissemination((defaults) -> dissemination())
			.antiEntropy((defaults) -> antiEntropy())
			.healing((defaults) -> new HealingSettings(healing.interval(), healing.retention()))
			.leave((defaults) -> new LeaveSettings(this.properties.leave().timeout()))
			.limits((defaults) -> limits())
			.security((defaults) -> this.properties.security().settings(certificates()));
	}

	private @Nullable SslSettings certificates() {
		String bundle = this.properties.security().ssl().bundle();
		return StringUtils.hasText(bundle) ? SslSettings.of(SslBundleContext.of(bundle, this.bundles)) : null;
	}

	private NodeSettings node() {
		GossipProperties.Node node = this.properties.node();
		SortedMap<String, String> metadata = new TreeMap<>(node.metadata());
		metadata.putIfAbsent(ServiceMetadata.SERVICE, this.serviceName);
		// An empty name means that none is configured. It may come from a placeholder
		// such as ${HOSTNAME:} whose variable is not set.
		String name = (StringUtils.hasText(node.name())) ? node.name() : null;
		return new NodeSettings(this.properties.cluster(), name, new Zone(node.zone()),
				Collections.unmodifiableSortedMap(metadata),
				PathSetting.parse("node.state-directory", node.stateDirectory(), "a directory"));
	}

	private TransportSettings transport(TransportSettings defaults) {
		GossipProperties.Transport transport = this.properties.transport();
		int port = (transport.port() != null) ? transport.port() : defaults.port();
		int portRangeIfUnset = (transport.port() != null) ? 1 : PORT_RANGE_IF_UNSET;
		int portRange = (transport.portRange() != null) ? transport.portRange() : portRangeIfUnset;
		String advertiseAddress = (StringUtils.hasText(transport.advertiseAddress())) ? transport.advertiseAddress()
				: null;
		return new TransportSettings(transport.bindAddress(), port, portRange, advertiseAddress,
				transport.advertisePort(), bytes("transport.max-datagram-size", transport.maxDatagramSize()),
				bytes("transport.max-frame-size", transport.maxFrameSize()), transport.maxConnections(),
				transport.connectTimeout(), transport.idleTimeout());
	}

	private FailureDetectionSettings failureDetection() {
		GossipProperties.FailureDetection detection = this.properties.failureDetection();
		Duration probeTimeout = (detection.probeTimeout() != null) ? detection.probeTimeout()
				: FailureDetectionSettings.defaultProbeTimeout(detection.probeInterval());
		return new FailureDetectionSettings(detection.probeInterval(), probeTimeout, detection.indirectProbes(),
				detection.toleratedPause(), detection.maxSuspicionFactor(), detection.suspicionConfirmations(),
				detection.maxLocalHealth(), detection.zoneUnreachableTimeout(), detection.maxAnnouncedPause());
	}

	private DisseminationSettings dissemination() {
		GossipProperties.Dissemination dissemination = this.properties.dissemination();
		return new DisseminationSettings(dissemination.gossipInterval(), dissemination.gossipFanout(),
				dissemination.eagerFanout(), dissemination.eagerDelay(), dissemination.maxSends(),
				bytes("dissemination.max-traffic-per-second", dissemination.maxTrafficPerSecond()),
				dissemination.crossZoneShare());
	}

	private AntiEntropySettings antiEntropy() {
		GossipProperties.AntiEntropy antiEntropy = this.properties.antiEntropy();
		return new AntiEntropySettings(antiEntropy.interval(), antiEntropy.divergenceDelay(), antiEntropy.mode(),
				bytes("anti-entropy.max-traffic-per-second", antiEntropy.maxTrafficPerSecond()));
	}

	private LimitSettings limits() {
		GossipProperties.Limits limits = this.properties.limits();
		return new LimitSettings(limits.maxMembers(), limits.maxRumors(), limits.maxTombstones(),
				bytes("limits.max-metadata-size", limits.maxMetadataSize()), limits.maxSuspicions(),
				limits.maxCorrectionsPerSecond(), limits.maxQueuedEvents(), limits.maxBroadcastsPerSecond(),
				limits.maxQueuedBroadcasts(), limits.maxQueuedMessages());
	}

	private static int bytes(String setting, DataSize size) {
		long bytes = size.toBytes();
		if (bytes != (int) bytes) {
			throw new GossipException.InvalidSetting(setting, bytes, "must be less than 2 GB");
		}
		return (int) bytes;
	}

}
