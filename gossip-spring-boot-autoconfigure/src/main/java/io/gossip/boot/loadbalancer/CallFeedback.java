package io.gossip.boot.loadbalancer;

import java.io.IOException;
import java.net.ConnectException;

import io.gossip.Member;
import io.gossip.boot.discovery.MemberInstance;
import io.gossip.boot.discovery.OutlierDetector;
import io.gossip.boot.discovery.OutlierDetector.Failure;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;

/**
 * Finds out which members do not answer the calls of this application. Spring Cloud
 * notifies this class at the start and the end of each call through its load balancer,
 * whether by {@code RestClient}, {@code WebClient}, Feign or a gateway. Every HTTP
 * response counts as an answer, even if it is an error.
 */
final class CallFeedback implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {

	/**
	 * The maximum number of causes of an exception that are examined. Without a limit,
	 * the search would never end if an exception is among its own causes.
	 */
	private static final int MAX_CAUSES = 16;

	private final OutlierDetector outliers;

	CallFeedback(OutlierDetector outliers) {
		this.outliers = outliers;
	}

	@Override
	public void onStart(Request<Object> request) {
		// Nothing to do yet: the load balancer has not chosen an instance.
	}

	@Override
	public void onStartRequest(Request<Object> request, Response<ServiceInstance> response) {
		Member member = member(response);
		if (member != null) {
			this.outliers.onStart(member, request);
		}
	}

	@Override
	public void onComplete(CompletionContext<Object, ServiceInstance, Object> context) {
		Member member = member(context.getLoadBalancerResponse());
		if (member == null) {
			return;
		}
		Throwable thrown = CallOutcome.of(context).thrown();
		Failure failure = failure(thrown);
		if (failure != null) {
			this.outliers.onFailure(member, context.getLoadBalancerRequest(), failure);
		}
		else if (thrown == null) {
			this.outliers.onAnswer(member, context.getLoadBalancerRequest());
		}
	}

	/**
	 * Returns the member that the load balancer has chosen. Returns null if it has chosen
	 * none, or an instance from another registry.
	 */
	private static @Nullable Member member(@Nullable Response<ServiceInstance> response) {
		return (response != null) ? MemberInstance.memberOf(response.getServer()) : null;
	}

	/**
	 * Returns how a call has failed, or null if that says nothing about the instance. An
	 * interrupt is how a blocking call is cancelled, and an exception that is neither an
	 * I/O error nor a timeout may come from the caller's own filter, after a response.
	 */
	static @Nullable Failure failure(@Nullable Throwable thrown) {
		boolean isUnanswered = false;
		Throwable cause = thrown;
		for (int i = 0; i < MAX_CAUSES && cause != null; i++) {
			if (cause instanceof InterruptedException) {
				return null;
			}
			// Some clients also throw a ConnectException if the connection attempt times
			// out. Then the host has not refused it, and the member may only be slow.
			if (cause instanceof ConnectException && !String.valueOf(cause.getMessage()).contains("timed out")) {
				return Failure.REFUSED;
			}
			// The timeouts of the JDK, Netty and the gateway have no common superclass.
			isUnanswered |= cause instanceof IOException || cause.getClass().getName().endsWith("TimeoutException");
			cause = cause.getCause();
		}
		return (isUnanswered && !Thread.currentThread().isInterrupted()) ? Failure.SILENT : null;
	}

}
