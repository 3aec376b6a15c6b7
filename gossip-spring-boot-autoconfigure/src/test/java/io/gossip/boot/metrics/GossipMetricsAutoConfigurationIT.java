package io.gossip.boot.metrics;

import java.time.Duration;

import io.gossip.ClusterJobs;
import io.gossip.Codec;
import io.gossip.GossipCluster;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.micrometer.GossipMeters;
import io.gossip.micrometer.GossipMetrics;
import io.gossip.node.GossipNode;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.export.simple.SimpleMetricsExportAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

class GossipMetricsAutoConfigurationIT {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class, GossipMetricsAutoConfiguration.class,
				MetricsAutoConfiguration.class, CompositeMeterRegistryAutoConfiguration.class,
				SimpleMetricsExportAutoConfiguration.class))
		.withPropertyValues(TestNode.properties());

	@Test
	void everyDocumentedMeterIsInTheRegistry() {
		this.runner.run((context) -> {
			assertThat(context).hasBean("gossipMetricsBean");
			MeterRegistry registry = context.getBean(MeterRegistry.class);
			context.getBean(ClusterJobs.class).scheduleAtFixedRate("report", Duration.ofDays(1), (time) -> {
			});
			context.getBean(GossipCluster.class).topic("prices", Codec.string());
			TestNode.await("the name of the node", () -> registry.find("gossip.node").gauge() != null);
			TestNode.await("the meters of the job", () -> registry.find("gossip.jobs.lateness").timer() != null);
			assertThat(GossipMeters.values()).isNotEmpty()
				.allSatisfy((meter) -> assertThat(registry.find(meter.getName()).meters()).as(meter.getName())
					.isNotEmpty());
		});
	}

	@Test
	void theMetersCountWhatTheNodeDoes() {
		try (SimulatedApplications applications = new SimulatedApplications()) {
			MeterRegistry registry = applications.start(WithMetrics.class).getBean(MeterRegistry.class);
			assertThat(alive(registry)).isOne();
			applications.start(Object.class);
			assertThat(alive(registry)).isEqualTo(2);
			assertThat(registry.get("gossip.probe").timer().count()).isPositive();
			applications.world().node(1).crash();
			applications.run(10);
			assertThat(registry.get("gossip.failures").functionCounter().count()).isOne();
		}
	}

	@Test
	void theNodeIsWatchedUnderLazyInitialization() {
		this.runner
			.withInitializer(
					(context) -> context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
			.run((context) -> awaitAlive(context.getBean(MeterRegistry.class), 1));
	}

	@Test
	void ownMetersReplaceOurs() {
		this.runner.withUserConfiguration(OwnMetrics.class).run((context) -> {
			assertThat(context).hasSingleBean(GossipMetrics.class);
			assertThat(context.getBean(MeterRegistry.class).get("gossip.members").meters()).isNotEmpty()
				.allSatisfy((meter) -> assertThat(meter.getId().getTag("node")).isEqualTo("own"));
			awaitAlive(context.getBean(MeterRegistry.class), 1);
		});
	}

	@Test
	void thereAreNoneWithoutARegistry() {
		new ApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(GossipAutoConfiguration.class, GossipMetricsAutoConfiguration.class))
			.withPropertyValues(TestNode.properties())
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(GossipMetrics.class));
	}

	@Test
	void thereAreNoneWithoutMicrometer() {
		// Without the metrics of Spring Boot, which need Micrometer as well.
		new ApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(GossipAutoConfiguration.class, GossipMetricsAutoConfiguration.class))
			.withPropertyValues(TestNode.properties())
			.withClassLoader(new FilteredClassLoader(MeterRegistry.class))
			.run((context) -> assertThat(context).hasNotFailed()
				.hasSingleBean(GossipCluster.class)
				.doesNotHaveBean("gossipMetricsBean"));
	}

	@Test
	void aNodeThatIsSwitchedOffIsOneLivingMember() {
		this.runner.withPropertyValues("gossip.enabled=false")
			.run((context) -> awaitAlive(context.getBean(MeterRegistry.class), 1));
	}

	private static void awaitAlive(MeterRegistry registry, int members) {
		TestNode.await(members + " living members", () -> alive(registry) == members);
	}

	private static double alive(MeterRegistry registry) {
		return registry.get("gossip.members").tag("state", "alive").gauge().value();
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ GossipMetricsAutoConfiguration.class, MetricsAutoConfiguration.class,
			CompositeMeterRegistryAutoConfiguration.class, SimpleMetricsExportAutoConfiguration.class })
	static class WithMetrics {

	}

	@Configuration(proxyBeanMethods = false)
	static class OwnMetrics {

		@Bean
		GossipMetrics ownMetrics(GossipNode node) {
			return new GossipMetrics(node, Tags.of("node", "own"));
		}

		@Bean
		MeterRegistry ownRegistry() {
			return new SimpleMeterRegistry();
		}

	}

}
