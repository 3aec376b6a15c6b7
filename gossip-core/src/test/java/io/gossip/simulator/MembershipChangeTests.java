package io.gossip.simulator;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.gossip.Address;
import io.gossip.ClusterEvent;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.NodePhase;
import io.gossip.config.Settings;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Node;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class MembershipChangeTests {

	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3, 10, 50 })
	void allNodesThatJoinAgreeOnOneHash(int nodes) {
		SimulatedCluster world = Worlds.up(nodes);
		assertThat(world.nodes()).allMatch((node) -> node.view().size() == nodes);
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isZero();
	}

	@Tag("scale")
	@ParameterizedTest
	@ValueSource(ints = 300)
	void allNodesOfALargeClusterAgreeOnOneHash(int nodes) {
		allNodesThatJoinAgreeOnOneHash(nodes);
	}

	@Test
	void manyNodesJoinThroughOneSeed() {
		SimulatedCluster world = SimulatedCluster.builder()
			.nodes(Sweep.Cases.size(60, 200))
			.seedNodes(1)
			.zones(3)
			.recordsEvents(false)
			.build();
		world.startAll();
		world.run(Duration.ofSeconds(1));
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofSeconds(60))).isTrue();
		world.run(Duration.ofSeconds(30));
		world.validate();
	}

	@Test
	void aNodeWithoutARunningSeedRetriesUntilOneStarts() {
		SimulatedCluster world = SimulatedCluster.builder().nodes(2).seedNodes(1).build();
		world.node(1).start();
		world.run(Duration.ofMinutes(5));
		assertThat(world.node(1).phase()).isEqualTo(NodePhase.JOINING);
		world.node(0).start();
		assertThat(world.runUntil((all) -> all.isConverged(), Duration.ofSeconds(40))).isTrue();
		assertThat(world.node(1).view().size()).isEqualTo(2);
	}

	@Test
	void aNodeThatJoinsLaterIsKnownToAllWithinSeconds() {
		SimulatedCluster world = Worlds.up(30);
		Node late = world.addNode();
		late.start();
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofSeconds(5))).isTrue();
		assertThat(late.view().size()).isEqualTo(31);
		assertThat(Worlds.count(world, MemberEvent.Joined.class, late)).isEqualTo(30);
	}

	@Test
	void newMetadataReachesAllAndKeepsTheIncarnation() {
		SimulatedCluster world = Worlds.up(30);
		Node owner = world.node(7);
		long incarnation = world.node(3).incarnationOf(owner);
		owner.replaceMetadata(Map.of("version", "2"));
		assertThat(world.runUntil((all) -> Worlds.allOthers(all, owner, (node) -> versionOf(node, owner).equals("2")),
				Duration.ofSeconds(10)))
			.isTrue();
		assertThat(Worlds.count(world, MemberEvent.Updated.class, owner)).isEqualTo(29);
		assertThat(world.node(3).incarnationOf(owner)).isEqualTo(incarnation);
	}

	private static String versionOf(Node observer, Node owner) {
		return observer.view()
			.find(owner.id())
			.map((status) -> status.member().metadata().getOrDefault("version", ""))
			.orElse("");
	}

	@Test
	void aNodeThatLeavesIsSeenAsLeftByAllAndNeverAsFailed() {
		SimulatedCluster world = Worlds.up(30);
		Node leaver = world.node(11);
		leaver.leave();
		assertThat(world.runUntil(
				(all) -> Worlds.allOthers(all, leaver, (node) -> node.stateOf(leaver) == MemberState.LEFT),
				Duration.ofSeconds(5)))
			.isTrue();
		world.run(Duration.ofMinutes(2));
		assertThat(leaver.isRunning()).isFalse();
		assertThat(Worlds.count(world, MemberEvent.Left.class, leaver)).isEqualTo(29);
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isZero();
		assertThat(Worlds.count(world, MemberEvent.Suspected.class)).isZero();
		world.validate();
	}

	@Test
	void aNodeThatHasLeftCanJoinAgain() {
		SimulatedCluster world = Worlds.up(10);
		Node leaver = world.node(4);
		leaver.leave();
		world.run(Duration.ofSeconds(20));
		leaver.start();
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofSeconds(10))).isTrue();
		assertThat(world.node(0).stateOf(leaver)).isEqualTo(MemberState.ALIVE);
	}

	@Test
	void aRestartedNodeHasAHigherIncarnation() {
		SimulatedCluster world = Worlds.up(30);
		Node node = world.node(9);
		long before = world.node(2).incarnationOf(node);
		int startId = node.engine().self().startId();
		node.restart();
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofSeconds(10))).isTrue();
		assertThat(world.node(2).incarnationOf(node)).isGreaterThan(before);
		assertThat(world.node(2).view().find(node.id()).orElseThrow().member().startId()).isNotEqualTo(startId)
			.isEqualTo(node.engine().self().startId());
	}

	@Test
	void aFailedNodeReturnsWithAHigherIncarnation() {
		SimulatedCluster world = Worlds.up(20);
		Node node = world.node(9);
		long before = world.node(2).incarnationOf(node);
		node.crash();
		world.run(Duration.ofMinutes(1));
		assertThat(world.node(2).stateOf(node)).isEqualTo(MemberState.FAILED);
		node.start();
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofSeconds(10))).isTrue();
		assertThat(world.node(2).incarnationOf(node)).isGreaterThan(before);
		assertThat(Worlds.count(world, MemberEvent.Joined.class, node)).isEqualTo(2 * 19);
	}

	@Test
	void aNodeThatRestartsAtAnotherAddressIsFoundThere() {
		SimulatedCluster world = Worlds.up(20);
		Node node = world.node(9);
		Address before = node.address();
		node.restartElsewhere();
		assertThat(node.address()).isNotEqualTo(before);
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofSeconds(10))).isTrue();
		assertThat(world.node(2).view().find(node.id()).orElseThrow().member().address()).isEqualTo(node.address());
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isZero();
	}

	@Test
	void allNodesKnowTheNewAddressAfterOneProbeInterval() {
		for (int seed = 0; seed < 10; seed++) {
			SimulatedCluster world = Worlds.up(SimulatedCluster.builder().nodes(20).seed(seed));
			Node node = world.node(9);
			node.restartElsewhere();
			world.run(world.config().get(Settings.PROBE_INTERVAL).plusMillis(100));
			for (Node observer : world.nodes()) {
				assertThat(observer.view().find(node.id()).orElseThrow().member().address()).as("seed %d", seed)
					.isEqualTo(node.address());
			}
		}
	}

	@Test
	void theClusterRunsOnWithoutItsSeedsAndTheyCanReturn() {
		SimulatedCluster world = Worlds.up(20);
		for (int i = 0; i < 3; i++) {
			world.node(i).vanish();
		}
		world.run(Duration.ofMinutes(1));
		world.validate();
		for (int i = 0; i < 3; i++) {
			world.node(i).start();
		}
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofMinutes(1))).isTrue();
	}

	@Test
	void aSubscribedListenerReceivesTheEventsOfItsNode() {
		SimulatedCluster world = Worlds.up(SimulatedCluster.builder().nodes(9).zones(3));
		List<ClusterEvent> seen = new ArrayList<>();
		world.node(0).subscribe(seen::add);
		Worlds.zone(world, 1).forEach(Node::vanish);
		world.run(Duration.ofMinutes(1));
		assertThat(seen).filteredOn(MemberEvent.Failed.class::isInstance)
			.extracting((event) -> ((MemberEvent) event).member().zone().name())
			.containsExactly("zone-1", "zone-1", "zone-1");
	}

}
