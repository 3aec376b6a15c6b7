package io.gossip.boot.autoconfigure;

import io.gossip.GossipCluster;
import io.gossip.config.GossipConfig;
import io.gossip.internal.runtime.LocalGossipCluster;
import io.gossip.config.SeedProvider;
import io.gossip.boot.GossipNodeBuilderCustomizer;
import io.gossip.boot.GossipConfigCustomizer;
import io.gossip.boot.GossipConnectionDetails;
import io.gossip.boot.GossipLifecycle;
import io.gossip.boot.LocalMetadata;
import io.gossip.boot.MemberMetadataContributor;
import io.gossip.boot.GossipEventPublisher;
import io.gossip.boot.Readiness;
import io.gossip.boot.ReadinessCheck;
import io.gossip.internal.runtime.NettyGossipCluster;
import io.gossip.internal.protocol.CompositeObserver;
import io.gossip.diagnostics.ProtocolObserver;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.thread.Threading;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.task.VirtualThreadTaskExecutor;

/**
 * Auto-configuration of a gossip node. If {@code gossip.enabled} is false, the
 * application gets a cluster whose only member is the application itself, and no socket
 * is opened.
 *
 * <p>
 * This class must not define a bean of type {@code Executor}. If there is one, Spring
 * Boot does not create its own task executor, which the application may need.
 */
@AutoConfiguration
@ConditionalOnClass(GossipCluster.class)
@EnableConfigurationProperties(GossipProperties.class)
public final class GossipAutoConfiguration {

	private static final Logger LOGGER = LoggerFactory.getLogger(GossipAutoConfiguration.class);

	GossipAutoConfiguration() {
	}

	@Bean
	@ConditionalOnMissingBean
	UnknownProperties gossipUnknownProperties(Environment environment) {
		return new UnknownProperties(environment);
	}

	@Bean
	PropertiesGossipConfigCustomizer gossipPropertiesConfigCustomizer(GossipProperties properties,
			UnknownProperties unknown, Environment environment, ObjectProvider<SslBundles> bundles) {
		unknown.sentences().forEach(LOGGER::warn);
		String service = environment.getProperty("spring.application.name", "");
		return new PropertiesGossipConfigCustomizer(properties, service.isBlank() ? "application" : service,
				bundles.getIfAvailable());
	}

	@Bean
	@ConditionalOnMissingBean
	GossipConfig gossipConfig(ObjectProvider<GossipConfigCustomizer> customizers) {
		GossipConfig.Builder builder = GossipConfig.builder();
		customizers.orderedStream().forEach((customizer) -> customizer.customize(builder));
		return builder.build();
	}

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnSingleCandidate(GossipCluster.class)
	GossipLifecycle gossipLifecycle(GossipCluster cluster, ObjectProvider<LocalMetadata> metadata, GossipConfig config,
			GossipProperties properties, ApplicationContext context) {
		GossipProperties.Join join = properties.join();
		GossipLifecycle.Limits limits = new GossipLifecycle.Limits((join.required()) ? join.timeout() : null,
				config.leave().timeout(), properties.leave().drainDelay());
		return new GossipLifecycle(cluster, metadata.getIfAvailable(), limits, context);
	}

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnSingleCandidate(GossipCluster.class)
	GossipEventPublisher gossipMembershipEventPublisher(GossipCluster cluster, ApplicationContext context) {
		return new GossipEventPublisher(cluster, context);
	}

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnSingleCandidate(GossipCluster.class)
	@ConditionalOnBooleanProperty(name = "gossip.discovery.readiness", matchIfMissing = true)
	Readiness gossipReadiness(ObjectProvider<GossipCluster> cluster, ObjectProvider<ReadinessCheck> check,
			ObjectProvider<ApplicationArguments> application) {
		// A SpringApplication defines its arguments as a bean. If there is no such bean,
		// nothing will publish that the application is ready.
		boolean isReadyFromStart = application.getIfAvailable() == null;
		return new Readiness(cluster, check, isReadyFromStart);
	}

	@Bean
	OwnClusterBeans gossipOwnClusterBeans(ListableBeanFactory beans) {
		return new OwnClusterBeans(beans);
	}

	@Bean
	static LazyInitializationExcludeFilter gossipLazyInitializationExcludeFilter() {
		return LazyInitializationExcludeFilter.forBeanTypes(GossipLifecycle.class, GossipEventPublisher.class,
				OwnClusterBeans.class);
	}

	/**
	 * Defines the node and its seeds, unless the application defines a
	 * {@link GossipCluster} bean itself.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnMissingBean(GossipCluster.class)
	static class ClusterConfiguration {

		@Bean
		LocalMetadata gossipLocalMetadata(ObjectProvider<MemberMetadataContributor> contributors) {
			return new LocalMetadata(contributors.orderedStream().toList());
		}

		@Bean(name = "gossipCluster", destroyMethod = "close")
		@ConditionalOnBooleanProperty(name = "gossip.enabled", havingValue = false)
		LocalGossipCluster gossipLocalCluster(GossipConfig config) {
			return new LocalGossipCluster(config);
		}

		@Bean
		@ConditionalOnBooleanProperty(name = "gossip.enabled", matchIfMissing = true)
		@ConditionalOnMissingBean(GossipConnectionDetails.class)
		PropertiesGossipConnectionDetails gossipConnectionDetails(GossipProperties properties) {
			return new PropertiesGossipConnectionDetails(properties);
		}

		@Bean
		@ConditionalOnBooleanProperty(name = "gossip.enabled", matchIfMissing = true)
		@ConditionalOnMissingBean
		SeedProvider gossipSeedProvider(GossipConnectionDetails connectionDetails) {
			return new IsolatedSeeds.OfDetails(connectionDetails);
		}

		@Bean(destroyMethod = "close")
		@ConditionalOnBooleanProperty(name = "gossip.enabled", matchIfMissing = true)
		NettyGossipCluster gossipCluster(GossipConfig config, SeedProvider seedProvider,
				ObjectProvider<ProtocolObserver> observers, ObjectProvider<GossipNodeBuilderCustomizer> customizers,
				GossipProperties properties, Environment environment) {
			NettyGossipCluster.Builder builder = NettyGossipCluster.builder()
				.config(config)
				.sentinels(properties.sentinels())
				.seedProvider(IsolatedSeeds.of(seedProvider, properties, environment))
				.observer(CompositeObserver.of(observers.orderedStream().toArray(ProtocolObserver[]::new)));
			if (Threading.VIRTUAL.isActive(environment)) {
				builder
					.dispatcherThreadFactory(new VirtualThreadTaskExecutor("gossip-events-").getVirtualThreadFactory());
			}
			customizers.orderedStream().forEach((customizer) -> customizer.customize(builder));
			return builder.build();
		}

	}

}
