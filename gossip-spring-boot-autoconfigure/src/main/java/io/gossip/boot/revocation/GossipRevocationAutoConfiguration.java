package io.gossip.boot.revocation;

import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.event.GossipEventPublisher;
import io.gossip.micrometer.GossipMetrics;
import io.gossip.node.GossipNode;
import io.gossip.revocation.RevocationStore;
import io.gossip.revocation.Revocations;
import io.micrometer.core.instrument.binder.MeterBinder;
import jakarta.servlet.Filter;

import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.server.WebFilter;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that enforces revocations: a revoked
 * instance refuses requests, and the other members do not call it. It applies if there is
 * a {@link RevocationStore} bean, which {@code gossip.revocation.store} or the
 * application defines.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class, before = ApplicationAvailabilityAutoConfiguration.class)
@ConditionalOnClass(GossipNode.class)
@ConditionalOnSingleCandidate(GossipNode.class)
@ConditionalOnBean({ RevocationStore.class, GossipEventPublisher.class })
public final class GossipRevocationAutoConfiguration {

	GossipRevocationAutoConfiguration() {
	}

	@Bean
	@ConditionalOnMissingBean
	Revocations gossipRevocations(GossipNode node, RevocationStore store) {
		return new Revocations(node, store);
	}

	@Bean
	@ConditionalOnMissingBean
	RevocationLifecycle gossipRevocationLifecycle(Revocations revocations, GossipEventPublisher publisher,
			ConfigurableApplicationContext context) {
		revocations.subscribe(publisher.newSource());
		return new RevocationLifecycle(revocations, context);
	}

	@Bean
	@ConditionalOnMissingBean
	RevocationCallFilter gossipRevocationCallFilter(Revocations revocations) {
		return new RevocationCallFilter(revocations);
	}

	@Bean
	@ConditionalOnMissingBean(ApplicationAvailability.class)
	RevocableAvailability gossipRevocableAvailability(Revocations revocations) {
		return new RevocableAvailability(revocations);
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(Filter.class)
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
	static class ServletConfiguration {

		@Bean
		@ConditionalOnMissingBean(name = "gossipRevocationFilter")
		RevocationFilter gossipRevocationFilter(Revocations revocations, ApplicationContext context) {
			return new RevocationFilter(revocations, new OpenPaths(context));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(WebFilter.class)
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
	static class ReactiveConfiguration {

		@Bean
		@ConditionalOnMissingBean(name = "gossipRevocationWebFilter")
		RevocationWebFilter gossipRevocationWebFilter(Revocations revocations, ApplicationContext context) {
			return new RevocationWebFilter(revocations, context);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(ConditionalOnEnabledHealthIndicator.class)
	@ConditionalOnEnabledHealthIndicator("gossip")
	static class HealthConfiguration {

		@Bean
		@ConditionalOnMissingBean(name = { "gossipRevocationHealthIndicator", "gossipRevocationHealthContributor" })
		RevocationHealthIndicator gossipRevocationHealthContributor(Revocations revocations) {
			return new RevocationHealthIndicator(revocations);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(MeterBinder.class)
	static class MetricsConfiguration {

		@Bean
		@ConditionalOnMissingBean
		RevocationMeters gossipRevocationMeters(Revocations revocations, GossipNode node) {
			return new RevocationMeters(revocations::status, GossipMetrics.clusterTag(node));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ Endpoint.class, ConditionalOnAvailableEndpoint.class })
	@ConditionalOnAvailableEndpoint(RevocationsEndpoint.class)
	static class EndpointConfiguration {

		@Bean
		@ConditionalOnMissingBean
		RevocationsEndpoint gossipRevocationsEndpoint(Revocations revocations, GossipNode node,
				ApplicationEventPublisher publisher) {
			return new RevocationsEndpoint(revocations, node.cluster(), publisher);
		}

	}

}
