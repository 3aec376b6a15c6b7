package io.gossip.boot;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import io.gossip.ClusterValues;
import io.gossip.Codec;
import io.gossip.GossipCluster;
import io.gossip.NodeEvent;
import io.gossip.NodePhase;
import io.gossip.Topic;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.node.GossipNode;
import jakarta.annotation.PreDestroy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.AbstractFactoryBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/** The beans of the library work until the beans that use them have been destroyed. */
class BeanDestructionIT {

	@ParameterizedTest
	@ValueSource(
			strings = { "lazy-initialization=false", "lazy-initialization=true", "allow-circular-references=true" })
	void whatBeansWriteAndPublishWhileTheyAreDestroyedReachesTheOthers(String setting) {
		try (ConfigurableApplicationContext other = TestNode.run(Object.class)) {
			List<String> heard = new CopyOnWriteArrayList<>();
			TestNode.cluster(other).topic("news", Codec.string()).subscribe((message) -> heard.add(message.payload()));
			try (ConfigurableApplicationContext leaver = TestNode.run(LastWords.class, TestNode.seed(other),
					"--spring.main." + setting)) {
				leaver.getBeansOfType(DisposableBean.class);
				TestNode.awaitAlive(other, 2);
			}
			TestNode.await("the values", () -> TestNode.cluster(other).values().all().size() == 4);
			TestNode.await("the message", () -> heard.contains("bye"));
		}
	}

	@Test
	void aClosingContextPublishesNoPhaseButCallsPreDestroyBeforeTheNodeLeaves() {
		Phases phases;
		try (ConfigurableApplicationContext context = TestNode.run(Phases.class)) {
			phases = context.getBean(Phases.class);
			TestNode.await("the join", () -> phases.heard.contains(NodePhase.JOINED));
		}
		assertThat(phases.node.phase()).isEqualTo(NodePhase.STOPPED);
		assertThat(phases.heard).containsExactly(NodePhase.JOINING, NodePhase.JOINED);
		assertThat(phases.atDestruction).isEqualTo(NodePhase.JOINED);
	}

	@ParameterizedTest
	@CsvSource({ "true, true", "true, false", "false, true" })
	void beansAreDestroyedInTheSameOrderAsWithoutTheLibrary(boolean allowsCycles, boolean isEnabled) {
		ApplicationContextRunner plain = new ApplicationContextRunner().withAllowCircularReferences(allowsCycles)
			.withUserConfiguration(Lookups.class);
		List<String> expected = destructionOrder(plain);
		assertThat(expected).containsSubsequence("reports", "pool");
		assertThat(destructionOrder(plain.withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
			.withPropertyValues(TestNode.properties())
			.withPropertyValues("gossip.enabled=" + isEnabled))).isEqualTo(expected);
	}

	private static List<String> destructionOrder(ApplicationContextRunner runner) {
		List<String> destroyed = new ArrayList<>();
		runner.run((context) -> {
			Lookups lookups = context.getBean(Lookups.class);
			lookups.onDestruction = destroyed::add;
			lookups.firstUse.run();
		});
		return destroyed;
	}

	static class Phases {

		private final List<NodePhase> heard = new CopyOnWriteArrayList<>();

		private final GossipNode node;

		private NodePhase atDestruction;

		Phases(GossipNode node) {
			this.node = node;
		}

		@EventListener
		void on(NodeEvent.PhaseChanged change) {
			this.heard.add(change.phase());
		}

		@PreDestroy
		void cleanUp() {
			this.atDestruction = this.node.phase();
		}

	}

	/** Beans whose dependencies Spring does not know, because they look them up. */
	static class Lookups {

		private Consumer<String> onDestruction;

		private Runnable firstUse;

		@Bean
		Part reports(BeanFactory beans) {
			return new Part(() -> beans.getBean("pool"), () -> this.onDestruction.accept("reports"));
		}

		@Bean
		Part pool(BeanFactory beans, @Lazy List<Audit> audits) {
			this.firstUse = () -> assertThat(audits).hasSize(1);
			return new Part(() -> beans.getBean("&clients"), () -> this.onDestruction.accept("pool"));
		}

		@Bean
		AbstractFactoryBean<String> clients() {
			return new AbstractFactoryBean<>() {

				@Override
				public Class<?> getObjectType() {
					return String.class;
				}

				@Override
				protected String createInstance() {
					return "client";
				}

				@Override
				public void destroy() {
					Lookups.this.onDestruction.accept("clients");
				}

			};
		}

		@Bean
		Part mailer(BeanFactory beans) {
			return new Part(() -> beans.getBean("clients"), () -> this.onDestruction.accept("mailer"));
		}

		/** It has no destroy method, and the older pool comes to depend on it. */
		@Bean
		Audit audit() {
			return new Audit();
		}

	}

	record Audit() {
	}

	record Part(Runnable initialization, Runnable destruction) implements InitializingBean, DisposableBean {

		@Override
		public void afterPropertiesSet() {
			this.initialization.run();
		}

		@Override
		public void destroy() {
			this.destruction.run();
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
