package io.gossip.boot.starter;

import java.time.Duration;
import java.util.List;

import io.gossip.node.GossipNode;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.Test;

import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.actuate.endpoint.IndicatedHealthDescriptor;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests an application that has the starter with all its dependencies, and no more. */
class StarterIT {

	@Test
	void theStarterAloneGivesHealthAndMeters() {
		try (ConfigurableApplicationContext context = BareApplicationIT.run()) {
			assertThat(context.getBean(GossipNode.class).awaitJoined(Duration.ofSeconds(30))).isTrue();
			assertThat(context.getBean(HealthEndpoint.class).healthForPath("gossip"))
				.isInstanceOfSatisfying(IndicatedHealthDescriptor.class, (health) -> {
					assertThat(health.getStatus()).isEqualTo(Status.UP);
					assertThat(health.getDetails()).containsKeys("viewHash", "divergence", "suspicionsPerMinute");
				});
			MeterRegistry meters = context.getBean(MeterRegistry.class);
			assertThat(meters.get("gossip.members").tag("state", "alive").gauge().value()).isOne();
			assertThat(List.of("gossip.view.hash", "gossip.view.divergence", "gossip.suspicions.rate"))
				.allMatch((name) -> meters.find(name).gauge() != null);
		}
	}

}
