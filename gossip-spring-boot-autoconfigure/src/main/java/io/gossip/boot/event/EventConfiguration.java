package io.gossip.boot.event;

import io.gossip.Internal;
import io.gossip.node.GossipNode;

import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * The bean that publishes the node's events in the application context.
 *
 * @hidden
 */
@Internal
@Configuration(proxyBeanMethods = false)
public final class EventConfiguration {

	EventConfiguration() {
	}

	@Bean
	@ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
	@ConditionalOnSingleCandidate(GossipNode.class)
	GossipEventPublisher gossipEventPublisherBean(GossipNode node, ConfigurableApplicationContext context) {
		return new GossipEventPublisher(node, context);
	}

}
