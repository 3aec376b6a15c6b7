package io.gossip.boot.discovery;

import java.util.List;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/**
 * A {@link DiscoveryClient} that returns the members as service instances. It reads them
 * from the view of this node and sends no requests, so it never waits.
 */
class GossipDiscoveryClient implements DiscoveryClient {

	private final ServiceInstances instances;

	private final int order;

	GossipDiscoveryClient(ServiceInstances instances, int order) {
		this.instances = instances;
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
