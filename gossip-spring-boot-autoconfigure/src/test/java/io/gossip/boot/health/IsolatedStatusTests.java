package io.gossip.boot.health;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import io.gossip.boot.ClusterScheduled;
import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.boot.jobs.GossipJobsAutoConfiguration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointAutoConfiguration;
import org.springframework.boot.health.autoconfigure.registry.HealthContributorRegistryAutoConfiguration;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests what the loss of a host does to the other instances if the readiness group
 * contains the indicator, as the monitoring guide describes.
 */
class IsolatedStatusTests {

	@AutoClose
	private final SimulatedApplications applications = new SimulatedApplications("orders");

	private List<ConfigurableApplicationContext> survivors;

	@Test
	void theSurvivorOfTwoHostsGoesOutOfServiceAndRunsNoJobs() {
		loseOneOf(2, "OUT_OF_SERVICE");
		assertThat(readiness()).containsExactly(Status.OUT_OF_SERVICE);
		assertThat(runsInAMinute()).isZero();
	}

	@Test
	void theSurvivorsOfThreeHostsStayInServiceAndRunTheJobs() {
		loseOneOf(3, "OUT_OF_SERVICE");
		assertThat(readiness()).containsExactly(Status.UP, Status.UP);
		assertThat(runsInAMinute()).isEqualTo(6);
	}

	@Test
	void withTheStatusUpTheSurvivorOfTwoHostsRunsTheJobs() {
		loseOneOf(2, "UP");
		assertThat(readiness()).containsExactly(Status.UP);
		assertThat(runsInAMinute()).isEqualTo(6);
	}

	private void loseOneOf(int hosts, String isolatedStatus) {
		List<ConfigurableApplicationContext> all = Stream
			.generate(() -> this.applications.start(Orders.class, "--gossip.health.isolated-status=" + isolatedStatus,
					"--management.endpoints.web.exposure.include=health",
					"--management.endpoint.health.group.readiness.include=gossip"))
			.limit(hosts)
			.toList();
		this.survivors = all.subList(1, hosts);
		this.applications.run(35);
		this.applications.world().node(0).vanish();
		this.applications.run(60);
	}

	private Stream<Status> readiness() {
		return this.survivors.stream()
			.map((context) -> context.getBean(HealthEndpoint.class).healthForPath("readiness").getStatus());
	}

	private int runsInAMinute() {
		List<AtomicInteger> runs = this.survivors.stream()
			.map((context) -> context.getBean(Orders.class).runs)
			.toList();
		runs.forEach((count) -> count.set(0));
		this.applications.run(60);
		return runs.stream().mapToInt(AtomicInteger::get).sum();
	}

	@ImportAutoConfiguration({ GossipHealthAutoConfiguration.class, GossipJobsAutoConfiguration.class,
			HealthContributorRegistryAutoConfiguration.class, HealthEndpointAutoConfiguration.class })
	static class Orders {

		private final AtomicInteger runs = new AtomicInteger();

		@ClusterScheduled(cron = "*/10 * * * * *")
		void report() {
			this.runs.incrementAndGet();
		}

	}

}
