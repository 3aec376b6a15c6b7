package io.gossip.simulator;

import java.time.Duration;
import java.util.function.Predicate;
import java.util.stream.LongStream;

import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.Cut;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.simulator.internal.world.Node;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Every simulation checks the promise, so these tests choose the hard situations. */
class ToleratedPauseTests {

	private static final Duration PATIENT = Duration.ofSeconds(30);

	static LongStream seeds() {
		return LongStream.rangeClosed(1, Sweep.Cases.size(4, 20));
	}

	private static SimulatedCluster up(int nodes, long seed, Predicate<Node> isPatient) {
		return Worlds.up(SimulatedCluster.builder().nodes(nodes).seed(seed).configure((node, config) -> {
			if (isPatient.test(node)) {
				config.set(Settings.TOLERATED_PAUSE, PATIENT);
			}
		}));
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void nobodyFailsWhileThreeOfFourPause(long seed) {
		SimulatedCluster world = up(4, seed, (node) -> true);
		world.nodes().subList(1, 4).forEach((node) -> node.pause(PATIENT.minusMillis(100)));
		world.run(Duration.ofMinutes(1));
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isZero();
		world.validate();
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void nobodyFailsWhileOneLosesItsNetwork(long seed) {
		SimulatedCluster world = up((seed % 2 == 0) ? 4 : 12, seed, (node) -> true);
		Cut cut = world.isolate(world.node(2));
		world.run(PATIENT.minusMillis(100));
		cut.heal();
		world.run(Duration.ofMinutes(1));
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isZero();
		world.validate();
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void eachMemberDecidesItsOwnToleratedPause(long seed) {
		SimulatedCluster world = up(2 + (int) seed % 7, seed, (node) -> node.index() == 1);
		Node patient = world.node(1);
		patient.pause(Duration.ofSeconds(25));
		world.run(Duration.ofSeconds(20));
		assertThat(world.node(0).stateOf(patient)).isEqualTo(MemberState.SUSPECT);
		world.run(Duration.ofMinutes(1));
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isZero();
		world.node(0).vanish();
		world.run(Duration.ofSeconds(10));
		assertThat(patient.stateOf(world.node(0))).isEqualTo(MemberState.FAILED);
	}

	@Test
	void aPatientMemberThatVanishesFailsSoonAfterItsToleratedPause() {
		SimulatedCluster world = up(6, 1, (node) -> node.index() == 1);
		world.node(1).vanish();
		world.run(PATIENT.plusSeconds(4));
		assertThat(Worlds.count(world, MemberEvent.Failed.class, world.node(1))).isEqualTo(5);
	}

	@Test
	void theTimeoutOfAZoneDoesNotShortenIt() {
		GossipConfig config = GossipConfig.builder()
			.set(Settings.TOLERATED_PAUSE, PATIENT)
			.set(Settings.ZONE_UNREACHABLE_TIMEOUT, Duration.ofSeconds(5))
			.build();
		SimulatedCluster world = Worlds.up(SimulatedCluster.builder().nodes(12).zones(2).config(config));
		world.cutZone(1);
		world.run(PATIENT);
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isZero();
		world.run(Duration.ofSeconds(15));
		assertThat(world.nodes()).allMatch((node) -> node.view().size() == 6);
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void aShortGapBetweenTwoNodesFailsNeither(long seed) {
		SimulatedCluster world = up(2, seed, (node) -> false);
		for (int i = 0; i < 20; i++) {
			Cut cut = world.isolate(world.node(0));
			world.run(Duration.ofMillis(1000 + world.random().nextInt(990)));
			cut.heal();
			world.run(Duration.ofMillis(20_000 + world.random().nextInt(1000)));
		}
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isZero();
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void aPauseIsToleratedAlthoughThePacketsJustBeforeItWereLost(long seed) {
		SimulatedCluster world = up(6, seed, (node) -> false);
		for (Node node : world.nodes()) {
			Cut cut = world.isolate(node);
			world.run(Duration.ofMillis(600));
			cut.heal();
			pauseForTheToleratedTime(world, node);
		}
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isZero();
	}

	/** A silence can begin any time before the pause, so no margin covers all losses. */
	@Tag("scale")
	@ParameterizedTest
	@ValueSource(doubles = { 0.01, 0.05, 0.1 })
	void hardlyAnyPauseFailsAMemberInALossyNetwork(double loss) {
		int failed = 0;
		for (int seed = 1; seed <= 1000; seed++) {
			SimulatedCluster world = Worlds.up(SimulatedCluster.builder()
				.nodes(8)
				.seed(seed)
				.recordsEvents(false)
				.withinZone(LinkSettings.ofLatency(Duration.ofMillis(1)).withLoss(loss)));
			for (int i = 0; i < 100; i++) {
				long before = world.statistics().failures();
				pauseForTheToleratedTime(world, world.node(i % 8));
				failed += (world.statistics().failures() > before) ? 1 : 0;
			}
		}
		System.out.printf("%.0f %% loss: %d of 100,000 pauses fail a member%n", 100 * loss, failed);
		assertThat(failed).isLessThanOrEqualTo((int) (200 * loss));
	}

	private static void pauseForTheToleratedTime(SimulatedCluster world, Node node) {
		node.pause(world.config().get(Settings.TOLERATED_PAUSE));
		world.run(Duration.ofMillis(8000 + world.random().nextInt(1000)));
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void oneOfTwoNodesDoesNotFailOnceItHasRestarted(long seed) {
		SimulatedCluster world = Worlds.up(SimulatedCluster.builder().nodes(2).seedNodes(1).seed(seed));
		for (int i = 0; i < 10; i++) {
			Node node = world.node(i % 2);
			node.vanish();
			world.run(Duration.ofSeconds(2));
			node.start();
			world.run(Duration.ofMillis(20_000 + world.random().nextInt(1000)));
		}
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isZero();
		world.validate();
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void aMemberThatHasFlappedIsSuspectedAsSoonAsAnyOther(long seed) {
		SimulatedCluster world = up(6, seed, (node) -> false);
		Node flapper = pauseTwiceAndVanish(world, Duration.ofSeconds(10));
		world.run(Duration.ofSeconds(4));
		assertThat(Worlds.allOthers(world, flapper, (node) -> node.stateOf(flapper) == MemberState.SUSPECT)).isTrue();
		world.run(Duration.ofSeconds(32));
		assertThat(Worlds.allOthers(world, flapper, (node) -> node.stateOf(flapper) == MemberState.FAILED)).isTrue();
	}

	@Test
	void toleratedPausesDoNotCountAsFlapping() {
		SimulatedCluster world = Worlds.up(6,
				GossipConfig.builder().set(Settings.TOLERATED_PAUSE, Duration.ofSeconds(6)).build());
		Node sleeper = pauseTwiceAndVanish(world, Duration.ofSeconds(5));
		world.run(Duration.ofSeconds(9));
		assertThat(Worlds.allOthers(world, sleeper, (node) -> node.stateOf(sleeper) == MemberState.FAILED)).isTrue();
	}

	private static Node pauseTwiceAndVanish(SimulatedCluster world, Duration pause) {
		Node node = world.node(4);
		for (int i = 0; i < 2; i++) {
			node.pause(pause);
			world.run(Duration.ofSeconds(30));
		}
		world.run(Duration.ofMinutes(2));
		node.vanish();
		return node;
	}

}
