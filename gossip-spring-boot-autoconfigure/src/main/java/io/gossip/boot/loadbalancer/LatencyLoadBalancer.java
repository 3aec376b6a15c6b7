package io.gossip.boot.loadbalancer;

import java.util.List;
import java.util.function.IntUnaryOperator;

import reactor.core.publisher.Mono;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;
import org.springframework.cloud.client.loadbalancer.EmptyResponse;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.loadbalancer.core.NoopServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ReactorServiceInstanceLoadBalancer;
import org.springframework.cloud.loadbalancer.core.SelectedInstanceCallback;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.util.function.SingletonSupplier;

/**
 * A load balancer that prefers instances that answer quickly. It draws two instances of
 * the service at random, and takes the one that will probably answer sooner. If all
 * callers always took the best instance, they would overload it.
 */
final class LatencyLoadBalancer implements ReactorServiceInstanceLoadBalancer {

	private final SingletonSupplier<ServiceInstanceListSupplier> supplier;

	private final CallLatencies latencies;

	private final IntUnaryOperator random;

	/**
	 * Creates a load balancer for one service.
	 * @param suppliers the source of the instances
	 * @param latencies the latencies of the instances
	 * @param random returns a random number from 0 to below its argument
	 */
	LatencyLoadBalancer(ObjectProvider<ServiceInstanceListSupplier> suppliers, CallLatencies latencies,
			IntUnaryOperator random) {
		this.supplier = SingletonSupplier.of(() -> suppliers.getIfAvailable(NoopServiceInstanceListSupplier::new));
		this.latencies = latencies;
		this.random = random;
	}

	@Override
	@SuppressWarnings("rawtypes") // as in the interface
	public Mono<Response<ServiceInstance>> choose(Request request) {
		ServiceInstanceListSupplier source = this.supplier.obtain();
		return source.get(request).next().map((instances) -> {
			if (instances.isEmpty()) {
				return new EmptyResponse();
			}
			ServiceInstance chosen = choose(instances);
			if (source instanceof SelectedInstanceCallback callback) {
				callback.selectedServiceInstance(chosen);
			}
			return new DefaultResponse(chosen);
		});
	}

	ServiceInstance choose(List<ServiceInstance> instances) {
		int size = instances.size();
		int first = this.random.applyAsInt(size);
		if (size == 1) {
			return instances.get(first);
		}
		int second = (first + 1 + this.random.applyAsInt(size - 1)) % size;
		return this.latencies.quicker(instances.get(first), instances.get(second),
				this.latencies.medianNanos(instances));
	}

}
