package io.gossip.boot.loadbalancer;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;

/**
 * Measures how long the calls through Spring Cloud's load balancer take. Spring Cloud
 * also measures this, but not for calls by {@code RestClient}.
 */
final class LatencyFeedback implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {

	private static final int TOO_MANY_REQUESTS = 429;

	private final CallLatencies latencies;

	LatencyFeedback(CallLatencies latencies) {
		this.latencies = latencies;
	}

	@Override
	public void onStart(Request<Object> request) {
		// Nothing to do yet: the load balancer has not chosen an instance.
	}

	@Override
	public void onStartRequest(Request<Object> request, Response<ServiceInstance> response) {
		ServiceInstance instance = response.getServer();
		if (instance != null) {
			this.latencies.onStart(request, instance);
		}
	}

	@Override
	public void onComplete(CompletionContext<Object, ServiceInstance, Object> context) {
		CallOutcome outcome = CallOutcome.of(context);
		// A number, because this class must also load without spring-web.
		int status = (outcome.status() != null) ? outcome.status().value() : 0;
		this.latencies.onEnd(context.getLoadBalancerRequest(),
				outcome.thrown() != null || status / 100 == 5 || status == TOO_MANY_REQUESTS);
	}

}
