package io.gossip.boot.discovery;

import java.util.List;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClient;
import org.springframework.util.function.SingletonSupplier;

/**
 * The {@link ReactiveDiscoveryClient} that corresponds to {@link GossipDiscoveryClient}.
 * Each subscription reads the current view of this node. This never blocks, so no
 * scheduler is needed.
 */
class GossipReactiveDiscoveryClient implements ReactiveDiscoveryClient, SmartInitializingSingleton {

	private final OtherRegistries registries;

	private final FirstLookup firstLookup;

	private final SingletonSupplier<List<ReactiveDiscoveryClient>> others;

	GossipReactiveDiscoveryClient(OtherRegistries registries, ObjectProvider<ReactiveDiscoveryClient> clients,
			FirstLookup firstLookup) {
		this.firstLookup = firstLookup;
		this.registries = registries;
		this.others = SingletonSupplier.of(() -> clients.orderedStream()
			.filter((client) -> !(client instanceof GossipReactiveDiscoveryClient
					|| client instanceof ReactiveCompositeDiscoveryClient))
			.filter((client) -> registries.precedesGossip(client.getOrder()))
			.toList());
	}

	@Override
	public void afterSingletonsInstantiated() {
		this.others.obtain();
	}

	@Override
	public String description() {
		return "Gossip Reactive Discovery Client";
	}

	@Override
	public Flux<ServiceInstance> getInstances(String serviceId) {
		Mono<List<ServiceInstance>> instances = Mono.empty();
		for (ReactiveDiscoveryClient other : this.others.obtain()) {
			instances = instances.switchIfEmpty(Flux.defer(() -> other.getInstances(serviceId))
				.collectList()
				.filter((answer) -> !answer.isEmpty())
				.map((answer) -> this.registries.withAnswer(serviceId, other.description(), answer)));
		}
		return prepared().then(instances)
			.switchIfEmpty(Mono.fromSupplier(() -> this.registries.withoutAnswer(serviceId, this.others.obtain())))
			.flatMapIterable((all) -> all);
	}

	@Override
	public Flux<String> getServices() {
		return prepared().thenMany(Flux.defer(() -> Flux.fromIterable(this.registries.services())));
	}

	private Mono<Void> prepared() {
		return Mono.fromFuture(this.firstLookup::prepareAsync, true);
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

}
