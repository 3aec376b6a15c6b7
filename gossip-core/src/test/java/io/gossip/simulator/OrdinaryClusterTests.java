package io.gossip.simulator;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

import io.gossip.MemberEvent;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.Cut;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.simulator.internal.world.Node;
import io.gossip.simulator.internal.world.RecordedEvent;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Deployments and partitions in clusters of the size that most users have. */
class OrdinaryClusterTests {

	static LongStream seeds() {
		return LongStream.rangeClosed(1, Sweep.Cases.size(3, 8));
	}

	static LongStream moreSeeds() {
		return ScaleRuns.seeds(9, 40);
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void namedMembersThatScaleBackUpJoinOnce(long seed) {
		SimulatedCluster world = Worlds.up(SimulatedCluster.builder().nodes(12).seed(seed));
		List<Node> scaled = world.nodes().stream().filter((node) -> node.index() != seed % 3).toList();
		for (Node node : scaled) {
			node.replaceMetadata(Map.of("version", "old"));
			world.run(Duration.ofSeconds(1));
			node.leave();
		}
		world.run(Duration.ofSeconds(30));
		List<MemberEvent> events = new ArrayList<>();
		world.listen((observer, atNanos, event) -> {
			if (event instanceof MemberEvent change) {
				events.add(change);
			}
		});
		world.startAll();
		world.run(Duration.ofSeconds(40));
		assertThat(events).hasOnlyElementsOfType(MemberEvent.Joined.class)
			.hasSize(12 * 11)
			.allMatch((event) -> event.member().metadata().isEmpty());
		world.validate();
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void aStaleInstanceWithAHigherIncarnationDoesNotReplaceItsSuccessor(long seed) {
		SimulatedCluster world = Worlds.up(SimulatedCluster.builder().nodes(5).seed(seed));
		Node member = world.node(3);
		for (int i = 0; i < 3; i++) {
			member.replaceMetadata(Map.of("version", "old"));
			member.pause(Duration.ofSeconds(5));
			world.run(Duration.ofSeconds(20));
		}
		world.node(4).pause();
		List<Node> others = world.nodes().subList(0, 4);
		others.forEach(Node::crash);
		world.node(0).start();
		others.forEach(Node::start);
		world.run(Duration.ofSeconds(30));
		int known = world.node(0).events().size();
		world.node(4).resume();
		world.run(Duration.ofMinutes(1));
		assertThat(world.node(0).events().stream().skip(known).map(RecordedEvent::event))
			.noneMatch((event) -> event instanceof MemberEvent change && change.member().id().equals(member.id()));
		world.validate();
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void aNodeThatMissesTwoRestartsOfAMemberLearnsItsLatestInstance(long seed) {
		SimulatedCluster world = Worlds.up(SimulatedCluster.builder().nodes(11).seedNodes(2).seed(seed));
		Node sleeper = world.node(9);
		sleeper.pause();
		world.isolate(sleeper);
		for (int i = 0; i < 2; i++) {
			world.node(10).restartElsewhere();
			world.run(Duration.ofSeconds(5));
		}
		world.run(Duration.ofSeconds(10));
		world.healAll();
		sleeper.resume();
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofSeconds(20))).isTrue();
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void aKillIsNoticedAtOnceAlthoughTheMembersCloseIdleConnectionsAtDifferentTimes(long seed) {
		SimulatedCluster world = Worlds.up(SimulatedCluster.builder()
			.nodes(2)
			.seed(seed)
			.configure((node, config) -> config.set(Settings.TOLERATED_PAUSE, Duration.ofMinutes(1))
				.set(AdvancedSettings.IDLE_TIMEOUT, Duration.ofSeconds((node.index() == 0) ? 120 : 30))));
		world.run(Duration.ofSeconds(45));
		world.node(1).crash();
		world.run(Duration.ofSeconds(3));
		assertThat(world.node(0).events(MemberEvent.Failed.class)).hasSize(1);
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void membersThatLeaveTogetherAreNotReportedAsFailed(long seed) {
		int nodes = (seed % 4 == 0) ? 40 : 12;
		LinkSettings link = LinkSettings.ofLatency(Duration.ofMillis(1)).withLoss((seed % 3 == 0) ? 0.02 : 0);
		SimulatedCluster world = Worlds.up(SimulatedCluster.builder().nodes(nodes).seed(seed).withinZone(link));
		for (Node node : world.nodes().subList(1, nodes)) {
			world.after(Duration.ofNanos(world.random().nextLong(1 + seed % 5 * 2_000_000)), node::leave);
		}
		world.run(Duration.ofSeconds(30));
		assertThat(world.node(0).events(MemberEvent.Left.class)).hasSize(nodes - 1);
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void anIslandOfFiveDropsTheOtherMembersWithinThirtySeconds(long seed) {
		assertThat(HardFault.ISLAND_OF_5.play(30, (int) seed).get("viewAfter")).isLessThan(30);
	}

	@ParameterizedTest
	@Sweep(sample = "1,true", rest = "4,false")
	void aNodeThatWasAwayDoesNotReintroduceAMemberThatHasLeft(long seed, boolean isPaused) {
		SimulatedCluster world = Worlds.up(SimulatedCluster.builder().nodes(8).seed(seed));
		Node sleeper = world.node(7);
		Node gone = world.node(6);
		if (isPaused) {
			sleeper.pause();
		}
		world.isolate(sleeper);
		world.run(Duration.ofMinutes(1));
		gone.leave();
		world.run(Duration.ofMinutes(1));
		// A deployment, after which nobody remembers that it has left.
		world.nodes().subList(0, 6).forEach(Node::crash);
		world.nodes().subList(0, 6).forEach(Node::start);
		world.run(Duration.ofHours(2));
		long joins = Worlds.count(world, MemberEvent.Joined.class, gone);
		world.healAll();
		sleeper.resume();
		world.run(Duration.ofMinutes(1));
		assertThat(Worlds.count(world, MemberEvent.Joined.class, gone)).isEqualTo(joins);
		world.validate();
	}

	@Tag("scale")
	@ParameterizedTest
	@CsvSource({ "2,true", "3,true", "5,false", "6,false" })
	void aMemberThatHasLeftIsNotReintroducedWithMoreSeeds(long seed, boolean isPaused) {
		aNodeThatWasAwayDoesNotReintroduceAMemberThatHasLeft(seed, isPaused);
	}

	@ParameterizedTest
	@Sweep(sample = "12,1", rest = { "12,3", "30,1" })
	void nobodyFailsWhileAThirdOfThePairsCannotReachEachOther(int nodes, int seed) {
		assertThat(HardFault.BROKEN_PAIRS.play(nodes, seed)).containsEntry("failed", 0.0);
	}

	@Tag("scale")
	@ParameterizedTest
	@CsvSource({ "30,2", "100,1", "100,2" })
	void nobodyFailsWhilePairsOfALargerClusterCannotReachEachOther(int nodes, int seed) {
		nobodyFailsWhileAThirdOfThePairsCannotReachEachOther(nodes, seed);
	}

	@ParameterizedTest
	@CsvSource({ "8,false,false", "8,true,false", "8,true,true" })
	void twoOldClustersThatHaveNeverMetMerge(int nodes, boolean hasKey, boolean blocksUdp) {
		GossipConfig.Builder config = GossipConfig.builder();
		if (hasKey) {
			config.set(Settings.KEY, "AwoRGB8mLTQ7QklQV15lbHN6gYiPlp2kq7K5wMfO1dw=");
		}
		SimulatedCluster world = SimulatedCluster.builder().nodes(nodes).seedNodes(4).config(config.build()).build();
		world.blockUdp((from, to) -> blocksUdp);
		Cut cut = world.partition((node) -> 1 + node.index() % 2);
		world.startAll();
		world.run(Duration.ofMinutes(5));
		cut.heal();
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofSeconds(30))).isTrue();
		world.run(Duration.ofSeconds(30));
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isZero();

	}

	@Tag("scale")
	@ParameterizedTest
	@CsvSource("200,true,false")
	void twoLargeClustersThatHaveNeverMetMerge(int nodes, boolean hasKey, boolean blocksUdp) {
		twoOldClustersThatHaveNeverMetMerge(nodes, hasKey, blocksUdp);
	}

	@Tag("scale")
	@ParameterizedTest
	@MethodSource("moreSeeds")
	void restartsDeparturesAndIslandsAreHandledWithMoreSeeds(long seed) {
		namedMembersThatScaleBackUpJoinOnce(seed);
		aStaleInstanceWithAHigherIncarnationDoesNotReplaceItsSuccessor(seed);
		aNodeThatMissesTwoRestartsOfAMemberLearnsItsLatestInstance(seed);
		aKillIsNoticedAtOnceAlthoughTheMembersCloseIdleConnectionsAtDifferentTimes(seed);
		membersThatLeaveTogetherAreNotReportedAsFailed(seed);
		anIslandOfFiveDropsTheOtherMembersWithinThirtySeconds(seed);
	}

}
