package io.gossip.soak;

import io.gossip.boot.discovery.MemberInstance;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;

/** Remembers which instance the load balancer chose for the last call of each thread. */
class ChosenInstance implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {

	private final ThreadLocal<String> name = new ThreadLocal<>();

	@Nullable String name() {
		return this.name.get();
	}

	@Override
	public void onStart(Request<Object> request) {
		this.name.remove();
	}

	@Override
	public void onStartRequest(Request<Object> request, Response<ServiceInstance> response) {
		if (response.getServer() instanceof MemberInstance instance) {
			this.name.set(instance.getMember().name());
		}
	}

	@Override
	public void onComplete(CompletionContext<Object, ServiceInstance, Object> context) {
	}

}
