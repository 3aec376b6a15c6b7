package io.gossip.boot.cache;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.gossip.config.AdvancedSettings;
import io.gossip.config.Settings;
import io.gossip.internal.counters.Counter;
import io.gossip.internal.counters.Counters;
import io.gossip.simulator.SimulatedNode;
import io.gossip.simulator.Simulation;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

import static org.assertj.core.api.Assertions.assertThat;

/** A cache on both sides of the size up to which its messages are sent directly. */
class LargeServiceCacheTests {

	private final List<CacheInstance> instances = new ArrayList<>();

	private Simulation world;

	private Counters bystander;

	private void start(int size, int connections) {
		this.world = Simulation.builder()
			.nodes(130)
			.recordsEvents(false)
			.configure((node, config) -> config.set(Settings.SERVICE, (node.index() < 5) ? "billing" : "Shop")
				.set(AdvancedSettings.MAX_CONNECTIONS, connections))
			.build();
		this.world.startConverged();
		this.bystander = Counters.of(this.world.node(0).gossipNode().diagnostics());
		this.world.nodes().subList(10, 10 + size).forEach(this::share);
		run(10);
	}

	private void share(SimulatedNode node) {
		this.instances.add(new CacheInstance(node, false));
	}

	private void run(int seconds) {
		this.world.run(Duration.ofSeconds(seconds));
	}

	/**
	 * Returns how many messages an eviction has brought to a member without the cache.
	 */
	private long evictEverywhere() {
		long before = this.bystander.get(Counter.MESSAGES_RECEIVED);
		this.instances.forEach((each) -> each.prices.get("tea", () -> 1));
		this.instances.get(0).prices.evict("tea");
		run(3);
		assertThat(this.instances).allMatch((each) -> each.prices.get("tea") == null);
		return this.bystander.get(Counter.MESSAGES_RECEIVED) - before;
	}

	@ParameterizedTest
	@Sweep(sample = { "103, 256, false", "104, 256, true" }, rest = "104, 260, false")
	void evictionsAreGossipedOnlyBeyondTheConnectionsAndAGracefulStopClearsNothing(int size, int connections,
			boolean isGossiped) {
		start(size, connections);
		assertThat(evictEverywhere() > 0).isEqualTo(isGossiped);
		this.instances.remove(0).leave();
		run(5);
		assertThat(this.instances)
			.allMatch((each) -> each.clears(each.prices).isEmpty() && each.clears(each.users).isEmpty());
	}

	@Test
	void allInstancesOfTheServiceAreCountedAndTenThatDoNotListACacheAreNamed() {
		start(3, 256);
		CachesDescriptor.Shared prices = this.instances.get(0).describe().shared().get(0);
		assertThat(prices).extracting("name", "listedBy", "instances").containsExactly("prices", 3, 125);
		assertThat(prices.notListedBy()).hasSize(10).doesNotContain("node-0", "node-10");
	}

	@Test
	void theGossipEndsWhenTheSurgeOfADeploymentIsOver() {
		start(21, 50);
		assertThat(evictEverywhere()).isZero();
		share(this.world.node(100));
		run(3);
		assertThat(evictEverywhere()).isPositive();
		this.instances.remove(1).leave();
		run(5);
		assertThat(evictEverywhere()).isZero();
	}

}
