package io.gossip.boot.autoconfigure.health;

import io.gossip.GossipCluster;
import io.gossip.config.GossipConfig;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.autoconfigure.GossipProperties;
import io.gossip.boot.autoconfigure.UnknownProperties;
import io.gossip.boot.health.GossipHealthIndicator;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.context.annotation.Bean;

/**
 * Adds the health of the node to {@code /actuator/health}, unless
 * {@code management.health.gossip.enabled} is false. By default, it does not affect the
 * readiness and the liveness of the application. Add it to the readiness group if an
 * instance whose node has left must get no requests. Never add it to the liveness group:
 * Kubernetes would restart an instance only because its node has left the cluster.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnClass({ GossipCluster.class, ConditionalOnEnabledHealthIndicator.class })
@ConditionalOnSingleCandidate(GossipCluster.class)
@ConditionalOnBean({ GossipConfig.class, GossipProperties.class, UnknownProperties.class })
@ConditionalOnEnabledHealthIndicator("gossip")
public final class GossipHealthContributorAutoConfiguration {

	GossipHealthContributorAutoConfiguration() {
	}

	@Bean
	@ConditionalOnMissingBean(name = { "gossipHealthIndicator", "gossipHealthContributor" })
	GossipHealthIndicator gossipHealthContributor(GossipCluster cluster, GossipConfig config,
			GossipProperties properties, UnknownProperties unknown) {
		GossipProperties.Health health = properties.health();
		GossipHealthIndicator.Conditions conditions = new GossipHealthIndicator.Conditions(health.isolatedStatus(),
				health.divergedStatus(), health.divergenceThreshold(), health.divergenceDelay());
		return new GossipHealthIndicator(cluster, config, conditions, unknown.sentences());
	}

}
