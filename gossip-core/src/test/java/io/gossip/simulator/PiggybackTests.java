package io.gossip.simulator;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.internal.protocol.engine.Greeting;
import io.gossip.simulator.internal.SimulatedCluster;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A new kind of message is one class and one line of wiring. */
class PiggybackTests {

	@Test
	void aNewKindOfMessageReachesAllNodes() {
		List<Greeting> handshakes = new ArrayList<>();
		SimulatedCluster world = SimulatedCluster.builder().nodes(50).seed(1).engines((setup) -> {
			handshakes.add(new Greeting());
			return handshakes.get(handshakes.size() - 1).engine(setup);
		}).build();
		world.startConverged();
		handshakes.get(7).send(4711);
		world.run(Duration.ofSeconds(5));
		assertThat(handshakes).hasSize(50).extracting(Greeting::number).containsOnly(4711);
	}

	@Test
	void nodesThatDoNotKnowTheCodeSkipTheMessage() {
		List<Greeting> handshakes = new ArrayList<>();
		SimulatedCluster world = SimulatedCluster.builder().nodes(20).seed(1).engines((setup) -> {
			handshakes.add(new Greeting());
			return (handshakes.size() % 5 == 0) ? new GossipEngine(setup)
					: handshakes.get(handshakes.size() - 1).engine(setup);
		}).build();
		world.startConverged();
		handshakes.get(0).send(4711);
		world.run(Duration.ofSeconds(20));
		assertThat(handshakes.stream().filter((handshake) -> handshake.number() == 4711)).hasSize(16);
		assertThat(world.isConverged()).isTrue();
	}

}
