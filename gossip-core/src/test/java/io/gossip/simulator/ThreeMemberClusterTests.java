package io.gossip.simulator;

import java.time.Duration;

import io.gossip.MemberEvent;
import io.gossip.simulator.internal.SimulatedCluster;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * In a cluster of three, a node asks the only other member before it declares anybody
 * failed.
 */
class ThreeMemberClusterTests {

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3, 4, 5 })
	void twoMembersThatCannotReachEachOtherDoNotFailWhileTheThirdReachesBoth(long seed) {
		SimulatedCluster world = Worlds.up(SimulatedCluster.builder().nodes(3).seed(seed));
		world.partitionPairs((from, to) -> from.index() + to.index() == 2 && from != to);
		world.run(Duration.ofMinutes(5));
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isZero();
	}

}
