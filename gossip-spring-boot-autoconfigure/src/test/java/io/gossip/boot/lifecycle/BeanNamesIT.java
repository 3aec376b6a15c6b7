package io.gossip.boot.lifecycle;

import java.util.stream.Stream;

import io.gossip.ClusterJobs;
import io.gossip.Gauges;
import io.gossip.Ownership;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.boot.endpoint.GossipEndpointAutoConfiguration;
import io.gossip.boot.event.GossipEventPublisher;
import io.gossip.boot.metrics.GossipMetricsAutoConfiguration;
import io.gossip.config.GossipConfig;
import io.gossip.micrometer.GossipMetrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

class BeanNamesIT {

	@Test
	void theApplicationCanGiveItsOwnClassesTheObviousNames() {
		ApplicationContextRunner runner = new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class,
					GossipEndpointAutoConfiguration.class, GossipMetricsAutoConfiguration.class))
			.withBean(SimpleMeterRegistry.class, SimpleMeterRegistry::new)
			.withPropertyValues(TestNode.properties())
			.withPropertyValues("management.endpoints.web.exposure.include=gossip");
		for (String name : new String[] { "Config", "Jobs", "Gauges", "Ownership", "Metrics", "Lifecycle",
				"EventPublisher", "Readiness", "Endpoint" }) {
			runner = runner.withBean("gossip" + name, Object.class);
		}
		runner.run((context) -> {
			Stream
				.of(GossipConfig.class, ClusterJobs.class, Gauges.class, Ownership.class, GossipMetrics.class,
						GossipLifecycle.class, GossipEventPublisher.class, Readiness.class)
				.forEach((type) -> assertThat(context).hasSingleBean(type));
			assertThat(context.getBeanNamesForAnnotation(Endpoint.class)).containsExactly("gossipEndpointBean");
		});
	}

}
