package io.gossip.simulator;

import java.time.Duration;

import io.gossip.internal.counters.TrafficClass;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.invariant.Validations;
import io.gossip.simulator.internal.statistics.Statistics;
import io.gossip.simulator.internal.world.Node;
import io.gossip.simulator.internal.world.SimulationFailure;
import io.gossip.testing.Sweep;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class LoadDistributionTests {

	@ParameterizedTest
	@Sweep(sample = "100", rest = "300")
	void theTrafficOfAnIdleNodeDoesNotDependOnTheClusterSize(int nodes) {
		double of30 = bytesPerNode(30);
		assertThat(bytesPerNode(nodes)).isCloseTo(of30, Percentage.withPercentage(10));
	}

	@Test
	void aNodeThatSendsMuchMoreThanTheOthersIsReported() {
		SimulatedCluster world = atRest(30);
		for (int i = 0; i < 60; i++) {
			world.statistics()
				.onSent(world.node(7), world.node(0).address(), TrafficClass.BULK,
						1000 + Statistics.DATAGRAM_OVERHEAD_BYTES);
		}
		assertThatThrownBy(() -> world.require(Validations.LOAD_IS_FLAT)).isInstanceOf(SimulationFailure.class)
			.hasMessageContaining("node-7 sends ");
	}

	private static double bytesPerNode(int nodes) {
		SimulatedCluster world = atRest(nodes);
		world.require(Validations.LOAD_IS_FLAT);
		double bytes = 0;
		for (Node node : world.nodes()) {
			bytes += world.statistics().bytesSent(node.index());
		}
		return bytes / nodes;
	}

	private static SimulatedCluster atRest(int nodes) {
		SimulatedCluster world = SimulatedCluster.builder().nodes(nodes).recordsEvents(false).build();
		world.startConverged();
		world.run(Duration.ofMinutes(1));
		return world;
	}

}
