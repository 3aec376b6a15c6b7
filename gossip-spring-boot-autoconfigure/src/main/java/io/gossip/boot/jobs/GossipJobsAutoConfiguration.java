package io.gossip.boot.jobs;

import io.gossip.boot.ClusterScheduled;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.node.GossipNode;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.context.annotation.Bean;

/** {@link EnableAutoConfiguration Auto-configuration} for {@link ClusterScheduled}. */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnClass(GossipNode.class)
@ConditionalOnSingleCandidate(GossipNode.class)
public final class GossipJobsAutoConfiguration {

	GossipJobsAutoConfiguration() {
	}

	@Bean
	@ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
	static JobRegistrar gossipJobRegistrar(ObjectProvider<GossipNode> node, ConfigurableListableBeanFactory beans) {
		return new JobRegistrar(node, beans);
	}

}
