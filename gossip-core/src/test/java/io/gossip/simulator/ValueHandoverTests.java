package io.gossip.simulator;

import java.time.Duration;
import java.util.stream.IntStream;

import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.Cut;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.simulator.internal.world.Node;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

import static org.assertj.core.api.Assertions.assertThat;

/** The values that a node writes just before a graceful stop outlive it. */
class ValueHandoverTests {

	private static final int VALUES = 150;

	private SimulatedCluster world;

	private void start(int nodes, double loss) {
		this.world = SimulatedCluster.builder()
			.nodes(nodes)
			.withinZone(LinkSettings.ofLatency(Duration.ofMillis(1)).withLoss(loss))
			.build();
		this.world.nodes().forEach(Node::cluster);
		this.world.startAll();
		this.world.run(Duration.ofSeconds(20));
	}

	private void writeAndLeave() {
		Node writer = this.world.node(0);
		IntStream.range(0, VALUES).forEach((i) -> writer.cluster().values().put("key-" + i, "v".repeat(300)));
		writer.leave();
	}

	private void assertThatTheSurvivorsHaveAll() {
		this.world.run(Duration.ofSeconds(20));
		assertThat(this.world.node(0).isRunning()).isFalse();
		assertThat(this.world.nodes()).filteredOn(Node::isRunning)
			.extracting((node) -> node.cluster().values().all().size())
			.containsOnly(VALUES);
	}

	@ParameterizedTest
	@Sweep(sample = "12, 0.05", rest = { "2, 0", "3, 0", "70, 0" })
	void aBurstReachesAllMembers(int nodes, double loss) {
		start(nodes, loss);
		writeAndLeave();
		assertThatTheSurvivorsHaveAll();
	}

	@ParameterizedTest
	@Sweep(sample = "3", rest = { "0", "100" })
	void aBurstReachesTheOnlyMemberThatStays(int millisUntilTheOthersLeave) {
		start(12, 0);
		writeAndLeave();
		this.world.run(Duration.ofMillis(millisUntilTheOthersLeave));
		this.world.nodes().subList(1, 11).forEach(Node::leave);
		assertThatTheSurvivorsHaveAll();
	}

	@Test
	void aBurstSurvivesAlthoughHalfTheMembersHaveJustVanished() {
		start(8, 0);
		this.world.nodes().subList(1, 5).forEach(Node::vanish);
		writeAndLeave();
		assertThatTheSurvivorsHaveAll();
	}

	@Test
	void aBurstSurvivesAShortCut() {
		start(3, 0);
		Cut cut = this.world.isolate(this.world.node(0));
		writeAndLeave();
		this.world.after(Duration.ofMillis(2500), cut::heal);
		assertThatTheSurvivorsHaveAll();
	}

	@Test
	void theLeaveWaitsOnlyForTheReceipt() {
		start(3, 0);
		writeAndLeave();
		this.world.run(Duration.ofMillis(100));
		assertThat(this.world.node(0).isRunning()).isFalse();
	}

	@ParameterizedTest
	@Sweep(sample = "3", rest = { "2", "6", "12" })
	void nobodyWaitsForAReceiptWhenAllLeave(int nodes) {
		for (int seed = 1; seed <= 10; seed++) {
			SimulatedCluster all = SimulatedCluster.builder().nodes(nodes).seed(seed).build();
			all.nodes().forEach(Node::cluster);
			all.startAll();
			all.run(Duration.ofSeconds(20));
			all.node(0).cluster().values().put("flag", "on");
			all.run(Duration.ofSeconds(5));
			all.nodes().forEach(Node::leave);
			all.run(Duration.ofSeconds(1));
			assertThat(all.nodes()).as("seed %d", seed).noneMatch(Node::isRunning);
		}
	}

}
