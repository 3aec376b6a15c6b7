package io.gossip.boot.discovery;

import java.util.Arrays;
import java.util.Locale;

import io.gossip.ServiceMetadata;
import io.gossip.config.InstanceStatus;
import io.gossip.node.GossipNode;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.serviceregistry.ServiceRegistry;

/**
 * A {@link ServiceRegistry} with one entry: this node. It keeps the registration and the
 * status in the node's metadata, where they tell other members whether to send requests.
 * A node that is deregistered or {@code DOWN} here is still a member of the cluster.
 */
final class GossipServiceRegistry implements ServiceRegistry<GossipRegistration> {

	/**
	 * A status that Spring Cloud's Eureka client understands as "remove the status that
	 * was set by hand". Here, it means {@code UP}.
	 */
	private static final String CANCEL_OVERRIDE = "CANCEL_OVERRIDE";

	private final GossipNode node;

	GossipServiceRegistry(GossipNode node) {
		this.node = node;
	}

	@Override
	public void register(@Nullable GossipRegistration registration) {
		this.node.services().putLibraryMetadata(ServiceMetadata.UNREGISTERED, null);
	}

	@Override
	public void deregister(@Nullable GossipRegistration registration) {
		this.node.services().putLibraryMetadata(ServiceMetadata.UNREGISTERED, "true");
	}

	@Override
	public void setStatus(GossipRegistration registration, String status) {
		String upperCase = status.trim().toUpperCase(Locale.ROOT);
		String wanted = upperCase.equals(CANCEL_OVERRIDE) ? InstanceStatus.UP.name() : upperCase;
		this.node.setInstanceStatus(Arrays.stream(InstanceStatus.values())
			.filter((known) -> known.name().equals(wanted))
			.findFirst()
			.orElseThrow(() -> new IllegalArgumentException(
					"The status '" + status + "' must be one of " + Arrays.toString(InstanceStatus.values()))));
	}

	/**
	 * Returns the status, with {@code UNREGISTERED} in place of {@code UP} if the node is
	 * not registered. Any other status takes precedence, because it also ends ownership.
	 */
	@Override
	@SuppressWarnings({ "unchecked", "TypeParameterUnusedInFormals" })
	public <T> T getStatus(GossipRegistration registration) {
		boolean isUnregistered = this.node.services().libraryMetadata().containsKey(ServiceMetadata.UNREGISTERED);
		InstanceStatus status = this.node.instanceStatus();
		return (T) ((isUnregistered && status == InstanceStatus.UP) ? "UNREGISTERED" : status.name());
	}

	@Override
	public void close() {
		// The registry holds no resources. The node has a lifecycle of its own.
	}

}
