package io.gossip.boot.loadbalancer;

import io.gossip.boot.CallFilter;
import io.gossip.boot.autoconfigure.GossipProperties;
import io.gossip.boot.discovery.GossipDiscoveryAutoConfiguration;
import io.gossip.boot.discovery.OutlierDetector;
import io.gossip.boot.properties.ConditionalOnSwitch;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClientSpecification;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration;
import org.springframework.cloud.loadbalancer.config.LoadBalancerZoneConfig;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that adds outlier detection to
 * Spring Cloud LoadBalancer and provides it with this node's zone. The load-balancing
 * algorithm is replaced only if {@code gossip.discovery.balancing} is {@code latency}.
 */
@AutoConfiguration(after = GossipDiscoveryAutoConfiguration.class,
		afterName = "io.gossip.boot.revocation.GossipRevocationAutoConfiguration",
		before = LoadBalancerAutoConfiguration.class)
@ConditionalOnClass({ GossipNode.class, LoadBalancerCacheManager.class })
@ConditionalOnBean(OutlierDetector.class)
public final class GossipLoadBalancerAutoConfiguration {

	GossipLoadBalancerAutoConfiguration() {
	}

	@Bean
	@ConditionalOnMissingBean
	CallFeedback gossipCallFeedback(OutlierDetector outliers) {
		return new CallFeedback(outliers);
	}

	@Bean
	@ConditionalOnMissingBean
	LoadBalancerCacheEvictor gossipLoadBalancerCacheEvictor(GossipNode node, OutlierDetector outliers,
			ObjectProvider<CallFilter> filters, BeanFactory beans) {
		// Spring Cloud excludes its cache managers from injection.
		LoadBalancerCacheEvictor evictor = new LoadBalancerCacheEvictor(node,
				beans.getBeanProvider(LoadBalancerCacheManager.class),
				beans.getBeanProvider(LoadBalancerClientFactory.class), outliers);
		filters.forEach((filter) -> filter.onChange(evictor::evictAll));
		return evictor;
	}

	@Bean
	@ConditionalOnMissingBean
	LoadBalancerZoneConfig gossipLoadBalancerZoneConfig(GossipNode node, Environment environment) {
		String zone = environment.getProperty("spring.cloud.loadbalancer.zone", node.config().get(Settings.ZONE));
		return new LoadBalancerZoneConfig(zone.isEmpty() ? null : zone);
	}

	/**
	 * Filters the instances that come from the load balancer's cache. The discovery
	 * client applies the filters too, but a lookup that began before a revocation could
	 * still put the revoked member into the cache.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnBean(CallFilter.class)
	static class FilterConfiguration {

		@Bean
		@ConditionalOnMissingBean(name = "gossipCallFilterSpecification")
		LoadBalancerClientSpecification gossipCallFilterSpecification() {
			// A specification applies to all services if its name begins with "default.".
			return new LoadBalancerClientSpecification("default.gossip-filter",
					new Class<?>[] { CallFilterConfiguration.class });
		}

	}

	/** Replaces round robin with a choice that depends on latencies. */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnSwitch(value = "discovery.balancing", is = "latency")
	static class LatencyConfiguration {

		@Bean
		@ConditionalOnMissingBean
		CallLatencies gossipCallLatencies(GossipNode node, GossipProperties properties) {
			SharedLatencies shared = properties.gauges().meters().contains(SharedLatencies.METER)
					? new SharedLatencies(
							(service) -> node.cluster().gauges().readingsOf(service, SharedLatencies.METER))
					: SharedLatencies.NONE;
			return new CallLatencies(node.services()::nanoTime, shared);
		}

		@Bean
		@ConditionalOnMissingBean
		LatencyFeedback gossipLatencyFeedback(CallLatencies latencies, OutlierDetector outliers) {
			outliers.onResume(latencies::forget);
			return new LatencyFeedback(latencies);
		}

		@Bean
		@ConditionalOnMissingBean(name = "gossipLatencyLoadBalancerSpecification")
		LoadBalancerClientSpecification gossipLatencyLoadBalancerSpecification() {
			return new LoadBalancerClientSpecification("default.gossip",
					new Class<?>[] { LatencyLoadBalancerConfiguration.class });
		}

	}

}
