package io.gossip.boot.loadbalancer;

import java.util.concurrent.ThreadLocalRandom;

import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.core.ReactorLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * The load balancer of each service, unless the application configures another one.
 * Spring Cloud creates one application context for each service, and registers this class
 * in it. The class must not be a {@code @Configuration}, because a component scan would
 * then register it in the application context as well.
 */
class LatencyLoadBalancerConfiguration {

	@Bean
	@ConditionalOnMissingBean
	ReactorLoadBalancer<ServiceInstance> gossipLatencyLoadBalancer(Environment environment,
			LoadBalancerClientFactory clients, CallLatencies latencies) {
		String service = LoadBalancerClientFactory.getName(environment);
		return new LatencyLoadBalancer(clients.getLazyProvider(service, ServiceInstanceListSupplier.class), latencies,
				(bound) -> ThreadLocalRandom.current().nextInt(bound));
	}

}
