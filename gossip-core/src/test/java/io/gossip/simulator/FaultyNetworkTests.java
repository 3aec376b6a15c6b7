package io.gossip.simulator;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.protocol.Finding;
import io.gossip.internal.protocol.engine.PlantedFaults;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.Cut;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.simulator.internal.world.Invariant;
import io.gossip.simulator.internal.world.Node;
import io.gossip.simulator.internal.world.SimulationFailure;
import io.gossip.simulator.internal.world.World;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class FaultyNetworkTests {

	private static final LinkSettings PLAIN = LinkSettings.ofLatency(Duration.ofMillis(1));

	@Test
	void aMemberThatWasTooBusyToRefuteComesBackByItself() {
		SimulatedCluster world = Worlds.up(30);
		Node busy = world.node(7);
		busy.slow(Duration.ofSeconds(3));
		assertThat(world.runUntil((all) -> all.node(8).stateOf(busy) == MemberState.FAILED, Duration.ofMinutes(2)))
			.isTrue();
		world.run(Duration.ofSeconds(30));
		busy.slow(Duration.ZERO);
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofSeconds(30))).isTrue();
	}

	@Test
	void withoutAZoneTimeoutBothSidesOfAPartitionFailEachOtherAndHealToOneHash() {
		GossipConfig unguarded = GossipConfig.builder().set(Settings.ZONE_UNREACHABLE_TIMEOUT, Duration.ZERO).build();
		SimulatedCluster world = Worlds.up(SimulatedCluster.builder().nodes(30).zones(3).config(unguarded));
		Cut cut = world.partitionZones(List.of(0));
		world.run(Duration.ofMinutes(2));
		assertThat(world.node(0).view().size()).isEqualTo(10);
		assertThat(world.node(1).view().size()).isEqualTo(20);
		world.validate();
		cut.heal();
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofMinutes(1))).isTrue();
		world.run(Duration.ofSeconds(30));
		world.validate();
		assertThat(world.node(0).view().size()).isEqualTo(30);
	}

	@Test
	void twoPartitionedHalvesHealToOneHash() {
		SimulatedCluster world = Worlds.up(40);
		Cut cut = world.partition((node) -> 1 + node.index() % 2);
		world.run(Duration.ofMinutes(2));
		world.validate();
		cut.heal();
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofMinutes(1))).isTrue();
	}

	@Test
	void anIsolatedNodeRejoinsAfterThePartition() {
		SimulatedCluster world = Worlds.up(10);
		Node lonely = world.node(7);
		Cut cut = world.isolate(lonely);
		world.run(Duration.ofMinutes(2));
		assertThat(lonely.view().size()).isEqualTo(1);
		cut.heal();
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofMinutes(1))).isTrue();
	}

	@Test
	void nobodyFailsWhenOneNodeCannotReachOneOther() {
		SimulatedCluster world = Worlds.up(10);
		world.link(world.node(2), world.node(5), PLAIN.withLoss(1));
		world.run(Duration.ofMinutes(5));
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isZero();
	}

	@Test
	void aNodeWhosePacketsAreAllLostIsFailedUntilTheyArriveAgain() {
		SimulatedCluster world = Worlds.up(10);
		Node mute = world.node(5);
		world.linkFrom(mute, PLAIN.withLoss(1));
		world.run(Duration.ofMinutes(1));
		assertThat(Worlds.allOthers(world, mute, (node) -> node.stateOf(mute) == MemberState.FAILED)).isTrue();
		world.restoreLinks();
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofMinutes(1))).isTrue();
	}

	@Test
	void aNodeThatReceivesNothingDoesNotMakeOthersFail() {
		SimulatedCluster world = Worlds.up(20);
		Node deaf = world.node(5);
		world.linkTo(deaf, PLAIN.withLoss(1));
		world.run(Duration.ofMinutes(1));
		world.restoreLinks();
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofMinutes(1))).isTrue();
		assertThat(world.nodes()).filteredOn((node) -> node != deaf)
			.allMatch((node) -> node.events()
				.stream()
				.noneMatch((recorded) -> recorded.event() instanceof MemberEvent.Failed failed
						&& !failed.member().id().equals(deaf.id())));
	}

	@ParameterizedTest
	@ValueSource(ints = 1)
	void mostNodesNameTheMembersThatLoseMostPacketsAndNobodyElse(int seed) {
		Map<Long, Set<String>> named = new HashMap<>();
		SimulatedCluster world = SimulatedCluster.builder()
			.nodes(60)
			.seed(seed)
			.recordsEvents(false)
			.engines((setup) -> PlantedFaults.spiedOn(setup, (effect, argument) -> {
				if (argument instanceof Finding.Flapping flapping) {
					named.put(setup.id().value(),
							flapping.members().stream().map(Member::name).collect(Collectors.toSet()));
				}
			}))
			.build();
		world.startConverged();
		world.linkFrom(world.node(1), PLAIN.withLoss(0.8));
		world.linkTo(world.node(2), PLAIN.withLoss(0.8));
		world.run(Duration.ofMinutes(5));
		List<String> names = world.nodes()
			.subList(3, 60)
			.stream()
			.flatMap((node) -> named.getOrDefault(node.id().value(), Set.of()).stream())
			.toList();
		assertThat(names).containsOnly("node-1", "node-2");
		assertThat(Collections.frequency(names, "node-1")).isGreaterThan(57 / 2);
		assertThat(Collections.frequency(names, "node-2")).isGreaterThan(57 / 2);
	}

	@Tag("scale")
	@ParameterizedTest
	@ValueSource(ints = { 2, 3, 4, 5, 6, 7, 8 })
	void lossyMembersAreNamedWithMoreSeeds(int seed) {
		mostNodesNameTheMembersThatLoseMostPacketsAndNobodyElse(seed);
	}

	@Test
	void duplicatesReorderingAndReplayAreHarmless() {
		LinkSettings messy = PLAIN.withDuplication(0.3).withReordering(0.3, Duration.ofMillis(100)).withReplay(0.1);
		SimulatedCluster world = Worlds.up(SimulatedCluster.builder().nodes(20).withinZone(messy));
		world.node(3).restart();
		world.node(4).crash();
		world.run(Duration.ofMinutes(5));
		world.validate();
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isEqualTo(19);
		assertThat(world.node(0).incarnationOf(world.node(7))).isEqualTo(world.node(7).incarnationOf(world.node(7)));
	}

	@Test
	void nobodyFailsWhenPathsStallForHalfASecond() {
		SimulatedCluster world = Worlds
			.up(SimulatedCluster.builder().nodes(20).withinZone(PLAIN.withClog(0.05, Duration.ofMillis(500))));
		world.run(Duration.ofMinutes(5));
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isZero();
	}

	@Test
	void nobodyFailsBecauseOfSlowLinksBetweenZones() {
		SimulatedCluster world = Worlds.up(SimulatedCluster.builder()
			.nodes(30)
			.zones(3)
			.betweenZones(LinkSettings.ofLatency(Duration.ofMillis(90))));
		world.run(Duration.ofMinutes(5));
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isZero();
	}

	@Test
	void validationFailsWhileViewsDiffer() {
		SimulatedCluster world = Worlds.up(6);
		world.isolate(world.node(2));
		world.run(Duration.ofMinutes(1));
		world.healAll();
		assertThatExceptionOfType(SimulationFailure.class).isThrownBy(world::validate)
			.withMessageContaining("scenario world, seed 1, at ")
			.withMessageContaining("views differ");
	}

	@Test
	void aViolationNamesSeedScenarioTimeAndTheCommandToReproduceIt() {
		SimulatedCluster world = SimulatedCluster.builder()
			.nodes(3)
			.seed(99)
			.scenario("planted", "mvn test -Dseed=99")
			.build();
		world.require(new Invariant() {
			@Override
			public @Nullable String afterStep(World simulation, Node node) {
				return (simulation.nowNanos() >= Duration.ofSeconds(5).toNanos())
						? node.name() + " is a planted violation" : null;
			}
		});
		world.startAll();
		assertThatExceptionOfType(SimulationFailure.class).isThrownBy(() -> world.run(Duration.ofMinutes(1)))
			.withMessageMatching("(?s)scenario planted, seed 99, at 5\\.\\d{9}s: node-\\d is a planted violation\n"
					+ "reproduce: mvn test -Dseed=99");
	}

}
