package io.gossip.boot.autoconfigure.endpoint;

import java.time.Clock;

import io.gossip.GossipCluster;
import io.gossip.config.GossipConfig;
import io.gossip.boot.CallFilter;
import io.gossip.boot.CallFilters;
import io.gossip.boot.GossipLifecycle;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.autoconfigure.GossipProperties;
import io.gossip.boot.endpoint.GossipEndpoint;
import io.gossip.boot.endpoint.GossipPage;
import io.gossip.boot.endpoint.RecentEvents;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.web.PathMapper;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;

/** Adds the {@code /actuator/gossip} endpoint if it is exposed. */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnClass({ GossipCluster.class, Endpoint.class, ConditionalOnAvailableEndpoint.class })
@ConditionalOnSingleCandidate(GossipCluster.class)
@ConditionalOnBean({ GossipConfig.class, GossipProperties.class, GossipLifecycle.class })
@ConditionalOnAvailableEndpoint(GossipEndpoint.class)
@ImportRuntimeHints(GossipEndpointAutoConfiguration.PageHints.class)
public final class GossipEndpointAutoConfiguration {

	GossipEndpointAutoConfiguration() {
	}

	@Bean
	@ConditionalOnMissingBean
	GossipEndpoint gossipEndpoint(GossipCluster cluster, GossipConfig config, RecentEvents events,
			GossipLifecycle lifecycle, ObjectProvider<CallFilter> filters) {
		return new GossipEndpoint(cluster, config, events, lifecycle, new CallFilters(filters.stream().toList()));
	}

	@Bean
	@ConditionalOnMissingBean
	RecentEvents gossipRecentEvents(GossipCluster cluster, GossipProperties properties) {
		return new RecentEvents(cluster, properties.endpoint().maxEvents(), Clock.systemUTC());
	}

	/**
	 * The page that the endpoint shows to browsers. It also works if the application has
	 * configured another path for the endpoint.
	 */
	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnBooleanProperty(name = "gossip.endpoint.page", matchIfMissing = true)
	@ConditionalOnAvailableEndpoint(endpoint = GossipEndpoint.class, exposure = EndpointExposure.WEB)
	GossipPage gossipPage(ObjectProvider<PathMapper> paths) {
		String path = PathMapper.getRootPath(paths.orderedStream().toList(), EndpointId.of("gossip"));
		return new GossipPage(path.substring(path.lastIndexOf('/') + 1));
	}

	/** Makes the files of the page part of a native image. */
	static class PageHints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
			hints.resources().registerPattern("io/gossip/boot/endpoint/page/*");
		}

	}

	/**
	 * Excludes {@link RecentEvents} from lazy initialization. Otherwise, it would miss
	 * the events before the first request to the endpoint.
	 */
	@Bean
	static LazyInitializationExcludeFilter gossipEndpointLazyInitializationExcludeFilter() {
		return LazyInitializationExcludeFilter.forBeanTypes(RecentEvents.class);
	}

}
