package io.gossip.boot.autoconfigure.cloud;

import io.gossip.Gauges;
import io.gossip.GossipCluster;
import io.gossip.config.GossipConfig;
import io.gossip.Zone;
import io.gossip.boot.CallFilter;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.autoconfigure.GossipProperties;
import io.gossip.boot.cloud.OutlierDetector;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.cloud.client.ConditionalOnDiscoveryEnabled;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClientSpecification;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration;
import org.springframework.cloud.loadbalancer.config.LoadBalancerZoneConfig;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/**
 * Lets Spring Cloud's load balancer call only instances that answer. The beans of this
 * class evict outdated instances from the load balancer's cache, record unanswered calls,
 * and set the load balancer's zone. If {@code gossip.discovery.balancing} is
 * {@code latency}, they also choose the instances. All other settings of the load
 * balancer remain unchanged.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class,
		afterName = "io.gossip.boot.revocation.GossipRevocationAutoConfiguration",
		before = LoadBalancerAutoConfiguration.class)
@ConditionalOnClass({ GossipCluster.class, LoadBalancerCacheManager.class })
@ConditionalOnSingleCandidate(GossipCluster.class)
@ConditionalOnDiscoveryEnabled
@ConditionalOnBooleanProperty(name = { "gossip.enabled", "gossip.discovery.enabled" }, matchIfMissing = true)
public final class GossipLoadBalancerAutoConfiguration {

	GossipLoadBalancerAutoConfiguration() {
	}

	@Bean
	@ConditionalOnMissingBean
	OutlierDetector gossipUnansweredCalls(GossipCluster cluster) {
		return new OutlierDetector(cluster::probe);
	}

	@Bean
	@ConditionalOnMissingBean(name = "gossipCallFeedback")
	CallFeedback gossipCallFeedback(OutlierDetector calls) {
		return new CallFeedback(calls);
	}

	@Bean
	@ConditionalOnMissingBean(name = "gossipLoadBalancerCacheEvictor")
	LoadBalancerCacheEvictor gossipLoadBalancerCacheEvictor(GossipCluster cluster, Outages outages,
			OutlierDetector calls, ObjectProvider<CallFilter> filters, BeanFactory beans) {
		// Look up the cache managers by type: Spring Cloud excludes them from injection.
		LoadBalancerCacheEvictor evictor = new LoadBalancerCacheEvictor(cluster,
				beans.getBeanProvider(LoadBalancerCacheManager.class), outages, calls);
		filters.forEach((each) -> each.onChange(evictor::evictAllNowAndLater));
		return evictor;
	}

	@Bean
	@ConditionalOnMissingBean(name = "gossipOutages")
	Outages gossipOutages() {
		return new Outages();
	}

	/**
	 * Returns the zone of this node, unless {@code spring.cloud.loadbalancer.zone} names
	 * another one. The load balancer can prefer instances in this zone.
	 */
	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnBean(GossipConfig.class)
	LoadBalancerZoneConfig gossipLoadBalancerZoneConfig(GossipConfig config, Environment environment) {
		String given = environment.getProperty("spring.cloud.loadbalancer.zone");
		Zone zone = config.node().zone();
		String own = zone.equals(Zone.NONE) ? null : zone.name();
		return new LoadBalancerZoneConfig((given != null) ? given : own);
	}

	/**
	 * Excludes the evictor from lazy initialization. Otherwise, it would never be
	 * created, because no other bean needs it.
	 */
	@Bean
	static LazyInitializationExcludeFilter gossipLoadBalancerLazyInitializationExcludeFilter() {
		return LazyInitializationExcludeFilter.forBeanTypes(LoadBalancerCacheEvictor.class);
	}

	/**
	 * Filters the instances that the load balancer takes from its cache. The discovery
	 * client already leaves out members that must not be called, such as revoked ones.
	 * But a lookup that began before a revocation could still put the revoked member into
	 * the cache.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnBean(CallFilter.class)
	static class FilterConfiguration {

		@Bean
		@ConditionalOnMissingBean(name = "gossipCallFilterSpecification")
		LoadBalancerClientSpecification gossipCallFilterSpecification() {
			return new LoadBalancerClientSpecification("default.gossip-filter",
					new Class<?>[] { CallFilterConfiguration.class });
		}

	}

	/** Replaces Spring Cloud's round robin by a choice that depends on latencies. */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnProperty(name = "gossip.discovery.balancing", havingValue = "latency")
	static class LatencyConfiguration {

		@Bean
		@ConditionalOnMissingBean(name = "gossipCallLatencies")
		CallLatencies gossipCallLatencies(ObjectProvider<Gauges> gauges, ObjectProvider<GossipProperties> properties) {
			GossipProperties ours = properties.getIfAvailable();
			Gauges shared = (ours != null && ours.gauges().meters().contains(SharedLatencies.METER))
					? gauges.getIfAvailable() : null;
			return new CallLatencies(System::nanoTime, (shared != null)
					? new SharedLatencies(() -> shared.readings(SharedLatencies.METER)) : SharedLatencies.NONE);
		}

		@Bean
		@ConditionalOnMissingBean(name = "gossipLatencyFeedback")
		LatencyFeedback gossipLatencyFeedback(CallLatencies latencies) {
			return new LatencyFeedback(latencies);
		}

		@Bean
		@ConditionalOnMissingBean(name = "gossipLatencyLoadBalancerSpecification")
		LoadBalancerClientSpecification gossipLatencyLoadBalancerSpecification() {
			// Spring Cloud uses a specification for all services if its name begins with
			// "default.".
			return new LoadBalancerClientSpecification("default.gossip",
					new Class<?>[] { LatencyLoadBalancerConfiguration.class });
		}

	}

}
