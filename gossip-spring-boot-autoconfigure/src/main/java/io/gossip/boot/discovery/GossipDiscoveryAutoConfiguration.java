package io.gossip.boot.discovery;

import java.util.Objects;

import io.gossip.boot.CallFilter;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.autoconfigure.GossipProperties;
import io.gossip.boot.event.GossipEventPublisher;
import io.gossip.boot.lifecycle.NodeStarter;
import io.gossip.boot.properties.ConditionalOnSwitch;
import io.gossip.node.GossipNode;
import reactor.core.publisher.Flux;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.client.CommonsClientAutoConfiguration;
import org.springframework.cloud.client.ConditionalOnBlockingDiscoveryEnabled;
import org.springframework.cloud.client.ConditionalOnDiscoveryEnabled;
import org.springframework.cloud.client.ConditionalOnReactiveDiscoveryEnabled;
import org.springframework.cloud.client.ReactiveCommonsClientAutoConfiguration;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClientAutoConfiguration;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClientAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for a {@link DiscoveryClient} and a
 * {@link ReactiveDiscoveryClient} that return the members as service instances.
 */
@AutoConfiguration(after = { GossipAutoConfiguration.class, ReactiveCompositeDiscoveryClientAutoConfiguration.class },
		before = { SimpleDiscoveryClientAutoConfiguration.class, CommonsClientAutoConfiguration.class,
				ReactiveCommonsClientAutoConfiguration.class })
@ConditionalOnClass({ GossipNode.class, DiscoveryClient.class })
@ConditionalOnSingleCandidate(GossipNode.class)
@ConditionalOnDiscoveryEnabled
@ConditionalOnSwitch({ "enabled", "discovery.enabled" })
public final class GossipDiscoveryAutoConfiguration {

	GossipDiscoveryAutoConfiguration() {
	}

	@Bean
	@ConditionalOnMissingBean
	OutlierDetector gossipOutlierDetector(GossipNode node) {
		return OutlierDetector.of(node);
	}

	@Bean
	@Lazy(false)
	@ConditionalOnMissingBean
	CallTargets gossipCallTargets(GossipNode node, OutlierDetector outliers, ObjectProvider<CallFilter> filters) {
		return new CallTargets(LastKnownView.of(node), outliers, CallFilter.allOf(filters));
	}

	@Bean
	@ConditionalOnMissingBean
	FirstLookup gossipFirstLookup(GossipNode node, NodeStarter starter) {
		return new FirstLookup(node.services(), starter);
	}

	@Bean
	@ConditionalOnMissingBean
	OtherRegistries gossipOtherRegistries(CallTargets targets, GossipProperties properties, GossipNode node,
			Environment environment) {
		return new OtherRegistries(new ServiceInstances(targets),
				Objects.requireNonNullElse(properties.discovery().order(), Ordered.LOWEST_PRECEDENCE),
				new HealthCheckWarning(node.services(), environment));
	}

	@Bean
	OtherRegistries.Marker gossipOtherRegistryMarker(GossipNode node, ListableBeanFactory beans,
			Environment environment) {
		return new OtherRegistries.Marker(node.services(), beans, Binder.get(environment));
	}

	@Bean
	@Lazy(false)
	@ConditionalOnMissingBean
	HeartbeatPublisher gossipHeartbeatPublisher(GossipNode node, GossipEventPublisher publisher) {
		return HeartbeatPublisher.of(node, publisher.newSource());
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnBlockingDiscoveryEnabled
	static class BlockingConfiguration {

		@Bean
		@ConditionalOnMissingBean
		GossipDiscoveryClient gossipDiscoveryClient(OtherRegistries registries, ObjectProvider<DiscoveryClient> clients,
				FirstLookup firstLookup) {
			return new GossipDiscoveryClient(registries, clients, firstLookup);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(Flux.class)
	@ConditionalOnReactiveDiscoveryEnabled
	static class ReactiveConfiguration {

		@Bean
		@ConditionalOnMissingBean
		GossipReactiveDiscoveryClient gossipReactiveDiscoveryClient(OtherRegistries registries,
				ObjectProvider<ReactiveDiscoveryClient> clients, FirstLookup firstLookup) {
			return new GossipReactiveDiscoveryClient(registries, clients, firstLookup);
		}

	}

	/** Gives Spring Boot Admin a discovery client of its own. */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(name = "de.codecentric.boot.admin.server.cloud.discovery.InstanceDiscoveryListener")
	@ConditionalOnBlockingDiscoveryEnabled
	static class AdminConfiguration {

		@Bean(name = AdminDiscoveryClient.BEAN_NAME, autowireCandidate = false)
		AdminDiscoveryClient gossipAdminDiscoveryClient(DiscoveryClient client, GossipNode node,
				OutlierDetector outliers, HeartbeatPublisher heartbeats) {
			return new AdminDiscoveryClient(client, node, outliers::isFrozen, heartbeats::onChange);
		}

		@Bean
		static AdminDiscoveryClient.Installer gossipAdminDiscoveryClientInstaller() {
			return new AdminDiscoveryClient.Installer();
		}

	}

}
