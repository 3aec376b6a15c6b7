package io.gossip.simulator;

import java.time.Duration;

import io.gossip.NodePhase;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Checks that the mistakes of a first simulated test do not make it pass by accident. */
class FirstSimulationTests {

	private final Simulation world = Simulation.builder().nodes(4).seed(7).build();

	@Test
	void aClusterIsNotConvergedWhileNodesAreAboutToStart() {
		this.world.startAll();
		assertThat(this.world.runUntil(Simulation::isConverged, Duration.ofMinutes(1))).isTrue();
		assertThat(this.world.nodes()).allMatch((node) -> node.phase() == NodePhase.JOINED);
	}

	@Test
	void theSidesZeroAndOneAreRejectedBecauseTheySeparateNobody() {
		assertThatIllegalArgumentException().isThrownBy(() -> this.world.partition((node) -> node.index() % 2))
			.withMessageContaining("use 1 and 2");
	}

}
