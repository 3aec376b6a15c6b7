package io.gossip.boot.cloud;

import io.gossip.GossipCluster;
import io.gossip.boot.CallFilter;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;

/**
 * A {@link ReactiveDiscoveryClient} that returns the members as service instances. Each
 * subscription reads the current view of this node. This never blocks, so no scheduler is
 * needed.
 */
public class GossipReactiveDiscoveryClient implements ReactiveDiscoveryClient {

	private final ServiceInstances instances;

	private final int order;

	/**
	 * Creates a client with the default order. The client also returns members that leave
	 * calls unanswered.
	 * @param cluster the node whose view the client reads
	 */
	public GossipReactiveDiscoveryClient(GossipCluster cluster) {
		this(cluster, null, null, DEFAULT_ORDER);
	}

	/**
	 * Creates a client.
	 * @param cluster the node whose view the client reads
	 * @param calls the unanswered calls of this application. The client does not return
	 * members that leave calls unanswered; null to return them, too
	 * @param filter decides which members this application may call, null if it may call
	 * all
	 * @param order the order in which Spring Cloud asks the discovery clients. It takes
	 * the first answer that is not empty. This client answers at once, so it also wins
	 * against a client with a lower order that answers later
	 */
	public GossipReactiveDiscoveryClient(GossipCluster cluster, @Nullable OutlierDetector calls,
			@Nullable CallFilter filter, int order) {
		this.instances = new ServiceInstances(cluster, calls, filter);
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
