package io.gossip.boot.autoconfigure.metrics;

import io.gossip.GossipCluster;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.micrometer.GossipMetrics;
import io.micrometer.core.instrument.MeterRegistry;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;

/**
 * Adds the meters of the node to every {@link MeterRegistry} of the application. The
 * {@link GossipMetrics} bean counts what happens on the node. The node notifies it, as it
 * notifies all beans of type {@code ProtocolObserver}.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class,
		afterName = "org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration")
@ConditionalOnClass({ GossipCluster.class, MeterRegistry.class })
@ConditionalOnSingleCandidate(GossipCluster.class)
@ConditionalOnBean(MeterRegistry.class)
public final class GossipMetricsAutoConfiguration {

	GossipMetricsAutoConfiguration() {
	}

	@Bean
	@ConditionalOnMissingBean
	GossipMetrics gossipMetrics() {
		return new GossipMetrics();
	}

	@Bean
	WatchingMeterBinder gossipWatchingMeterBinder(GossipMetrics metrics, GossipCluster cluster) {
		return new WatchingMeterBinder(metrics, cluster);
	}

}
