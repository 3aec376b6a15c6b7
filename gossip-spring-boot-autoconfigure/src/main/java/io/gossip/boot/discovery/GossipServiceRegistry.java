package io.gossip.boot.discovery;

import java.util.Locale;
import java.util.Map;
import java.util.Set;

import io.gossip.GossipCluster;
import io.gossip.ServiceMetadata;
import io.gossip.boot.MemberMetadataContributor;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.serviceregistry.ServiceRegistry;

/**
 * A {@link ServiceRegistry} with one entry: this node. The status in this registry tells
 * other members whether to send requests to this node. The node publishes it as metadata.
 * A node that is deregistered or {@code DOWN} here is still a member of the cluster.
 */
class GossipServiceRegistry implements ServiceRegistry<GossipRegistration>, MemberMetadataContributor {

	/** The status of an instance that accepts requests. */
	static final String UP = "UP";

	private static final String UNREGISTERED = "UNREGISTERED";

	/**
	 * A status that Spring Cloud's Eureka client understands as "remove the status that
	 * was set by hand". Here, it means {@code UP}.
	 */
	private static final String CANCEL_OVERRIDE = "CANCEL_OVERRIDE";

	private static final Set<String> STATUSES = Set.of(UP, "DOWN", "OUT_OF_SERVICE", "STARTING", "UNKNOWN");

	private final GossipCluster cluster;

	private volatile boolean registered;

	private volatile String status = UP;

	GossipServiceRegistry(GossipCluster cluster, boolean registered) {
		this.cluster = cluster;
		this.registered = registered;
	}

	@Override
	public void register(@Nullable GossipRegistration registration) {
		this.registered = true;
		publish();
	}

	@Override
	public void deregister(@Nullable GossipRegistration registration) {
		this.registered = false;
		publish();
	}

	@Override
	public void setStatus(GossipRegistration registration, String newStatus) {
		String upperCase = newStatus.trim().toUpperCase(Locale.ROOT);
		String wanted = (upperCase.equals(CANCEL_OVERRIDE)) ? UP : upperCase;
		if (!STATUSES.contains(wanted)) {
			throw new IllegalArgumentException("The status '" + newStatus + "' must be one of " + STATUSES);
		}
		this.status = wanted;
		publish();
	}

	/**
	 * Returns the status, such as {@code UP}, or {@code UNREGISTERED} if the node is not
	 * registered.
	 */
	@Override
	@SuppressWarnings({ "unchecked", "TypeParameterUnusedInFormals" })
	public <T> T getStatus(GossipRegistration registration) {
		return (T) effectiveStatus();
	}

	@Override
	public void close() {
		// The registry holds no resources. The node has a lifecycle of its own.
	}

	private String effectiveStatus() {
		return (this.registered) ? this.status : UNREGISTERED;
	}

	private void publish() {
		this.cluster.updateMetadata(this::contribute);
	}

	@Override
	public void contribute(Map<String, String> metadata) {
		String effective = effectiveStatus();
		if (effective.equals(UP)) {
			metadata.remove(ServiceMetadata.STATUS);
		}
		else {
			metadata.put(ServiceMetadata.STATUS, effective);
		}
	}

}
