package io.gossip.boot;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.gossip.ClusterValues;
import io.gossip.Codec;
import io.gossip.GossipCluster;
import io.gossip.Topic;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.node.GossipNode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** The beans of the library work until the beans that use them have been destroyed. */
class BeanDestructionIT {

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void whatBeansWriteAndPublishWhileTheyAreDestroyedReachesTheOthers(boolean isLazy) {
		try (ConfigurableApplicationContext other = TestNode.run(Object.class)) {
			List<String> heard = new CopyOnWriteArrayList<>();
			TestNode.cluster(other).topic("news", Codec.string()).subscribe((message) -> heard.add(message.payload()));
			try (ConfigurableApplicationContext leaver = TestNode.run(LastWords.class, TestNode.seed(other),
					"--spring.main.lazy-initialization=" + isLazy)) {
				leaver.getBeansOfType(DisposableBean.class);
				TestNode.awaitAlive(other, 2);
			}
			TestNode.await("the values", () -> TestNode.cluster(other).values().all().size() == 4);
			TestNode.await("the message", () -> heard.contains("bye"));
		}
	}

	static class LastWords {

		@Bean
		DisposableBean ofCluster(GossipCluster cluster) {
			return () -> cluster.values().put("cluster", "bye");
		}

		@Bean
		DisposableBean ofValues(ClusterValues values) {
			return () -> values.put("values", "bye");
		}

		@Bean
		DisposableBean ofProvider(ObjectProvider<GossipCluster> cluster) {
			return () -> cluster.getObject().values().put("provider", "bye");
		}

		@Bean
		DisposableBean ofNode(GossipNode node) {
			return () -> node.cluster().values().put("node", "bye");
		}

		@Bean
		Topic<String> news(GossipCluster cluster) {
			return cluster.topic("news", Codec.string());
		}

		@Bean
		DisposableBean ofTopic(Topic<String> news) {
			return () -> news.publish("bye");
		}

	}

}
