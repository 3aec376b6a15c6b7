package io.gossip.simulator;

import java.time.Duration;

import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.simulator.internal.world.Node;
import io.gossip.simulator.internal.world.RecordedEvent;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

import static org.assertj.core.api.Assertions.assertThat;

class FailureDetectionTests {

	@ParameterizedTest
	@Sweep(sample = "10", rest = { "2", "3", "100" })
	void aCrashIsDetectedByAllAndNobodyElseIsDeclaredFailed(int nodes) {
		SimulatedCluster world = Worlds.up(nodes);
		Node victim = world.node(nodes - 1);
		victim.vanish();
		assertThat(world.runUntil(
				(all) -> Worlds.allOthers(all, victim, (node) -> node.stateOf(victim) == MemberState.FAILED),
				Duration.ofSeconds(60)))
			.isTrue();
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isEqualTo(nodes - 1);
		world.run(Duration.ofSeconds(30));
		world.validate();
	}

	@Test
	void everyFailureIsPrecededByASuspicion() {
		SimulatedCluster world = Worlds.up(10);
		Node victim = world.node(3);
		victim.crash();
		world.run(Duration.ofSeconds(40));
		for (Node node : world.nodes()) {
			if (node != victim) {
				assertThat(node.events(MemberEvent.class))
					.filteredOn((event) -> event.member().id().equals(victim.id()))
					.hasAtLeastOneElementOfType(MemberEvent.Suspected.class)
					.last()
					.isInstanceOf(MemberEvent.Failed.class);
			}
		}
	}

	@ParameterizedTest
	@Sweep(sample = "1", rest = { "2", "3", "4", "5" })
	void aMemberThatReturnsIsNotDeclaredFailedByNodesThatRestartedMeanwhile(long seed) {
		SimulatedCluster world = Worlds.up(SimulatedCluster.builder().nodes(30).seed(seed));
		Node phoenix = world.node(29);
		phoenix.vanish();
		assertThat(world.runUntil(
				(all) -> Worlds.allOthers(all, phoenix, (node) -> node.stateOf(phoenix) == MemberState.FAILED),
				Duration.ofSeconds(60)))
			.isTrue();
		for (int i = 0; i < 15; i++) {
			world.node(i).restart();
		}
		world.run(Duration.ofSeconds(30));
		long before = Worlds.count(world, MemberEvent.Failed.class, phoenix);
		phoenix.start();
		world.run(Duration.ofSeconds(30));
		assertThat(Worlds.count(world, MemberEvent.Failed.class, phoenix)).isEqualTo(before);
		world.validate();
	}

	@ParameterizedTest
	@Sweep(sample = "1", rest = { "2", "3" })
	void noHealthyMemberIsDeclaredFailedAtFivePercentLoss(long seed) {
		LinkSettings lossy = LinkSettings.ofLatency(Duration.ofMillis(1)).withLoss(0.05);
		SimulatedCluster world = Worlds.up(SimulatedCluster.builder().nodes(40).seed(seed).withinZone(lossy));
		world.run(Duration.ofMinutes(10));
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isZero();
	}

	@ParameterizedTest
	@Sweep(sample = "1", rest = { "2", "3" })
	void aMemberIsNotDeclaredFailedForAToleratedPause(long seed) {
		SimulatedCluster world = Worlds.up(SimulatedCluster.builder().nodes(20).seed(seed));
		for (int i = 0; i < 40; i++) {
			world.node(world.random().nextInt(20)).pause(Duration.ofMillis(1990));
			world.run(Duration.ofSeconds(8));
		}
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isZero();
		world.run(Duration.ofSeconds(30));
		world.validate();
	}

	@Test
	void aHigherToleratedPauseAllowsLongerPauses() {
		GossipConfig patient = GossipConfig.builder().set(Settings.TOLERATED_PAUSE, Duration.ofSeconds(10)).build();
		SimulatedCluster world = Worlds.up(10, patient);
		for (int i = 0; i < 10; i++) {
			world.node(i).pause(Duration.ofMillis(9900));
			world.run(Duration.ofSeconds(30));
		}
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isZero();
	}

	@Test
	void aProcessThatFailedByALongPauseReturnsWithAHigherIncarnation() {
		SimulatedCluster world = Worlds.up(20);
		Node sleeper = world.node(13);
		long before = world.node(0).incarnationOf(sleeper);
		int startId = sleeper.engine().self().startId();
		sleeper.pause(Duration.ofSeconds(20));
		world.run(Duration.ofMillis(19_900));
		assertThat(Worlds.allOthers(world, sleeper, (node) -> node.stateOf(sleeper) == MemberState.FAILED)).isTrue();
		assertThat(world.runUntil(
				(all) -> Worlds.allOthers(all, sleeper, (node) -> node.stateOf(sleeper) == MemberState.ALIVE),
				Duration.ofSeconds(15)))
			.isTrue();
		assertThat(world.node(0).incarnationOf(sleeper)).isGreaterThan(before);
		assertThat(sleeper.engine().self().startId()).isEqualTo(startId);
		world.run(Duration.ofSeconds(30));
		world.validate();
	}

	@Test
	void aNodeThatPausedDoesNotDeclareTheOthersFailed() {
		SimulatedCluster world = Worlds.up(20);
		Node sleeper = world.node(13);
		sleeper.pause(Duration.ofSeconds(20));
		world.run(Duration.ofMinutes(2));
		assertThat(sleeper.events()).extracting(RecordedEvent::event).noneMatch(MemberEvent.Failed.class::isInstance);
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isEqualTo(19);
	}

	@Test
	void aNodeThatResumesIsToldAtOnceThatItWasDeclaredFailed() {
		GossipConfig noRepair = GossipConfig.builder()
			.set(AdvancedSettings.ANTI_ENTROPY_INTERVAL, Duration.ZERO)
			.set(AdvancedSettings.DIVERGENCE_DELAY, Duration.ofHours(1))
			.set(AdvancedSettings.HEALING_INTERVAL, Duration.ofHours(2))
			.build();
		SimulatedCluster world = Worlds.up(10, noRepair);
		Node sleeper = world.node(4);
		sleeper.pause(Duration.ofSeconds(30));
		world.run(Duration.ofMillis(29_990));
		assertThat(Worlds.allOthers(world, sleeper, (node) -> node.stateOf(sleeper) == MemberState.FAILED)).isTrue();
		assertThat(world.runUntil(
				(all) -> Worlds.allOthers(all, sleeper, (node) -> node.stateOf(sleeper) == MemberState.ALIVE),
				Duration.ofSeconds(4)))
			.isTrue();
	}

	@Test
	void aSlowNodeAndClocksThatDriftAreTolerated() {
		SimulatedCluster world = Worlds.up(20);
		world.node(3).slow(Duration.ofMillis(10));
		world.node(5).clockGain(2_000);
		world.node(6).clockGain(-2_000);
		world.run(Duration.ofMinutes(5));
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isZero();
	}

	@Test
	void aFlappingNodeSettlesWhenItStopsFlapping() {
		SimulatedCluster world = Worlds.up(10);
		Node flapper = world.node(6);
		for (int i = 0; i < 10; i++) {
			flapper.pause(Duration.ofSeconds(15));
			world.run(Duration.ofSeconds(20));
		}
		world.run(Duration.ofMinutes(1));
		world.validate();
	}

}
