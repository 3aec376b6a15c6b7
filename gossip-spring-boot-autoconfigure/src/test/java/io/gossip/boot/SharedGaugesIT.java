package io.gossip.boot;

import io.gossip.Gauges;
import io.gossip.GossipException;
import io.gossip.Reading;
import io.gossip.SharedGauge;
import io.gossip.boot.autoconfigure.TestNode;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class SharedGaugesIT {

	@Test
	void beansAndListedMetersOfOneApplicationAreReadingsOfTheOther() {
		String lazy = "--spring.main.lazy-initialization=true";
		try (ConfigurableApplicationContext one = TestNode.run(Queue.class, lazy, "--gossip.gauges.meters=jobs.open");
				ConfigurableApplicationContext two = TestNode.run(Nothing.class, TestNode.seed(one))) {
			one.getBean(MeterRegistry.class).gauge("jobs.open", 20);
			Gauges gauges = two.getBean(Gauges.class);
			TestNode.await("the bean", () -> isKnown(gauges, "orders.queue", 4));
			TestNode.await("the meter", () -> isKnown(gauges, "jobs.open", 20));
			assertThat(gauges.readings("orders.queue").coverage()).isEqualTo(0.5);
			assertThat(gauges.readings("jvm.threads.live").all()).isEmpty();
		}
	}

	private static boolean isKnown(Gauges gauges, String name, double value) {
		return gauges.readings(name).all().stream().map(Reading::value).anyMatch((read) -> read == value);
	}

	@Test
	void theMaximumAgeHasALimit() {
		assertThatExceptionOfType(Exception.class)
			.isThrownBy(() -> TestNode.run(Nothing.class, "--gossip.gauges.max-age=2m"))
			.havingRootCause()
			.isInstanceOf(GossipException.InvalidSetting.class)
			.withMessageContaining("at most 60s");
		try (ConfigurableApplicationContext one = TestNode.run(Queue.class, "--gossip.gauges.max-age=1ns")) {
			Gauges gauges = one.getBean(Gauges.class);
			TestNode.await("the own reading",
					() -> !gauges.readings("orders.queue", Gauges.LONGEST_MAX_AGE).all().isEmpty());
			assertThat(gauges.readings("orders.queue").all()).isEmpty();
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Queue {

		@Bean
		SharedGauge orderQueue() {
			return SharedGauge.of("orders.queue", () -> 4);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Nothing {

	}

}
