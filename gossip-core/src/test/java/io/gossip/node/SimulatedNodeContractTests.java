package io.gossip.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

import io.gossip.config.GossipConfig;
import io.gossip.simulator.Simulation;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs the contract in the simulator. */
class SimulatedNodeContractTests extends MultiNodeContract {

	private UnaryOperator<GossipConfig.Builder> settings = UnaryOperator.identity();

	private final Simulation world = Simulation.builder().nodes(3).seedNodes(1).configure((node, config) -> {
		var unused = this.settings.apply(config);
	}).build();

	@Override
	GossipNode build(int number, UnaryOperator<GossipConfig.Builder> newSettings) {
		this.settings = newSettings;
		return this.world.node(number).gossipNode();
	}

	@Override
	void eventually(String claim, BooleanSupplier condition) {
		assertThat(this.world.runUntil((now) -> condition.getAsBoolean(), Duration.ofMinutes(1))).as(claim).isTrue();
	}

	@Test
	void aDelayedTaskRunsAfterItsDelay() {
		List<Duration> times = new ArrayList<>();
		node().services().newTaskQueue().schedule(Duration.ofMillis(20), () -> times.add(this.world.now()));
		this.world.run(Duration.ofSeconds(1));
		assertThat(times).containsExactly(Duration.ofMillis(20));
	}

}
