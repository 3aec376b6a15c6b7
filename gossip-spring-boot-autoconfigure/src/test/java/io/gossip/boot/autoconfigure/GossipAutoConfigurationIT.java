package io.gossip.boot.autoconfigure;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;

import io.gossip.ClusterValues;
import io.gossip.Codec;
import io.gossip.Gauges;
import io.gossip.GossipCluster;
import io.gossip.GossipException;
import io.gossip.NodePhase;
import io.gossip.Ownership;
import io.gossip.ServiceMetadata;
import io.gossip.SharedGauge;
import io.gossip.Topic;
import io.gossip.boot.GossipConfigCustomizer;
import io.gossip.boot.GossipConnectionDetails;
import io.gossip.boot.endpoint.GossipEndpointAutoConfiguration;
import io.gossip.boot.event.GossipEventPublisher;
import io.gossip.boot.health.GossipHealthAutoConfiguration;
import io.gossip.boot.lifecycle.GossipLifecycle;
import io.gossip.config.GossipConfig;
import io.gossip.config.SeedProvider;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

class GossipAutoConfigurationIT {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
		.withPropertyValues(TestNode.properties());

	@ParameterizedTest
	@ValueSource(strings = { "gossip.enabled=false", "gossip.enabled=true" })
	void nodesOfTheApplicationAreNoReasonToFailTheStart(String property) {
		this.runner.withUserConfiguration(TwoNodes.class)
			.withConfiguration(
					AutoConfigurations.of(GossipHealthAutoConfiguration.class, GossipEndpointAutoConfiguration.class))
			.withPropertyValues(property, "management.endpoints.web.exposure.include=*")
			.run((context) -> assertThat(context).hasNotFailed()
				.doesNotHaveBean("gossipEndpointBean")
				.doesNotHaveBean("gossipHealthContributor"));
	}

	@Configuration(proxyBeanMethods = false)
	static class TwoNodes {

		@Bean
		GossipNode one() {
			return GossipNode.builder().build();
		}

		@Bean
		GossipNode two() {
			return GossipNode.builder().build();
		}

	}

	@Test
	void aNodeRunsAloneByDefault() {
		this.runner.run((context) -> {
			assertThat(context).hasSingleBean(GossipCluster.class)
				.hasSingleBean(GossipNode.class)
				.hasSingleBean(GossipConfig.class)
				.hasSingleBean(SeedProvider.class)
				.hasSingleBean(GossipConnectionDetails.class)
				.hasSingleBean(GossipLifecycle.class)
				.hasSingleBean(GossipEventPublisher.class)
				.hasSingleBean(ClusterValues.class)
				.hasSingleBean(Gauges.class)
				.hasSingleBean(Ownership.class);
			GossipCluster cluster = context.getBean(GossipCluster.class);
			TestNode.awaitPhase(context, NodePhase.JOINED);
			assertThat(cluster.view().size()).isOne();
			assertThat(cluster.localMember().address().isLoopback()).isTrue();
		});
	}

	@Test
	void closingTheContextStopsTheNodeForGood() {
		this.runner.run((context) -> {
			GossipNode node = TestNode.node(context);
			context.close();
			assertThat(node.phase()).isEqualTo(NodePhase.STOPPED);
			assertThatIllegalStateException().isThrownBy(node::start).withMessageContaining("closed");
		});
	}

	@Test
	void aNodeThatIsSwitchedOffIsAClusterOfOneWithoutSockets() throws IOException {
		try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			this.runner
				.withPropertyValues("gossip.enabled=false", "gossip.transport.port=" + taken.getLocalPort(),
						"gossip.seeds=127.0.0.1:1")
				.run((context) -> {
					assertThat(context).hasNotFailed()
						.hasSingleBean(GossipCluster.class)
						.doesNotHaveBean(SeedProvider.class);
					assertThat(TestNode.node(context).phase()).isEqualTo(NodePhase.JOINED);
					assertThat(context.getBean(GossipCluster.class).view().size()).isOne();
				});
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "gossip.enabled=false", "gossip.enabled=true" })
	void theLimitsAreTheSameWhetherTheNodeIsSwitchedOnOrOff(String property) {
		this.runner
			.withPropertyValues(property, "gossip.advanced.limits.max-metadata-size=100",
					"gossip.advanced.limits.max-broadcasts-per-second=1")
			.run((context) -> {
				TestNode.awaitPhase(context, NodePhase.JOINED);
				GossipCluster cluster = context.getBean(GossipCluster.class);
				Topic<byte[]> topic = cluster.topic("prices", Codec.bytes());
				int maxBytes = 64 * 1024 - 64 - "prices".length();
				topic.publish(new byte[maxBytes]);
				assertThatIllegalArgumentException().isThrownBy(() -> topic.publish(new byte[maxBytes + 1]));
				assertThatExceptionOfType(GossipException.LimitReached.class)
					.isThrownBy(() -> IntStream.range(0, 1000).forEach((i) -> cluster.values().put("key", "v" + i)));
				assertThatIllegalArgumentException().isThrownBy(() -> cluster.topic("x".repeat(65), Codec.bytes()));
				assertThatIllegalArgumentException().isThrownBy(() -> cluster.topic("gossip.cache", Codec.bytes()));
				assertThatIllegalArgumentException().isThrownBy(() -> cluster.putMetadata("text", "x".repeat(100)));
				assertThatIllegalArgumentException().isThrownBy(() -> cluster.values().put("text", "x".repeat(500)));
				context.stop();
				assertThatIllegalStateException().isThrownBy(() -> topic.publish(new byte[1]));
				assertThatIllegalStateException().isThrownBy(() -> cluster.values().put("flow", "new"));
			});
	}

	@Test
	void sharedGaugesMayInjectTheCluster() {
		this.runner.withUserConfiguration(UsingTheCluster.class).run((context) -> {
			GossipCluster cluster = context.getBean(GossipCluster.class);
			try (ConfigurableApplicationContext two = TestNode.run(Object.class, TestNode.seed(context))) {
				TestNode.awaitAlive(two, 2);
				TestNode.await("a reading", () -> !cluster.gauges().readings("members").all().isEmpty());
			}
		});
	}

	@Test
	void nothingIsThereWithoutTheCore() {
		this.runner.withClassLoader(new FilteredClassLoader(GossipNode.class))
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(GossipProperties.class));
	}

	@Test
	void theNodeIsNamedAfterThePropertyAndElseAtRandom() {
		this.runner.withPropertyValues("gossip.node.name=alpha", "gossip.cluster=blue")
			.run((context) -> assertThat(context.getBean(GossipCluster.class).localMember().name()).isEqualTo("alpha"));
		this.runner.run((context) -> {
			var self = context.getBean(GossipCluster.class).localMember();
			assertThat(self.name()).isEqualTo("application@" + self.address());
		});
	}

	@Test
	void theServiceIsTheNameOfTheApplication() {
		this.runner.withPropertyValues("spring.application.name=quotes")
			.run((context) -> assertThat(context.getBean(GossipCluster.class).localMember().metadata())
				.containsEntry(ServiceMetadata.SERVICE, "quotes"));
		this.runner.run((context) -> assertThat(context.getBean(GossipConfig.class).get(Settings.SERVICE))
			.isEqualTo("application"));
	}

	@Test
	void anOwnConfigReplacesTheProperties() {
		this.runner.withUserConfiguration(OwnConfig.class).run((context) -> {
			assertThat(context).hasSingleBean(GossipConfig.class);
			assertThat(context.getBean(GossipCluster.class).localMember().name()).isEqualTo("own");
		});
	}

	@Test
	void anOwnNodeReplacesOursAndIsStartedAndStopped() {
		this.runner.withUserConfiguration(OwnNode.class).run((context) -> {
			assertThat(context).hasSingleBean(GossipNode.class)
				.hasBean("ownNode")
				.doesNotHaveBean(GossipConnectionDetails.class);
			GossipNode node = TestNode.node(context);
			assertThat(context.getBean(GossipCluster.class).localMember()).isEqualTo(node.cluster().localMember());
			assertThat(node.cluster().localMember().name()).isEqualTo("own");
			assertThat(node.cluster().localMember().metadata()).containsOnlyKeys(ServiceMetadata.STARTED);
			context.close();
			assertThat(node.phase()).isEqualTo(NodePhase.STOPPED);
		});
	}

	@Test
	void ownConnectionDetailsReplaceTheSeeds() {
		this.runner.withUserConfiguration(OwnConnectionDetails.class)
			.withPropertyValues("gossip.seeds=127.0.0.1:1", "gossip.security.allow-unencrypted=true")
			.run((context) -> {
				assertThat(context).hasSingleBean(GossipConnectionDetails.class);
				assertThat(context.getBean(SeedProvider.class).seeds()).containsExactly("127.0.0.1:2");
			});
	}

	@Test
	void anOwnSeedProviderReplacesOurs() {
		this.runner.withUserConfiguration(OwnSeedProvider.class)
			.withPropertyValues("gossip.security.allow-unencrypted=true")
			.run((context) -> assertThat(context.getBean(SeedProvider.class).seeds()).containsExactly("127.0.0.1:3"));
	}

	@Test
	void seedsFromABeanNeedAKey() {
		for (Class<?> bean : List.of(OwnSeedProvider.class, OwnConnectionDetails.class)) {
			this.runner.withUserConfiguration(bean)
				.run((context) -> assertThat(context).getFailure()
					.rootCause()
					.hasMessageContainingAll("'security.key' is not set", "SeedProvider, a bean or the database"));
		}
	}

	@Test
	void theSeedsAreThoseOfTheProperty() {
		this.runner.withPropertyValues("gossip.seeds=127.0.0.1:1,[::1]:2")
			.run((context) -> assertThat(context.getBean(SeedProvider.class).seeds()).containsExactly("127.0.0.1:1",
					"[::1]:2"));
	}

	@Test
	void theSeedsMayBeSrvRecordsAndFiles() {
		this.runner
			.withPropertyValues("gossip.seeds=srv:_gossip._udp.example.org,file:/etc/seeds",
					"gossip.security.allow-unencrypted=true")
			.run((context) -> assertThat(context.getBean(SeedProvider.class).seeds())
				.containsExactly("srv:_gossip._udp.example.org", "file:/etc/seeds"));
	}

	@Test
	void customizersRunInTheirOrderAroundTheProperties() {
		this.runner.withUserConfiguration(Customizers.class)
			.withPropertyValues("gossip.node.name=property", "gossip.node.zone=property")
			.run((context) -> {
				GossipConfig node = context.getBean(GossipConfig.class);
				assertThat(node.find(Settings.NODE_NAME).orElse(null)).isEqualTo("property");
				assertThat(node.get(Settings.ZONE)).isEqualTo("late over property");
			});
	}

	@Test
	void theExecutorsOfTheApplicationStay() {
		this.runner
			.withConfiguration(
					AutoConfigurations.of(TaskExecutionAutoConfiguration.class, TaskSchedulingAutoConfiguration.class))
			.run((context) -> assertThat(context.getBeanNamesForType(Executor.class))
				.containsExactly("applicationTaskExecutor"));
	}

	@Test
	void theNodeStartsUnderLazyInitialization() {
		this.runner
			.withInitializer(
					(context) -> context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
			.run((context) -> {
				assertThat(context.getSourceApplicationContext()
					.getBeanFactory()
					.containsSingleton("gossipEventPublisherBean")).isTrue();
				assertThat(context.getBean(GossipLifecycle.class).isRunning()).isTrue();
			});
	}

	@Configuration(proxyBeanMethods = false)
	static class OwnConfig {

		@Bean
		GossipConfig ownConfig() {
			return GossipConfig.builder()
				.set(Settings.NODE_NAME, "own")
				.set(Settings.BIND_ADDRESS, "127.0.0.1")
				.set(Settings.PORT, 0)
				.build();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class OwnNode {

		@Bean
		GossipNode ownNode() {
			return GossipNode.builder().config(new OwnConfig().ownConfig()).build();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class OwnConnectionDetails {

		@Bean
		GossipConnectionDetails ownConnectionDetails() {
			return () -> List.of("127.0.0.1:2");
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class OwnSeedProvider {

		@Bean
		SeedProvider ownSeedProvider() {
			return () -> List.of("127.0.0.1:3");
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class UsingTheCluster {

		@Bean
		SharedGauge members(GossipCluster cluster) {
			return SharedGauge.of("members", () -> cluster.view().size());
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Customizers {

		@Bean
		@Order(-1)
		GossipConfigCustomizer early() {
			return (builder) -> builder.set(Settings.NODE_NAME, "early");
		}

		@Bean
		@Order(1)
		GossipConfigCustomizer late() {
			return (builder) -> builder.set(Settings.ZONE, "late over " + builder.build().get(Settings.ZONE));
		}

	}

}
