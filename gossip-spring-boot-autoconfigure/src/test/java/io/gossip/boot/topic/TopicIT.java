package io.gossip.boot.topic;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.gossip.GossipCluster;
import io.gossip.GossipException;
import io.gossip.GossipMessage;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.MessagesMissed;
import io.gossip.internal.topics.Topic;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class TopicIT {

	@Test
	void messagesArriveOnceAsEventsAndALateApplicationKnowsThatItMissedSome() {
		try (ConfigurableApplicationContext one = TestNode.run(Prices.class);
				ConfigurableApplicationContext two = TestNode.run(Prices.class, TestNode.seed(one))) {
			TestNode.awaitAlive(one, 2);
			TestNode.awaitAlive(two, 2);
			one.getBean(Topic.class).broadcast("tea".getBytes(StandardCharsets.UTF_8));
			Prices prices = two.getBean(Prices.class);
			TestNode.await("the message", () -> prices.received.contains("prices: tea"));
			TestNode.cluster(one).broadcast("last", new byte[0]);
			TestNode.await("the last message", () -> prices.received.contains("last: "));
			assertThat(prices.received).as("each message once").containsExactly("prices: tea", "last: ");
			TestNode.await("the event", () -> prices.missed.contains(MessagesMissed.Cause.JOINED));
			assertThat(one.getBean(Prices.class).received).as("the own messages").isEmpty();
		}
	}

	@Test
	void namesAndMessagesHaveALimit() {
		try (ConfigurableApplicationContext one = TestNode.run(Prices.class)) {
			GossipCluster cluster = TestNode.cluster(one);
			assertThatExceptionOfType(GossipException.class).isThrownBy(() -> new Topic(cluster, "x".repeat(51)))
				.withMessageContaining("must have 1 to 50");
			Topic topic = one.getBean(Topic.class);
			topic.broadcast(new byte[Topic.BYTES_MAX - "prices".length()]);
			assertThatExceptionOfType(GossipException.class)
				.isThrownBy(() -> topic.broadcast(new byte[Topic.BYTES_MAX - "prices".length() + 1]))
				.withMessageContaining("must not exceed 420");
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Prices {

		private final List<String> received = new CopyOnWriteArrayList<>();

		private final List<MessagesMissed.Cause> missed = new CopyOnWriteArrayList<>();

		@Bean
		Topic prices(GossipCluster cluster) {
			return new Topic(cluster, "prices");
		}

		@EventListener
		void received(GossipMessage message) {
			this.received.add(message.topic() + ": " + new String(message.payload(), StandardCharsets.UTF_8));
		}

		@EventListener
		void missed(MessagesMissed event) {
			this.missed.add(event.cause());
		}

	}

}
