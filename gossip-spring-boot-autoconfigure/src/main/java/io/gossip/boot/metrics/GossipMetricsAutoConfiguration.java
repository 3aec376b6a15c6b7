package io.gossip.boot.metrics;

import io.gossip.SharedGauge;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.autoconfigure.GossipProperties;
import io.gossip.boot.discovery.OutlierDetector;
import io.gossip.boot.properties.PropertyCheck;
import io.gossip.micrometer.GossipMetrics;
import io.gossip.node.GossipNode;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for {@link GossipMetrics}, and for
 * sharing the meters that {@code gossip.gauges.meters} lists with the other members.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class,
		afterName = "org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration")
@ConditionalOnClass({ GossipNode.class, MeterRegistry.class })
@ConditionalOnSingleCandidate(GossipNode.class)
@ConditionalOnBean({ MeterRegistry.class, GossipProperties.class })
public final class GossipMetricsAutoConfiguration {

	GossipMetricsAutoConfiguration() {
	}

	@Bean
	@Lazy(false)
	@ConditionalOnMissingBean
	GossipMetrics gossipMetricsBean(GossipNode node) {
		return new GossipMetrics(node);
	}

	@Bean
	@ConditionalOnMissingBean(name = "gossipDiscoveryMeters")
	MeterBinder gossipDiscoveryMeters(ObjectProvider<OutlierDetector> outliers, GossipNode node) {
		return (registry) -> outliers.ifAvailable(
				(detector) -> Gauge.builder("gossip.discovery.ejected", detector, (each) -> each.ejected().size())
					.description("Running members that have left this instance's last three calls unanswered")
					.tags(GossipMetrics.clusterTag(node))
					.register(registry));
	}

	@Bean
	@ConditionalOnMissingBean(name = "gossipSharedMeters")
	SmartInitializingSingleton gossipSharedMeters(GossipNode node, GossipProperties properties,
			ObjectProvider<MeterRegistry> registry, Environment environment) {
		new PropertyCheck(environment).check("gauges", GossipProperties.Gauges.class);
		return () -> {
			for (String name : properties.gauges().meters()) {
				MeterReading reading = new MeterReading(registry.getObject(), name, node.services()::nanoTime);
				node.cluster().gauges().share(SharedGauge.of(name, reading));
			}
		};
	}

}
