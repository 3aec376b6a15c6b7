package io.gossip.simulator;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.NodeEvent;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.Connection;
import io.gossip.simulator.internal.network.Cut;
import io.gossip.simulator.internal.world.Node;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Instances with new names take the place of a crashed one, or of a whole zone. */
class ReplacedHostsTests {

	private static final Duration ZONE_TIMEOUT = Duration.ofMinutes(2);

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private static final int LOST = 2;

	private static SimulatedCluster threeZones(int nodes, long seed) {
		return threeZones(nodes, 2, seed);
	}

	private static SimulatedCluster threeZones(int nodes, int seedNodes, long seed) {
		return Worlds.up(SimulatedCluster.builder()
			.nodes(nodes)
			.zones(3)
			.seedNodes(seedNodes)
			.seed(seed)
			.config(GossipConfig.builder().set(Settings.ZONE_UNREACHABLE_TIMEOUT, ZONE_TIMEOUT).build()));
	}

	private static List<Node> running(SimulatedCluster world) {
		return world.nodes().stream().filter(Node::isRunning).toList();
	}

	private static List<Node> startInLostZone(SimulatedCluster world, int count) {
		List<Node> started = new ArrayList<>();
		while (started.size() < count) {
			Node node = world.addNode();
			if (node.zoneIndex() == LOST) {
				node.start();
				started.add(node);
			}
		}
		return started;
	}

	/** Returns the hosts of a zone that has vanished and expired. */
	private static List<Node> loseZone(SimulatedCluster world) {
		List<Node> lost = world.zone(LOST);
		world.failZone(LOST);
		world.run(ZONE_TIMEOUT.plus(MINUTE));
		assertThat(running(world)).allMatch((node) -> node.view().size() == 2 * lost.size());
		return lost;
	}

	private static long count(SimulatedCluster world, Class<? extends MemberEvent> kind, List<Node> subjects) {
		return subjects.stream().mapToLong((subject) -> Worlds.count(world, kind, subject)).sum();
	}

	@Test
	void theTombstoneOfACrashedMemberDoesNotDisconnectItsSuccessor() {
		SimulatedCluster world = Worlds.up(4);
		Node crashed = world.node(3);
		crashed.crash();
		world.addNode().restartAt(crashed);
		world.run(MINUTE);
		Node peer = world.node(1);
		assertThat(peer.stateOf(crashed)).isEqualTo(MemberState.FAILED);
		List<Connection> connections = List.copyOf(peer.connections());
		world.run(Duration.ofMinutes(5));
		assertThat(peer.connections()).hasSize(3).containsExactlyInAnyOrderElementsOf(connections);
	}

	@ParameterizedTest
	@Sweep(sample = "15, 1, 1", rest = { "15, 1, 2", "36, 12, 1" })
	void newcomersInALostZoneAreNotDeclaredFailedAndReviveNobody(int nodes, int count, long seed) {
		SimulatedCluster world = threeZones(nodes, seed);
		List<Node> lost = loseZone(world);
		long joins = count(world, MemberEvent.Joined.class, lost);
		List<Node> newcomers = startInLostZone(world, count);
		world.run(ZONE_TIMEOUT.plus(MINUTE));
		assertThat(count(world, MemberEvent.Failed.class, newcomers)).as("failures of newcomers").isZero();
		assertThat(count(world, MemberEvent.Joined.class, lost)).as("joins of the lost members").isEqualTo(joins);
		assertThat(running(world)).allMatch((node) -> node.view().unreachableZones().isEmpty());
		assertThat(world.isConverged()).isTrue();
	}

	/**
	 * A firewall rule or a broken route may affect only the old hosts. If they were
	 * reported as failed, their refutations would revive them where they are unreachable.
	 */
	@ParameterizedTest
	@Sweep(sample = "1", rest = "2")
	void aNewcomerNeitherRevivesNorFailsTheOldMembersThatOnlySomeZonesCannotReach(int cutZones) {
		SimulatedCluster world = threeZones(Sweep.Cases.size(15, 45), 3, 1);
		List<Node> old = world.zone(LOST);
		BiPredicate<Node, Node> isCut = (from, to) -> from.zoneIndex() < cutZones && old.contains(to);
		world.partitionPairs((one, other) -> isCut.test(one, other) || isCut.test(other, one));
		world.run(ZONE_TIMEOUT.plus(MINUTE));
		assertThat(old).allMatch((node) -> world.node(0).stateOf(node) == MemberState.FAILED);
		long failures = count(world, MemberEvent.Failed.class, old);
		long suspicions = count(world, MemberEvent.Suspected.class, old);
		world.zone(1).get(0).replaceMetadata(Map.of("version", "2"));
		Node newcomer = startInLostZone(world, 1).get(0);
		world.run(ZONE_TIMEOUT);
		for (Node cutOff : world.zone(0).stream().filter(Node::isRunning).toList()) {
			assertThat(cutOff.stateOf(newcomer)).isEqualTo(MemberState.ALIVE);
			assertThat(old).extracting(cutOff::stateOf).containsOnly(MemberState.FAILED);
		}
		assertThat(count(world, MemberEvent.Failed.class, old)).isEqualTo(failures);
		assertThat(count(world, MemberEvent.Suspected.class, old)).isEqualTo(suspicions);
	}

	@Test
	void aNewcomerThatCrashesAloneInItsZoneIsDeclaredFailed() {
		SimulatedCluster world = threeZones(15, 1);
		loseZone(world);
		Node newcomer = startInLostZone(world, 1).get(0);
		world.run(MINUTE);
		newcomer.vanish();
		world.run(Duration.ofSeconds(20));
		assertThat(running(world)).allMatch(
				(node) -> node.stateOf(newcomer) == MemberState.FAILED && node.view().unreachableZones().isEmpty());
	}

	@Test
	void aReplacedZoneGetsTheWholeTimeoutInTheNextPartition() {
		SimulatedCluster world = threeZones(15, 1);
		List<Node> lost = loseZone(world);
		List<Node> newcomers = startInLostZone(world, 5);
		world.run(ZONE_TIMEOUT.plus(MINUTE));
		long joins = count(world, MemberEvent.Joined.class, lost);
		Cut cut = world.cutZone(LOST);
		world.run(MINUTE);
		assertThat(world.node(0).events(NodeEvent.ZoneUnreachable.class)).hasSize(2);
		cut.heal();
		world.run(MINUTE);
		assertThat(count(world, MemberEvent.Failed.class, newcomers)).isZero();
		assertThat(count(world, MemberEvent.Joined.class, lost)).isEqualTo(joins);
	}

	@Test
	void theOldHostsOfAZoneAreRestoredWhenTheyReturnAfterANewcomer() {
		SimulatedCluster world = threeZones(15, 1);
		List<Node> old = world.zone(LOST);
		Cut cut = world.partition((node) -> old.contains(node) ? 1 : 2);
		world.run(ZONE_TIMEOUT.plus(MINUTE));
		startInLostZone(world, 1);
		world.run(MINUTE);
		assertThat(world.node(0).view().size()).isEqualTo(11);
		long failures = Worlds.count(world, MemberEvent.Failed.class);
		cut.heal();
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofSeconds(10))).isTrue();
		world.run(MINUTE);
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isEqualTo(failures);
	}

	@ParameterizedTest
	@Sweep(sample = "15, 4, 15", rest = "60, 1, 60")
	void ifOnlySomeMembersOfAnExpiredZoneReturnTheOthersFailAgain(int nodes, int survivors, int seconds) {
		SimulatedCluster world = threeZones(nodes, 1);
		Cut cut = world.cutZone(LOST);
		world.run(ZONE_TIMEOUT.plus(MINUTE));
		List<Node> victims = world.zone(LOST).subList(survivors, nodes / 3);
		victims.forEach(Node::vanish);
		world.run(MINUTE);
		cut.heal();
		assertThat(world.runUntil((all) -> all.node(0).stateOf(victims.get(0)) == MemberState.ALIVE, MINUTE)).isTrue();
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofSeconds(seconds))).isTrue();
	}

	@ParameterizedTest
	@Sweep(sample = "36, 1", rest = "60, 1")
	void aNewcomerBeforeTheTimeoutKeepsItsZoneReachableUntilTheLostMembersHaveFailed(int nodes, long seed) {
		SimulatedCluster world = threeZones(nodes, seed);
		world.failZone(LOST);
		world.run(Duration.ofSeconds(40));
		List<Node> newcomers = startInLostZone(world, 1);
		world.run(Duration.ofMinutes(2));
		assertThat(count(world, MemberEvent.Failed.class, newcomers)).isZero();
		assertThat(running(world)).allMatch((node) -> node.view().size() == 2 * nodes / 3 + 1);
	}

	@ParameterizedTest
	@Tag("scale")
	@ValueSource(longs = { 3, 4, 5, 6, 7, 8 })
	void aLostZoneIsReplacedWithOtherSeeds(long seed) {
		newcomersInALostZoneAreNotDeclaredFailedAndReviveNobody(15, 1, seed);
		newcomersInALostZoneAreNotDeclaredFailedAndReviveNobody(36, 12, seed);
		newcomersInALostZoneAreNotDeclaredFailedAndReviveNobody(150, 1, seed);
		aNewcomerBeforeTheTimeoutKeepsItsZoneReachableUntilTheLostMembersHaveFailed(60, seed);
	}

	@Test
	@Tag("scale")
	void aPartitionThatOutlastsTheTimeoutHealsAtOnceWithoutSuspicions() {
		SimulatedCluster world = threeZones(600, 1);
		Cut cut = world.cutZone(LOST);
		world.run(ZONE_TIMEOUT.plus(MINUTE));
		assertThat(world.node(0).view().size()).isEqualTo(400);
		world.statistics().reset();
		Duration start = world.now();
		cut.heal();
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofSeconds(1))).isTrue();
		Duration took = world.now().minus(start);
		world.run(MINUTE);
		int bytes = world.statistics().bursts().max();
		System.out.printf("600 members healed in %d ms, with at most %d bytes a second%n", took.toMillis(), bytes);
		assertThat(bytes).isLessThan(20_000);
		assertThat(world.statistics().suspicions()).isZero();
	}

}
