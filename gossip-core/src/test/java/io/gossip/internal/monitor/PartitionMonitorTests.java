package io.gossip.internal.monitor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.gossip.MemberEvent;
import io.gossip.diagnostics.NodeStatus;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.Cut;
import io.gossip.simulator.internal.world.Node;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What the nodes report when members go silent, end or come back. */
class PartitionMonitorTests {

	private final List<MemberEvent.Failed> failures = new ArrayList<>();

	private SimulatedCluster world;

	private void start(int nodes, int zones, long seed) {
		this.world = SimulatedCluster.builder().nodes(nodes).zones(zones).seedNodes(1).seed(seed).build();
		this.world.nodes().forEach((node) -> node.cluster().subscribe(MemberEvent.Failed.class, this.failures::add));
		this.world.startAll();
		run(30);
	}

	private void run(int seconds) {
		this.world.run(Duration.ofSeconds(seconds));
	}

	private NodeStatus status(int node) {
		return this.world.node(node).gossipNode().diagnostics().status();
	}

	private void assertThatAllRunningNodesAreQuiet() {
		for (Node node : this.world.nodes().stream().filter(Node::isRunning).toList()) {
			assertThat(status(node.index()).warnings()).as(node.name()).isEmpty();
			assertThat(status(node.index()).silentTogether()).isEmpty();
			assertThat(status(node.index()).isolated()).isFalse();
		}
	}

	@ParameterizedTest
	@CsvSource({ "1, 1", "1, 2", "1, 3", "2, 1", "2, 2" })
	void bothSidesOfAPartitionNameTheSilentMembersUntilTheyReturn(int zones, long seed) {
		start(4, zones, seed);
		Cut cut = this.world.partition((node) -> 1 + node.index() % 2);
		run(84);
		for (int node = 0; node < 4; node++) {
			List<String> others = (node % 2 == 0) ? List.of("node-1", "node-3") : List.of("node-0", "node-2");
			assertThat(status(node).silentTogether()).isEqualTo(others);
			assertThat(status(node).warnings()).singleElement()
				.asString()
				.contains(String.join(", ", others) + " went silent together, which may be a network partition");
			assertThat(status(node).isolated()).isFalse();
		}
		cut.heal();
		run(30);
		assertThatAllRunningNodesAreQuiet();
	}

	@Test
	void membersThatStaySilentAreAWarningForTenMinutes() {
		start(4, 1, 1);
		this.world.node(2).vanish();
		this.world.node(3).vanish();
		run(590);
		assertThat(status(0).warnings()).hasSize(1);
		assertThat(this.failures).hasSize(4).noneMatch(MemberEvent.Failed::processEnded);
		run(40);
		assertThatAllRunningNodesAreQuiet();
	}

	@Test
	void aZoneThatNeverReturnsIsAWarningUntilTenMinutesAfterItsMembersHaveFailed() {
		start(12, 2, 1);
		this.world.failZone(1);
		run(60);
		assertThat(status(0).warnings()).singleElement().asString().contains("Zone 'zone-1' is unreachable", "node-11");
		assertThat(status(0).silentTogether()).hasSize(6);
		run(14 * 60);
		assertThat(status(0).warnings()).hasSize(1);
		run(2 * 60);
		assertThatAllRunningNodesAreQuiet();
	}

	@ParameterizedTest
	@CsvSource({ "2, 1, 1", "3, 2, 1", "3, 2, 2", "4, 2, 1", "4, 2, 2", "12, 2, 1", "13, 2, 1" })
	void killedProcessesAreNeitherAPartitionNorAnIsolation(int nodes, int killed, long seed) {
		start(nodes, 1, seed);
		this.world.nodes().subList(nodes - killed, nodes).forEach(Node::crash);
		run(60);
		assertThat(this.failures).hasSize(killed * (nodes - killed)).allMatch(MemberEvent.Failed::processEnded);
		assertThatAllRunningNodesAreQuiet();
	}

	@ParameterizedTest
	@CsvSource({ "4, 3, 1", "6, 5, 1", "6, 5, 3", "12, 3, 1", "12, 9, 1", "12, 9, 3", "12, 11, 1", "12, 9, 2" })
	void inAClusterOfUpToTwelveAnyNumberOfProcessesMayBeKilledTogether(int nodes, int killed, int zones) {
		for (int seed = 1; seed <= Sweep.Cases.size(1, 3); seed++) {
			start(nodes, zones, seed);
			this.world.nodes().subList(nodes - killed, nodes).forEach(Node::crash);
			run(60);
			assertThatAllRunningNodesAreQuiet();
		}
	}

	@Test
	void aClusterThatHasShrunkToTwelveWatchesAllItsMembers() {
		start(14, 1, 1);
		this.world.nodes().subList(1, 3).forEach(Node::crash);
		run(60);
		this.world.nodes().subList(3, 14).forEach(Node::crash);
		run(60);
		assertThat(this.failures).allMatch(MemberEvent.Failed::processEnded);
		assertThatAllRunningNodesAreQuiet();
	}

	@ParameterizedTest
	@CsvSource({ "2, 1, 1", "2, 1, 2", "4, 2, 1", "4, 2, 2" })
	void theWarningAboutMembersThatHangEndsWhenTheyAreKilled(int nodes, int hanging, long seed) {
		start(nodes, 1, seed);
		List<Node> victims = this.world.nodes().subList(nodes - hanging, nodes);
		victims.forEach(Node::pause);
		run(90);
		assertThat(status(0).warnings()).hasSize(1);
		victims.forEach(Node::crash);
		run(30);
		assertThatAllRunningNodesAreQuiet();
	}

	@Test
	void membersThatGoSilentMinutesApartAreNoPartition() {
		start(4, 1, 1);
		this.world.node(2).vanish();
		run(120);
		this.world.node(3).vanish();
		run(30);
		assertThatAllRunningNodesAreQuiet();
	}

	@ParameterizedTest
	@ValueSource(ints = { 2, 3, 6 })
	void aNodeThatIsCutOffIsIsolatedEvenWithoutSeeds(int nodes) {
		start(nodes, 1, 1);
		Cut cut = this.world.isolate(this.world.node(0));
		run(30);
		assertThat(status(0).isolated()).isTrue();
		assertThat(status(0).warnings()).singleElement().asString().contains("is isolated");
		cut.heal();
		run(30);
		assertThatAllRunningNodesAreQuiet();
	}

	@Test
	void aNodeWhoseLastPeerHasLeftIsNotIsolatedByAnEarlierSilence() {
		start(3, 1, 1);
		this.world.node(2).vanish();
		run(30);
		this.world.node(1).leave();
		run(30);
		assertThatAllRunningNodesAreQuiet();
	}

	@ParameterizedTest
	@CsvSource({ "3, 1", "4, 2", "4, 3", "12, 4" })
	void divergenceIsZeroFourSecondsAfterTheViewsAgree(int nodes, long seed) {
		start(nodes, 1, seed);
		this.world.node(1).pause(Duration.ofSeconds(20));
		run(20);
		assertThat(this.world.runUntil(SimulatedCluster::isConverged, Duration.ofMinutes(1))).isTrue();
		run(4);
		for (int node = 0; node < nodes; node++) {
			assertThat(status(node).divergence()).isZero();
			assertThat(status(node).divergentPeers()).isZero();
		}
	}

}
