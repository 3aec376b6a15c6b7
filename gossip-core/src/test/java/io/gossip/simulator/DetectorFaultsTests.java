package io.gossip.simulator;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;

import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.NodeEvent;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.simulator.internal.world.Node;
import io.gossip.simulator.internal.world.RecordedEvent;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Situations in which one rule of failure detection could defeat another. */
class DetectorFaultsTests {

	static LongStream seeds() {
		return LongStream.rangeClosed(1, 20);
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void theKilledProcessesOfAWholeZoneFailOnceAndSoon(long seed) {
		SimulatedCluster world = Worlds.up(SimulatedCluster.builder().nodes(15).zones(3).seed(seed));
		List<Node> zone = world.zone(1);
		long joined = Worlds.count(world, MemberEvent.Joined.class);

		zone.forEach(Node::crash);
		world.run(Duration.ofSeconds(10));

		assertThat(zone)
			.allMatch((dead) -> Worlds.allOthers(world, dead, (node) -> node.stateOf(dead) == MemberState.FAILED));
		world.run(Duration.ofSeconds(30));
		assertThat(Worlds.count(world, MemberEvent.Joined.class)).isEqualTo(joined);
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void oneCrashJustBeforeAPartitionNeitherHidesThePartitionNorIsTakenBack(long seed) {
		SimulatedCluster world = Worlds.up(SimulatedCluster.builder().nodes(18).zones(3).seed(seed));
		Node victim = world.zone(1).get(3);
		long joined = Worlds.count(world, MemberEvent.Joined.class);
		victim.crash();
		world.run(Duration.ofMillis((seed <= 10) ? 120 + 40 * seed : 200 * seed));
		world.cutZone(1);
		world.run(Duration.ofSeconds(20));
		assertThat(Worlds.count(world, MemberEvent.Failed.class))
			.isEqualTo(Worlds.count(world, MemberEvent.Failed.class, victim))
			.isEqualTo(17);
		assertThat(Worlds.count(world, MemberEvent.Joined.class)).isEqualTo(joined);
	}

	@ParameterizedTest
	@Sweep(sample = "12, 2, 0", rest = { "30, 3, 0", "30, 3, 150", "30, 2, 700", "120, 2, 0" })
	void aLargerZoneWhoseProcessesAreKilledIsNotTakenForUnreachable(int nodes, int zones, int millisBetweenKills) {
		SimulatedCluster world = Worlds.up(SimulatedCluster.builder().nodes(nodes).zones(zones));
		for (Node node : world.zone(1)) {
			node.crash();
			world.run(Duration.ofMillis(millisBetweenKills));
		}
		world.run(Duration.ofSeconds(15));
		assertThat(Worlds.count(world, NodeEvent.ZoneUnreachable.class)).isZero();
		assertThat(world.zone(0)).allMatch((node) -> node.view().size() == nodes - nodes / zones);
	}

	/** Now and then, the node serves the join before it suspects the ended process. */
	@Test
	void aNodeThatWakesUpRarelyTellsARestartedOneOfAProcessThatHasEnded() {
		assertThat(seeds().filter(DetectorFaultsTests::isToldOfAnEndedProcess)).hasSizeLessThanOrEqualTo(2);
	}

	private static boolean isToldOfAnEndedProcess(long seed) {
		SimulatedCluster world = Worlds.up(SimulatedCluster.builder().nodes(4).seedNodes(2).seed(seed));
		world.run(Duration.ofSeconds(60));
		Node sleeper = world.node((int) seed % 2 * 2);
		Node restarted = world.node(1);
		Node ended = world.node(3);
		ended.vanish();
		world.run(Duration.ofMillis((seed - 1) * 200));
		sleeper.pause(Duration.ofSeconds(40));
		world.run(Duration.ofMillis(40_000 - seed % 5 * 700 - 100));
		int events = restarted.events().size();

		restarted.restart();
		world.run(Duration.ofSeconds(30));

		assertThat(restarted.view().size()).isEqualTo(3);
		return restarted.events()
			.stream()
			.skip(events)
			.map(RecordedEvent::event)
			.anyMatch((event) -> event instanceof MemberEvent.Joined joined && joined.member().id().equals(ended.id()));
	}

	@ParameterizedTest
	@CsvSource({ "true, 2500, 5000", "false, 4000, 6000" })
	void aSteadyLongRoundTripDoesNotDelayTheDetectionOfAKill(boolean isCrash, int medianMillis, int longestMillis) {
		long[] millis = seeds().map((seed) -> millisUntilADistantMemberFails(isCrash, seed)).sorted().toArray();
		assertThat(millis[millis.length / 2]).isLessThan(medianMillis);
		assertThat(millis[millis.length - 1]).isLessThan(longestMillis);
	}

	private static long millisUntilADistantMemberFails(boolean isCrash, long seed) {
		LinkSettings distant = new LinkSettings(Duration.ofMillis(295), Duration.ofMillis(300), Duration.ofMillis(310),
				0, 0, 0, Duration.ZERO, 0, 0, Duration.ofSeconds(1), 125_000_000L, Integer.MAX_VALUE);
		SimulatedCluster world = Worlds.up(SimulatedCluster.builder().nodes(2).withinZone(distant).seed(seed));
		world.run(Duration.ofMillis(60_000 + 370 * seed));
		Node victim = world.node(1);

		if (isCrash) {
			victim.crash();
		}
		else {
			victim.vanish();
		}
		Duration start = world.now();
		world.runUntil((all) -> world.node(0).stateOf(victim) == MemberState.FAILED, Duration.ofMinutes(1));

		return world.now().minus(start).toMillis();
	}

}
