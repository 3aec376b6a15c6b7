package io.gossip.simulator;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.Zone;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.SimulatedClusterBuilder;
import io.gossip.simulator.internal.network.Cut;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.simulator.internal.world.Node;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The rules of "Unreachable zones" in PROTOCOL.md. */
class UnreachableZoneTests {

	private static final Zone CUT = new Zone("zone-0");

	private static SimulatedCluster zones(int nodes, int zones, long seed) {
		return Worlds.up(farApart(nodes, zones, seed));
	}

	/**
	 * Creates three zones whose members know each other but have not measured any round
	 * trip.
	 */
	private static SimulatedCluster justStarted(int nodes, long seed) {
		SimulatedCluster world = farApart(nodes, 3, seed).build();
		world.startConverged();
		return world;
	}

	private static SimulatedClusterBuilder farApart(int nodes, int zones, long seed) {
		return SimulatedCluster.builder()
			.nodes(nodes)
			.zones(zones)
			.seed(seed)
			.betweenZones(LinkSettings.ofLatency(Duration.ofMillis(40)));
	}

	/**
	 * Returns whether all nodes outside see zone 0 as unreachable, and all nodes inside
	 * see the two other zones as unreachable.
	 */
	private static boolean allSeeTheCut(SimulatedCluster world) {
		return world.nodes().stream().allMatch((node) -> {
			List<Zone> unreachable = node.view().unreachableZones();
			return (node.zoneIndex() == 0) ? unreachable.size() == 2 : unreachable.equals(List.of(CUT));
		});
	}

	private static boolean nobodySeesACut(SimulatedCluster world) {
		return world.nodes().stream().allMatch((node) -> node.view().unreachableZones().isEmpty());
	}

	@ParameterizedTest
	@ValueSource(longs = 1)
	void aPartitionedZoneIsUnreachableWithin15SecondsAndNoMemberFails(long seed) {
		SimulatedCluster world = zones(Sweep.Cases.size(30, 90), 3, seed);
		Cut cut = world.partitionZones(List.of(0));
		assertThat(world.runUntil(UnreachableZoneTests::allSeeTheCut, Duration.ofSeconds(15))).isTrue();
		world.run(Duration.ofMinutes(5));
		cut.heal();
		assertThat(world.runUntil((all) -> nobodySeesACut(all) && all.isConverged(), Duration.ofSeconds(15))).isTrue();
		world.run(Duration.ofSeconds(30));
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isZero();
		world.validate();
	}

	@ParameterizedTest
	@CsvSource("120, 1")
	void membersOfAnUnreachableZoneAreNotSuspectedOneByOne(int nodes, long seed) {
		// Round trips are not measured yet, so the probe and the test of the zone end at
		// the same time.
		SimulatedCluster world = justStarted(nodes, seed);
		world.partitionZones(List.of(0));
		world.run(Duration.ofSeconds(30));
		assertThat(allSeeTheCut(world)).isTrue();
		assertThat(Worlds.count(world, MemberEvent.Suspected.class)).isZero();
	}

	/**
	 * The failure report spreads while only some nodes have noticed the partition. These
	 * keep the member because its zone is unreachable, and the others believe the report.
	 * In the end, all must agree.
	 */
	@ParameterizedTest
	@CsvSource("120, 1")
	void allNodesAgreeOnMembersThatFailedJustBeforeAPartition(int nodes, long seed) {
		SimulatedCluster world = justStarted(nodes, seed);
		world.run(Duration.ofSeconds(30));
		List<Node> outside = world.nodes().stream().filter((node) -> node.zoneIndex() != 0).toList();
		List<Node> victims = world.zone(0).subList(20, 40);
		for (Node node : victims) {
			node.vanish();
			world.run(Duration.ofMillis(200));
		}
		Cut cut = world.partitionZones(List.of(0));
		world.run(Duration.ofSeconds(20));
		assertThat(outside.stream().map((node) -> node.engine().viewHash()).distinct()).hasSize(1);
		cut.heal();
		world.run(Duration.ofSeconds(60));
		assertThat(victims).allSatisfy((victim) -> assertThat(
				Worlds.allOthers(world, victim, (node) -> node.stateOf(victim) == MemberState.FAILED))
			.isTrue());
		world.validate();
	}

	@Test
	void aMemberThatFailsInAnUnreachableZoneIsDeclaredFailedAfterTheHeal() {
		SimulatedCluster world = zones(60, 3, 3);
		Cut cut = world.partitionZones(List.of(0));
		world.run(Duration.ofMinutes(1));
		Node victim = Worlds.zone(world, 0).get(3);
		victim.vanish();
		// Most probes in a small zone go to unreachable members, so detection takes
		// longer.
		Node neighbour = Worlds.zone(world, 0).get(1);
		assertThat(world.runUntil((all) -> neighbour.stateOf(victim) == MemberState.FAILED, Duration.ofMinutes(2)))
			.isTrue();
		assertThat(Worlds.zone(world, 1).get(1).stateOf(victim)).isNotEqualTo(MemberState.FAILED);
		cut.heal();
		world.run(Duration.ofMinutes(2));
		assertThat(Worlds.allOthers(world, victim, (node) -> node.stateOf(victim) == MemberState.FAILED)).isTrue();
		assertThat(Worlds.count(world, MemberEvent.Failed.class))
			.isEqualTo(Worlds.count(world, MemberEvent.Failed.class, victim));
		world.validate();
	}

	@Test
	void aZoneThatStaysUnreachableFailsAfterTheTimeoutAndReturnsAfterTheHeal() {
		SimulatedCluster world = Worlds.up(SimulatedCluster.builder()
			.nodes(60)
			.zones(3)
			.config(GossipConfig.builder().set(Settings.ZONE_UNREACHABLE_TIMEOUT, Duration.ofMinutes(2)).build()));
		Cut cut = world.partitionZones(List.of(0));
		world.run(Duration.ofSeconds(110));
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isZero();
		world.run(Duration.ofSeconds(60));
		assertThat(Worlds.zone(world, 1)).allSatisfy((node) -> assertThat(node.view().size()).isEqualTo(40));
		assertThat(Worlds.zone(world, 0)).allSatisfy((node) -> assertThat(node.view().size()).isEqualTo(20));
		long failed = Worlds.count(world, MemberEvent.Failed.class);
		cut.heal();
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofSeconds(20))).isTrue();
		world.run(Duration.ofMinutes(1));
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isEqualTo(failed);
		world.validate();
	}

	@Test
	void probesIntoAnUnreachableZoneCauseLittleTraffic() {
		SimulatedCluster world = zones(30, 3, 1);
		long idle = packetsInAMinute(world);
		world.cutZone(0);
		world.run(Duration.ofSeconds(20));
		assertThat(packetsInAMinute(world)).isLessThan(idle * 3 / 2);
	}

	private static long packetsInAMinute(SimulatedCluster world) {
		world.statistics().reset();
		world.run(Duration.ofMinutes(1));
		return world.nodes().stream().mapToLong((node) -> world.statistics().messagesSent(node.index())).sum();
	}

	@Test
	void theOnlyZoneIsNeverUnreachable() {
		SimulatedCluster world = zones(40, 1, 1);
		world.partition((node) -> 1 + node.index() % 2);
		world.run(Duration.ofMinutes(1));
		assertThat(world.nodes()).allSatisfy((node) -> assertThat(node.view().unreachableZones()).isEmpty());
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isEqualTo(40 * 20);
	}

	@Test
	void aFailedRackInAReachableZoneIsDeclaredFailed() {
		SimulatedCluster world = zones(90, 3, 1);
		List<Node> rack = Worlds.zone(world, 0).subList(0, 10);
		rack.forEach(Node::vanish);
		world.run(Duration.ofMinutes(1));
		for (Node victim : rack) {
			assertThat(Worlds.allOthers(world, victim, (node) -> node.stateOf(victim) == MemberState.FAILED)).isTrue();
		}
		assertThat(world.nodes().stream().filter(Node::isRunning))
			.allSatisfy((node) -> assertThat(node.view().unreachableZones()).isEmpty());
	}

	@Test
	void withoutAZoneTimeoutTheMembersOfAPartitionedZoneFailOneByOne() {
		SimulatedCluster world = Worlds.up(SimulatedCluster.builder()
			.nodes(30)
			.zones(3)
			.config(GossipConfig.builder().set(Settings.ZONE_UNREACHABLE_TIMEOUT, Duration.ZERO).build()));
		world.partitionZones(List.of(0));
		world.run(Duration.ofMinutes(2));
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isEqualTo(20 * 10 + 10 * 20);
	}

	@ParameterizedTest
	@ValueSource(longs = 1)
	void aZoneThatReturnsDoesNotReportMembersWithNewMetadataAsFailed(long seed) {
		SimulatedCluster world = zones(Sweep.Cases.size(30, 60), 3, seed);
		Cut cut = world.partitionZones(List.of(0));
		world.run(Duration.ofMinutes(8));
		assertThat(world.zone(0).get(0).stateOf(world.zone(1).get(0)))
			.as("declared failed after the timeout of the zone")
			.isEqualTo(MemberState.FAILED);
		List<Node> others = world.nodes().stream().filter((node) -> node.zoneIndex() != 0).toList();
		others.forEach((node) -> node.replaceMetadata(Map.of("key", "value")));
		cut.heal();
		long before = Worlds.count(world, MemberEvent.Failed.class);
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofMinutes(2))).isTrue();
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isEqualTo(before);
	}

	@ParameterizedTest
	@CsvSource("120, 1")
	void aZoneThatRestartsAtOtherAddressesIsFoundThereWithinTenSeconds(int nodes, long seed) {
		SimulatedCluster world = justStarted(nodes, seed);
		world.run(Duration.ofSeconds(10));
		List<Node> zone = world.zone(1);
		zone.forEach(Node::restartElsewhere);
		// Check only every half second, because the check costs more than the simulation.
		boolean seen = false;
		for (int i = 0; i < 20 && !seen; i++) {
			world.run(Duration.ofMillis(500));
			seen = world.nodes().stream().allMatch((observer) -> seesAll(observer, zone));
		}
		assertThat(seen).isTrue();
	}

	@ParameterizedTest
	@Tag("scale")
	@ValueSource(longs = { 1, 2, 3, 4, 5 })
	void theRulesHoldWithMoreNodesAndSeeds(long seed) {
		aPartitionedZoneIsUnreachableWithin15SecondsAndNoMemberFails(seed);
		membersOfAnUnreachableZoneAreNotSuspectedOneByOne(300, seed);
		allNodesAgreeOnMembersThatFailedJustBeforeAPartition(300, seed);
		aZoneThatReturnsDoesNotReportMembersWithNewMetadataAsFailed(seed);
		aZoneThatRestartsAtOtherAddressesIsFoundThereWithinTenSeconds(300, seed);
	}

	private static boolean seesAll(Node observer, List<Node> moved) {
		return moved.stream()
			.allMatch((subject) -> observer.view()
				.find(subject.id())
				.filter((status) -> status.state() == MemberState.ALIVE
						&& status.member().address().equals(subject.address()))
				.isPresent());
	}

}
