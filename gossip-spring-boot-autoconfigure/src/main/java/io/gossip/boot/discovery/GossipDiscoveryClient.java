package io.gossip.boot.discovery;

import java.util.List;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;
import org.springframework.util.CollectionUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * A {@link DiscoveryClient} that returns the members as service instances, together with
 * those of {@link OtherRegistries}. It reads the members from the view of this node,
 * which sends no requests.
 */
class GossipDiscoveryClient implements DiscoveryClient, SmartInitializingSingleton {

	private final OtherRegistries registries;

	private final FirstLookup firstLookup;

	private final SingletonSupplier<List<DiscoveryClient>> others;

	GossipDiscoveryClient(OtherRegistries registries, ObjectProvider<DiscoveryClient> clients,
			FirstLookup firstLookup) {
		this.firstLookup = firstLookup;
		this.registries = registries;
		this.others = SingletonSupplier.of(() -> clients.orderedStream()
			.filter((
					client) -> !(client instanceof GossipDiscoveryClient || client instanceof CompositeDiscoveryClient))
			.filter((client) -> registries.precedesGossip(client.getOrder()))
			.toList());
	}

	/** Looks the clients up now, because later the context may already be closing. */
	@Override
	public void afterSingletonsInstantiated() {
		this.others.obtain();
	}

	@Override
	public String description() {
		return "Gossip Discovery Client";
	}

	@Override
	public List<ServiceInstance> getInstances(String serviceId) {
		this.firstLookup.prepare();
		for (DiscoveryClient other : this.others.obtain()) {
			List<ServiceInstance> answer = other.getInstances(serviceId);
			if (!CollectionUtils.isEmpty(answer)) {
				return this.registries.withAnswer(serviceId, other.description(), answer);
			}
		}
		return this.registries.withoutAnswer(serviceId, this.others.obtain());
	}

	@Override
	public List<String> getServices() {
		this.firstLookup.prepare();
		return this.registries.services();
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

}
