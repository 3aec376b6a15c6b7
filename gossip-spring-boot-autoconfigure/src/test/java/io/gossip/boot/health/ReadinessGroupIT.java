package io.gossip.boot.health;

import java.util.stream.Stream;

import io.gossip.GossipCluster;
import io.gossip.ServiceMetadata;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.testing.Sweep;
import org.junit.jupiter.params.ParameterizedTest;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

/** Compares the readiness probe with what callers are told. */
class ReadinessGroupIT {

	private static final String HEALTH = "--management.endpoint.health.";

	/** In the settings, a semicolon stands for a comma. */
	@ParameterizedTest
	@Sweep(sample = { "FATAL, 503, false, status.order=fatal;down;up status.http-mapping.fatal=503",
			"DOWN, 200, true, group.readiness.status.order=out-of-service;up" },
			rest = { "BUSY, 429, false, status.order=busy;up group.readiness.status.http-mapping.busy=429",
					"DEGRADED, 200, true, status.order=down;degraded;up",
					"DOWN, 200, true, group.readiness.status.order=up;down",
					"DOWN, 200, false, status.http-mapping.fatal=503",
					"UNKNOWN, 200, true, status.http-mapping.unknown=503" })
	void theOrderAndTheMappingOfTheGroupDecide(String database, int probe, boolean isCalled, String settings)
			throws Exception {
		Stream<String> arguments = Stream.of((settings + " group.readiness.include=readinessState,database").split(" "))
			.map((setting) -> HEALTH + setting.replace(';', ','));
		try (ConfigurableApplicationContext context = TestNode.web(Shop.class,
				Stream.concat(arguments, Stream.of("--test.database=" + database)).toArray(String[]::new))) {
			GossipCluster cluster = TestNode.cluster(context);
			assertThat(TestNode.get(context, "/actuator/health/readiness").statusCode()).isEqualTo(probe);
			TestNode.await("the first check",
					() -> !"starting".equals(cluster.localMember().metadata().get(ServiceMetadata.NOT_READY)));
			assertThat(cluster.view().instancesOf("application")).hasSize(isCalled ? 1 : 0);
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Shop {

		@Bean
		HealthIndicator databaseHealthIndicator(@Value("${test.database}") String status) {
			return () -> Health.status(status).build();
		}

	}

}
