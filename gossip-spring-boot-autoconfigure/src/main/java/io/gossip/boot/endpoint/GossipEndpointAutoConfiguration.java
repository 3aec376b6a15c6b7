package io.gossip.boot.endpoint;

import io.gossip.boot.CallFilter;
import io.gossip.boot.TypedValues;
import io.gossip.boot.autoconfigure.EffectiveSettings;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.autoconfigure.GossipProperties;
import io.gossip.boot.cache.SharedCaches;
import io.gossip.boot.discovery.CallTargets;
import io.gossip.boot.lifecycle.GossipLifecycle;
import io.gossip.boot.properties.ConditionalOnSwitch;
import io.gossip.boot.values.ClusterTypedValues;
import io.gossip.boot.values.ValuesGate;
import io.gossip.config.GossipConfig;
import io.gossip.node.GossipNode;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.PropertiesEndpointAccessResolver;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.web.PathMapper;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the {@code gossip}, {@code
 * gossipvalues} and {@code gossiptargets} endpoints. It also masks the cluster's
 * encryption keys in all other endpoints.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnClass({ GossipNode.class, Endpoint.class, ConditionalOnAvailableEndpoint.class })
@ConditionalOnBean(GossipConfig.class)
public final class GossipEndpointAutoConfiguration {

	GossipEndpointAutoConfiguration() {
	}

	@Bean
	@ConditionalOnMissingBean
	GossipKeySanitizer gossipKeySanitizer(GossipConfig config, Environment environment) {
		return new GossipKeySanitizer(config, environment);
	}

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnSingleCandidate(GossipNode.class)
	HeapDumpPause gossipHeapDumpPause(GossipNode node) {
		return new HeapDumpPause(node);
	}

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnSingleCandidate(GossipNode.class)
	@ConditionalOnAvailableEndpoint
	ClusterValuesEndpoint gossipClusterValuesEndpoint(GossipNode node, ObjectProvider<TypedValues> records,
			ObjectProvider<SanitizingFunction> sanitizers, ApplicationEventPublisher publisher) {
		return new ClusterValuesEndpoint(node, (records.getIfUnique() instanceof ClusterTypedValues own) ? own : null,
				new BoundKeys(sanitizers.orderedStream().toList()), publisher);
	}

	@Bean
	@Lazy(false)
	@ConditionalOnSingleCandidate(GossipNode.class)
	@ConditionalOnAvailableEndpoint(ClusterValuesEndpoint.class)
	LastingValuesCheck gossipLastingValuesCheck(GossipNode node, ValuesGate gate,
			ObjectProvider<EndpointAccessResolver> access, Environment environment) {
		return new LastingValuesCheck(node, gate,
				access.getIfUnique(() -> new PropertiesEndpointAccessResolver(environment)), environment);
	}

	@Bean
	@ConditionalOnAvailableEndpoint(endpoint = ClusterValuesEndpoint.class, exposure = EndpointExposure.WEB)
	ExposedValues gossipExposedValues() {
		return new ExposedValues();
	}

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnSingleCandidate(GossipNode.class)
	@ConditionalOnAvailableEndpoint(exposure = EndpointExposure.WEB)
	PrometheusTargetsEndpoint gossipPrometheusTargetsEndpoint(GossipNode node, ObjectProvider<CallFilter> filters) {
		return new PrometheusTargetsEndpoint(node.cluster()::view, CallFilter.allOf(filters));
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnBean(GossipLifecycle.class)
	@ConditionalOnAvailableEndpoint(GossipEndpoint.class)
	@ImportRuntimeHints(PageHints.class)
	static class GossipEndpointConfiguration {

		@Bean
		@ConditionalOnMissingBean
		GossipEndpoint gossipEndpointBean(GossipNode node, RecentEvents events, GossipLifecycle lifecycle,
				EffectiveSettings settings, ObjectProvider<CallTargets> targets, ObjectProvider<CallFilter> filters,
				ObjectProvider<SharedCaches> caches, ObjectProvider<ExposedValues> exposed,
				ApplicationEventPublisher publisher) {
			return new GossipEndpoint(node, events, lifecycle, settings,
					targets.getIfAvailable(() -> CallTargets.withoutDiscovery(node, CallFilter.allOf(filters))),
					caches.getIfAvailable(), new JobActions(node, publisher), exposed.getIfAvailable() != null);
		}

		@Bean
		@Lazy(false)
		@ConditionalOnMissingBean
		RecentEvents gossipRecentEvents(GossipNode node, GossipProperties properties) {
			return RecentEvents.of(node, properties.endpoint().maxEvents());
		}

		@Bean
		@ConditionalOnMissingBean
		@ConditionalOnSwitch("endpoint.page")
		@ConditionalOnAvailableEndpoint(endpoint = GossipEndpoint.class, exposure = EndpointExposure.WEB)
		GossipPage gossipPage(ObjectProvider<PathMapper> paths) {
			String path = PathMapper.getRootPath(paths.orderedStream().toList(), EndpointId.of("gossip"));
			return new GossipPage(path.substring(path.lastIndexOf('/') + 1));
		}

	}

	/**
	 * Exists if the values can be read over HTTP anyway, so that the page may show them.
	 */
	static final class ExposedValues {

	}

	/** Adds the files of the page to native images. */
	static class PageHints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
			hints.resources().registerPattern("io/gossip/boot/endpoint/page/*");
		}

	}

}
