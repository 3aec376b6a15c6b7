package io.gossip.boot.endpoint;

import java.time.Duration;

import io.gossip.MemberEvent;
import io.gossip.node.GossipNode;
import io.gossip.simulator.Simulation;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.OperationType;

import static org.assertj.core.api.Assertions.assertThat;

class HeapDumpPauseTests {

	private final Simulation world = Simulation.builder().nodes(3).seedNodes(1).build();

	@ParameterizedTest
	@CsvSource({ "heapdump, 0", "threaddump, 1" })
	void aMemberIsNotDeclaredFailedWhileActuatorDumpsItsHeap(String endpoint, int failures) {
		GossipNode node = this.world.node(1).gossipNode();
		this.world.startAll();
		this.world.run(Duration.ofSeconds(30));
		new HeapDumpPause(node).apply(EndpointId.of(endpoint), OperationType.READ, null, (context) -> {
			this.world.node(1).pause(Duration.ofSeconds(25));
			this.world.run(Duration.ofSeconds(26));
			return null;
		}).invoke(null);
		assertThat(this.world.node(0).events(MemberEvent.Failed.class)).hasSize(failures);

		this.world.run(Duration.ofSeconds(1));
		this.world.node(1).vanish();
		this.world.run(Duration.ofSeconds(15));
		assertThat(this.world.node(0).events(MemberEvent.Failed.class)).as("after the dump").hasSize(failures + 1);
	}

}
