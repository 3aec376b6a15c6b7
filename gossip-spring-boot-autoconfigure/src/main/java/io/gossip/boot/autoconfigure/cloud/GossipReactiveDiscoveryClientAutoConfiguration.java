package io.gossip.boot.autoconfigure.cloud;

import io.gossip.GossipCluster;
import io.gossip.boot.CallFilter;
import io.gossip.boot.CallFilters;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.autoconfigure.GossipProperties;
import io.gossip.boot.cloud.GossipReactiveDiscoveryClient;
import io.gossip.boot.cloud.OutlierDetector;
import reactor.core.publisher.Flux;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.cloud.client.ConditionalOnDiscoveryEnabled;
import org.springframework.cloud.client.ConditionalOnReactiveDiscoveryEnabled;
import org.springframework.cloud.client.ReactiveCommonsClientAutoConfiguration;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClientAutoConfiguration;
import org.springframework.context.annotation.Bean;

/**
 * Adds a {@link ReactiveDiscoveryClient} that returns the members as service instances,
 * unless {@code gossip.discovery.enabled} is false.
 */
@AutoConfiguration(after = { GossipAutoConfiguration.class, ReactiveCompositeDiscoveryClientAutoConfiguration.class },
		before = ReactiveCommonsClientAutoConfiguration.class)
@ConditionalOnClass({ GossipCluster.class, ReactiveDiscoveryClient.class, Flux.class })
@ConditionalOnSingleCandidate(GossipCluster.class)
@ConditionalOnDiscoveryEnabled
@ConditionalOnReactiveDiscoveryEnabled
@ConditionalOnBooleanProperty(name = { "gossip.enabled", "gossip.discovery.enabled" }, matchIfMissing = true)
public final class GossipReactiveDiscoveryClientAutoConfiguration {

	GossipReactiveDiscoveryClientAutoConfiguration() {
	}

	@Bean
	@ConditionalOnMissingBean
	GossipReactiveDiscoveryClient gossipReactiveDiscoveryClient(GossipCluster cluster,
			ObjectProvider<OutlierDetector> calls, ObjectProvider<CallFilter> filters, GossipProperties properties) {
		return new GossipReactiveDiscoveryClient(cluster, calls.getIfAvailable(),
				new CallFilters(filters.stream().toList()), properties.discovery().order());
	}

}
