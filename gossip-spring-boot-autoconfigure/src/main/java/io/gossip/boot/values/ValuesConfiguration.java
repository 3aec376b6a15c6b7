package io.gossip.boot.values;

import io.gossip.ClusterValues;
import io.gossip.Internal;
import io.gossip.boot.lifecycle.NodeStarter;
import io.gossip.boot.properties.LifecycleProperties;
import io.gossip.node.GossipNode;

import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/**
 * The beans through which an application waits for the cluster values, and uses them.
 *
 * @hidden
 */
@Internal
@Configuration(proxyBeanMethods = false)
public final class ValuesConfiguration {

	ValuesConfiguration() {
	}

	/** It is lazy, because creating it makes the application wait for the values. */
	@Bean
	@Lazy
	@ConditionalOnMissingBean
	@ConditionalOnSingleCandidate(GossipNode.class)
	ClusterValues gossipClusterValues(ValuesGate gate) {
		return gate.values();
	}

	@Bean
	@ConditionalOnMissingBean
	@ConditionalOnSingleCandidate(GossipNode.class)
	ValuesGate gossipValuesGate(GossipNode node, NodeStarter starter, LifecycleProperties properties,
			ApplicationContext context) {
		return new ValuesGate(node, starter, properties, context);
	}

}
