package io.gossip.simulator.internal.world;

import java.time.Duration;

import io.gossip.simulator.Worlds;
import io.gossip.simulator.internal.SimulatedCluster;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

class NodeTests {

	private final SimulatedCluster world = Worlds.up(4);

	private final Node node = this.world.node(3);

	@Test
	void aNodeThatWasPausedWhileStoppedStartsResponsive() {
		this.node.crash();
		this.node.pause(Duration.ofSeconds(1));
		this.node.start();
		assertThat(this.node.isResponsive()).isTrue();
	}

	@Test
	void aShortPauseDoesNotEndALongerOne() {
		this.node.pause(Duration.ofSeconds(40));
		this.node.pause(Duration.ofSeconds(2));
		this.world.run(Duration.ofSeconds(39));
		assertThat(this.node.isResponsive()).isFalse();
		this.world.run(Duration.ofSeconds(1));
		assertThat(this.node.isResponsive()).isTrue();
	}

	@Test
	void thePlannedEndOfAPauseThatEndedEarlyDoesNotEndTheNextOne() {
		this.node.pause(Duration.ofSeconds(10));
		this.node.resume();
		this.node.pause(Duration.ofSeconds(20));
		this.world.run(Duration.ofSeconds(19));
		assertThat(this.node.isResponsive()).isFalse();
		this.world.run(Duration.ofSeconds(1));
		assertThat(this.node.isResponsive()).isTrue();
	}

	@Test
	void aNodeKeepsTheAddressThatItTookFromAStoppedNodeWhenThatOneMoves() {
		Node former = this.world.node(2);
		former.crash();
		this.node.restartAt(former);
		former.restartElsewhere();
		this.world.run(Duration.ofMinutes(1));
		this.world.validate();
		assertThat(this.world.node(0).view().size()).isEqualTo(4);
	}

	@Test
	void aNodeCannotTakeTheAddressOfANodeThatRuns() {
		Node former = this.world.node(2);
		former.crash();
		this.node.restartAt(former);
		assertThatIllegalStateException().isThrownBy(() -> this.world.node(1).restartAt(former))
			.withMessageStartingWith("node-3 still runs at ");
		assertThat(this.world.node(1).isRunning()).isTrue();
	}

}
