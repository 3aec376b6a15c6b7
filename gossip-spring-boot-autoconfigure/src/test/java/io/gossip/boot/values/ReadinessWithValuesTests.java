package io.gossip.boot.values;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

import io.gossip.ClusterValues;
import io.gossip.boot.TypedValues;
import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.simulator.Partition;
import io.gossip.simulator.Simulation;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/** The seed of an application that has bound a kill switch does not answer at first. */
class ReadinessWithValuesTests {

	@AutoClose
	private final SimulatedApplications applications = new SimulatedApplications();

	private final Simulation world = this.applications.world();

	private Partition cut() {
		this.applications.start(Object.class).getBean(ClusterValues.class).put("checkout.enabled", "false");
		return this.world.isolate(this.world.node(1));
	}

	@Test
	void itAcceptsTrafficOnlyWithTheValuesOfTheCluster() {
		Partition cut = cut();
		this.world.node(0).gossipNode().services().newTaskQueue().schedule(Duration.ofSeconds(10), cut::heal);
		assertThat(this.applications.start(Shop.class).getBean(Shop.class).whenReady)
			.containsExactly(new Checkout(false));
	}

	@Test
	void itAcceptsTrafficWithTheDefaultsAfterTheJoinTimeout() {
		cut();
		Duration start = this.world.now();
		assertThat(this.applications.start(Shop.class).getBean(Shop.class).whenReady)
			.containsExactly(new Checkout(true));
		// The test lets another ten seconds pass after each start.
		assertThat(this.world.now().minus(start)).isBetween(Duration.ofSeconds(30), Duration.ofSeconds(31));
	}

	record Checkout(@DefaultValue("true") boolean enabled) {
	}

	@ImportAutoConfiguration(GossipValuesAutoConfiguration.class)
	static class Shop {

		private final List<Checkout> whenReady = new ArrayList<>();

		private final Supplier<Checkout> checkout;

		Shop(TypedValues values) {
			this.checkout = values.bind("checkout", Checkout.class);
		}

		@EventListener
		void on(AvailabilityChangeEvent<ReadinessState> event) {
			if (event.getState() == ReadinessState.ACCEPTING_TRAFFIC) {
				this.whenReady.add(this.checkout.get());
			}
		}

	}

}
