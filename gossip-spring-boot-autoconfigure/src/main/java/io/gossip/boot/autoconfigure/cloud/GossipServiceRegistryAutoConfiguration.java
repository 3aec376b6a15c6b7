package io.gossip.boot.autoconfigure.cloud;

import io.gossip.GossipCluster;
import io.gossip.config.GossipConfig;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.cloud.GossipAutoServiceRegistration;
import io.gossip.boot.cloud.GossipRegistration;
import io.gossip.boot.cloud.GossipServiceRegistry;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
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
import org.springframework.context.annotation.Fallback;
import org.springframework.core.env.Environment;

/**
 * Adds a service registry for Spring Cloud, in which this node is registered. The
 * {@code /actuator/serviceregistry} endpoint shows and changes the status of the node. If
 * the application has another registry as well, such as Eureka's, Spring Cloud uses the
 * other one wherever it can use only one.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class,
		before = { ServiceRegistryAutoConfiguration.class, AutoServiceRegistrationAutoConfiguration.class })
@ConditionalOnClass({ GossipCluster.class, ServiceRegistry.class })
@ConditionalOnSingleCandidate(GossipCluster.class)
@ConditionalOnBean(GossipConfig.class)
@ConditionalOnDiscoveryEnabled
@ConditionalOnBooleanProperty(name = { "gossip.enabled", "gossip.discovery.enabled" }, matchIfMissing = true)
public final class GossipServiceRegistryAutoConfiguration {

	private static final String AUTO_REGISTRATION = "spring.cloud.service-registry.auto-registration.enabled";

	GossipServiceRegistryAutoConfiguration() {
	}

	@Bean
	@Fallback
	@ConditionalOnMissingBean
	GossipServiceRegistry gossipServiceRegistry(GossipCluster cluster, Environment environment) {
		return new GossipServiceRegistry(cluster, environment.getProperty(AUTO_REGISTRATION, Boolean.class, true));
	}

	@Bean
	@Fallback
	@ConditionalOnMissingBean
	GossipRegistration gossipRegistration(GossipCluster cluster, GossipConfig config, Environment environment) {
		return new GossipRegistration(cluster, config, environment);
	}

	/**
	 * Registers the node automatically when the web server of the application starts.
	 * This is possible only if Spring Boot's web server module is present.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(name = "org.springframework.boot.web.server.context.WebServerInitializedEvent")
	@ConditionalOnBooleanProperty(name = AUTO_REGISTRATION, matchIfMissing = true)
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
