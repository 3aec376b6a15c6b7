package io.gossip.boot.topic;

import java.util.List;

import io.gossip.GossipMessage;
import io.gossip.boot.GossipEventPublisher;
import io.gossip.MessagesMissed;
import io.gossip.internal.topics.Topic;

import org.springframework.beans.factory.SmartInitializingSingleton;

/**
 * Starts the {@link Topic} beans, and publishes their messages as application events of
 * type {@link GossipMessage}. If this node may have missed messages of a topic, publishes
 * a {@link MessagesMissed} event.
 */
final class TopicEvents implements SmartInitializingSingleton {

	private final List<Topic> topics;

	private final GossipEventPublisher publisher;

	TopicEvents(List<Topic> topics, GossipEventPublisher publisher) {
		this.topics = topics;
		this.publisher = publisher;
	}

	@Override
	public void afterSingletonsInstantiated() {
		for (Topic topic : this.topics) {
			topic.subscribe(this.publisher::publish);
			topic.subscribeToMissed(this.publisher::publish);
			topic.start();
		}
	}

}
