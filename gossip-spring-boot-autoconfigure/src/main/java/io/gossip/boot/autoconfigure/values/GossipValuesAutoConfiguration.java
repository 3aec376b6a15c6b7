package io.gossip.boot.autoconfigure.values;

import io.gossip.ClusterValues;
import io.gossip.GossipCluster;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;

/** Provides the {@link ClusterValues} bean. */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnClass(GossipCluster.class)
@ConditionalOnSingleCandidate(GossipCluster.class)
public final class GossipValuesAutoConfiguration {

	GossipValuesAutoConfiguration() {
	}

	@Bean
	@ConditionalOnMissingBean
	ClusterValues gossipClusterValues(GossipCluster cluster) {
		return cluster.values();
	}

}
