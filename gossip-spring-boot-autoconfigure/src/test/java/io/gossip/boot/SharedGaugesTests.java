package io.gossip.boot;

import java.time.Duration;

import io.gossip.Gauges;
import io.gossip.Reading;
import io.gossip.SharedGauge;
import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.boot.metrics.GossipMetricsAutoConfiguration;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

class SharedGaugesTests {

	@Test
	void beansAndListedMetersOfOneApplicationAreReadingsOfTheOther() {
		try (SimulatedApplications applications = new SimulatedApplications()) {
			ConfigurableApplicationContext one = applications.start(Queue.class,
					"--spring.main.lazy-initialization=true", "--gossip.gauges.meters=jobs.open");
			one.getBean(MeterRegistry.class).gauge("jobs.open", 20);
			one.getBean(MeterRegistry.class).gauge("jobs.done", 30);
			Gauges gauges = applications.start(Object.class).getBean(Gauges.class);
			assertThat(gauges.readings("orders.queue").all()).extracting(Reading::value).containsExactly(4.0);
			assertThat(gauges.readings("jobs.open").all()).extracting(Reading::value).containsExactly(20.0);
			assertThat(gauges.readings("orders.queue").coverage()).isEqualTo(0.5);
			assertThat(gauges.readings("jobs.done").all()).isEmpty();
		}
	}

	@Test
	void theMaximumAgeHasALimit() {
		assertThatException().isThrownBy(() -> TestNode.run(Object.class, "--gossip.advanced.gauges.max-age=2m"))
			.havingRootCause()
			.isInstanceOf(InvalidSettingException.class)
			.withMessageContaining("must be within 1ms to 60s");
	}

	@Test
	void readingsBeyondTheMaximumAgeAreLeftOutUnlessTheCallerAsksForThem() {
		GossipConfig config = GossipConfig.builder()
			.set(AdvancedSettings.MAX_READING_AGE, Duration.ofMillis(1))
			.build();
		try (SimulatedApplications applications = new SimulatedApplications(config)) {
			applications.start(Queue.class);
			Gauges gauges = applications.start(Object.class).getBean(Gauges.class);
			assertThat(gauges.readings("orders.queue", Gauges.LONGEST_MAX_AGE).all()).hasSize(1);
			assertThat(gauges.readings("orders.queue").all()).isEmpty();
		}
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(GossipMetricsAutoConfiguration.class)
	static class Queue {

		@Bean
		MeterRegistry registry() {
			return new SimpleMeterRegistry();
		}

		@Bean
		SharedGauge orderQueue() {
			return SharedGauge.of("orders.queue", () -> 4);
		}

	}

}
