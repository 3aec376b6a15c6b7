package io.gossip.boot.loadbalancer;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;

/**
 * Measures how long the calls through Spring Cloud's load balancer take. Spring Cloud
 * also measures this, but not for calls by {@code RestClient}.
 */
final class LatencyFeedback implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {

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
		HttpStatusCode status = outcome.status();
		this.latencies.onEnd(context.getLoadBalancerRequest(), outcome.thrown() != null || (status != null
				&& (status.is5xxServerError() || status.isSameCodeAs(HttpStatus.TOO_MANY_REQUESTS))));
	}

}
