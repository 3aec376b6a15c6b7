package io.gossip.boot.values;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

import io.gossip.ClusterValues;
import io.gossip.GossipCluster;
import io.gossip.boot.TypedValues;
import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.boot.endpoint.GossipEndpointAutoConfiguration;
import io.gossip.simulator.Partition;
import io.gossip.simulator.Simulation;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

	@ParameterizedTest
	@ValueSource(classes = { Injecting.class, UsingTheCluster.class })
	void anApplicationThatReadsTheValuesItselfWaitsToo(Class<? extends Reader> application) {
		Partition cut = cut();
		this.world.node(0).gossipNode().services().newTaskQueue().schedule(Duration.ofSeconds(10), cut::heal);
		assertThat(this.applications.start(application).getBean(application).whenReady).containsExactly("false");
	}

	@Test
	void theEndpointAloneCausesNoWait() {
		cut();
		Duration start = this.world.now();
		this.applications.start(Exposing.class, "--management.endpoints.web.exposure.include=*");
		assertThat(this.world.now().minus(start)).isLessThan(Duration.ofSeconds(15));
	}

	@Test
	void aSoleSeedDoesNotWait() {
		assertThat(this.applications.start(Injecting.class).getBean(Injecting.class).whenReady)
			.containsExactly("unset");
		assertThat(this.world.now()).isLessThan(Duration.ofSeconds(11));
	}

	@ImportAutoConfiguration({ GossipValuesAutoConfiguration.class, GossipEndpointAutoConfiguration.class })
	static class Exposing {

	}

	static class Reader {

		final List<String> whenReady = new ArrayList<>();

		private final ClusterValues values;

		Reader(ClusterValues values) {
			this.values = values;
		}

		@EventListener
		void on(AvailabilityChangeEvent<ReadinessState> event) {
			this.whenReady.add(this.values.get("checkout.enabled").orElse("unset"));
		}

	}

	static class Injecting extends Reader {

		Injecting(ClusterValues values) {
			super(values);
		}

	}

	static class UsingTheCluster extends Reader {

		UsingTheCluster(GossipCluster cluster) {
			super(cluster.values());
		}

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
