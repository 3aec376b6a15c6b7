package io.gossip.boot.cloud;

import java.util.List;

import io.gossip.GossipCluster;
import io.gossip.boot.CallFilter;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/**
 * A {@link DiscoveryClient} that returns the members as service instances. It reads them
 * from the view of this node and sends no requests, so it never waits.
 */
public class GossipDiscoveryClient implements DiscoveryClient {

	private final ServiceInstances instances;

	private final int order;

	/**
	 * Creates a client with the default order. The client also returns members that leave
	 * calls unanswered.
	 * @param cluster the node whose view the client reads
	 */
	public GossipDiscoveryClient(GossipCluster cluster) {
		this(cluster, null, null, DEFAULT_ORDER);
	}

	/**
	 * Creates a client.
	 * @param cluster the node whose view the client reads
	 * @param calls the unanswered calls of this application. The client does not return
	 * members that leave calls unanswered; null to return them, too
	 * @param filter decides which members this application may call, null if it may call
	 * all
	 * @param order the order of this client among all discovery clients. If several
	 * clients know a service, the one with the lowest order provides its instances
	 */
	public GossipDiscoveryClient(GossipCluster cluster, @Nullable OutlierDetector calls, @Nullable CallFilter filter,
			int order) {
		this.instances = new ServiceInstances(cluster, calls, filter);
		this.order = order;
	}

	@Override
	public String description() {
		return "Gossip Discovery Client";
	}

	@Override
	public List<ServiceInstance> getInstances(String serviceId) {
		return this.instances.instances(serviceId);
	}

	@Override
	public List<String> getServices() {
		return this.instances.services();
	}

	@Override
	public int getOrder() {
		return this.order;
	}

}
