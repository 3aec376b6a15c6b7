package io.gossip.boot.discovery;

import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.properties.ConditionalOnSwitch;
import io.gossip.node.GossipNode;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.cloud.client.ConditionalOnDiscoveryEnabled;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistrationAutoConfiguration;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistrationProperties;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.cloud.client.serviceregistry.ServiceRegistryAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Fallback;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for a Spring Cloud
 * {@link ServiceRegistry} that holds this node, so that {@code /actuator/serviceregistry}
 * can show and change its status. If the application has another registry as well, such
 * as Eureka's, that one is preferred wherever Spring Cloud can use only one.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class,
		before = { ServiceRegistryAutoConfiguration.class, AutoServiceRegistrationAutoConfiguration.class })
@ConditionalOnClass({ GossipNode.class, ServiceRegistry.class })
@ConditionalOnSingleCandidate(GossipNode.class)
@ConditionalOnDiscoveryEnabled
@ConditionalOnSwitch({ "enabled", "discovery.enabled" })
public final class GossipServiceRegistryAutoConfiguration {

	GossipServiceRegistryAutoConfiguration() {
	}

	@Bean
	@Fallback
	@DependsOn("gossipInitialRegistration")
	@ConditionalOnMissingBean
	GossipServiceRegistry gossipServiceRegistry(GossipNode node) {
		return new GossipServiceRegistry(node);
	}

	@Bean
	@Fallback
	@ConditionalOnMissingBean
	GossipRegistration gossipRegistration(GossipNode node, Environment environment) {
		return new GossipRegistration(node, environment);
	}

	/**
	 * Registers the node automatically when the web server of the application starts.
	 * This is possible only if Spring Boot's web server module is present.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(name = "org.springframework.boot.web.server.context.WebServerInitializedEvent")
	@ConditionalOnBooleanProperty(name = "spring.cloud.service-registry.auto-registration.enabled",
			matchIfMissing = true)
	static class AutoRegistrationConfiguration {

		@Bean
		@Fallback
		@ConditionalOnMissingBean
		GossipAutoServiceRegistration gossipAutoServiceRegistration(ApplicationContext context,
				GossipServiceRegistry registry, AutoServiceRegistrationProperties properties,
				GossipRegistration registration) {
			return new GossipAutoServiceRegistration(context, registry, properties, registration);
		}

	}

}
