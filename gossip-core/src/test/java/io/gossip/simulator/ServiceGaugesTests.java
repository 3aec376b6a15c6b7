package io.gossip.simulator;

import java.time.Duration;

import io.gossip.Gauges;
import io.gossip.GossipException;
import io.gossip.Readings;
import io.gossip.ServiceMetadata;
import io.gossip.SharedGauge;
import io.gossip.config.Settings;
import io.gossip.simulator.internal.SimulatedCluster;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Two instances of each of two services share gauges. */
class ServiceGaugesTests {

	private final SimulatedCluster world = SimulatedCluster.builder()
		.nodes(4)
		.configure((node, config) -> config.set(Settings.SERVICE, (node.index() < 2) ? "orders" : "quotes"))
		.build();

	private Gauges gauges(int node) {
		return this.world.node(node).cluster().gauges();
	}

	private void start() {
		this.world.startAll();
		this.world.run(Duration.ofSeconds(20));
	}

	@Test
	void readingsAreThoseOfOneService() {
		for (int node = 0; node < 4; node++) {
			double value = (node < 2) ? 10 : 2000;
			gauges(node).share(SharedGauge.of("queue", () -> value));
		}
		start();
		Readings own = gauges(0).readings("queue");
		assertThat(own.sum()).isEqualTo(20);
		assertThat(own.coverage()).isOne();
		assertThat(gauges(0).readingsOf("quotes", "queue").sum()).isEqualTo(4000);
	}

	@Test
	void serviceNamesThatDifferOnlyInCaseShareGaugesAndKeys() {
		this.world.node(1).gossipNode().services().putLibraryMetadata(ServiceMetadata.SERVICE, "ORDERS");
		this.world.nodes().forEach((node) -> node.cluster().gauges().share(SharedGauge.of("queue", () -> 1)));
		start();
		assertThat(gauges(2).readingsOf("Orders", "queue").sum()).isEqualTo(2);
		assertThat(this.world.nodes().subList(0, 2)).filteredOn((node) -> node.cluster().ownership().owns("job"))
			.hasSize(1);
	}

	@Test
	void eachNodeShares32GaugesOfItsOwnAndIsToldOfThatLimit() {
		for (int i = 0; i < 4 * 32; i++) {
			gauges(i / 32).share(SharedGauge.of("gauge-" + i, () -> 2e9));
		}
		assertThatExceptionOfType(GossipException.LimitReached.class)
			.isThrownBy(() -> gauges(0).share(SharedGauge.of("more", () -> 1)))
			.withMessageContaining("32 gauges");
		start();
		for (int i = 0; i < 4 * 32; i++) {
			assertThat(gauges(0).readingsOf((i < 64) ? "orders" : "quotes", "gauge-" + i).sum()).isEqualTo(2e9);
		}
	}

}
