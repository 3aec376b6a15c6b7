package io.gossip.boot.topic;

import io.gossip.GossipCluster;
import io.gossip.boot.GossipEventPublisher;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.internal.topics.Topic;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;

/** Publishes the messages of all {@link Topic} beans as application events. */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnClass(GossipCluster.class)
@ConditionalOnBean({ Topic.class, GossipEventPublisher.class })
public final class GossipTopicsAutoConfiguration {

	GossipTopicsAutoConfiguration() {
	}

	@Bean
	@ConditionalOnMissingBean(name = "gossipTopicEvents")
	TopicEvents gossipTopicEvents(ObjectProvider<Topic> topics, GossipEventPublisher publisher) {
		return new TopicEvents(topics.orderedStream().toList(), publisher);
	}

	@Bean
	static LazyInitializationExcludeFilter gossipTopicsLazyInitializationExcludeFilter() {
		return LazyInitializationExcludeFilter.forBeanTypes(TopicEvents.class);
	}

}
