package io.gossip.boot.discovery;

import reactor.core.publisher.Flux;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;

/**
 * A {@link ReactiveDiscoveryClient} that returns the members as service instances. Each
 * subscription reads the current view of this node. This never blocks, so no scheduler is
 * needed.
 */
class GossipReactiveDiscoveryClient implements ReactiveDiscoveryClient {

	private final ServiceInstances instances;

	private final int order;

	GossipReactiveDiscoveryClient(ServiceInstances instances, int order) {
		this.instances = instances;
		this.order = order;
	}

	@Override
	public String description() {
		return "Gossip Reactive Discovery Client";
	}

	@Override
	public Flux<ServiceInstance> getInstances(String serviceId) {
		return Flux.defer(() -> Flux.fromIterable(this.instances.instances(serviceId)));
	}

	@Override
	public Flux<String> getServices() {
		return Flux.defer(() -> Flux.fromIterable(this.instances.services()));
	}

	@Override
	public int getOrder() {
		return this.order;
	}

}
