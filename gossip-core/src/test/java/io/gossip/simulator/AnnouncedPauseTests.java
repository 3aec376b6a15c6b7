package io.gossip.simulator;

import java.time.Duration;

import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Node;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A member that announces a pause gets this time before it is declared failed, up to a
 * configured maximum.
 */
class AnnouncedPauseTests {

	private static final int NODES = 20;

	private static final Duration PAUSE = Duration.ofSeconds(30);

	@Test
	void aMemberThatAnnouncedItsPauseIsNotDeclaredFailed() {
		SimulatedCluster world = Worlds.up(NODES);
		Node sleeper = world.node(7);
		sleeper.announcePause(PAUSE);
		sleeper.pause(PAUSE);
		world.run(Duration.ofSeconds(60));
		assertThat(Worlds.count(world, MemberEvent.Failed.class)).isZero();
		assertThat(Worlds.count(world, MemberEvent.Suspected.class, sleeper)).isPositive();
		assertThat(world.isConverged()).isTrue();
	}

	@Test
	void aMemberThatDidNotAnnounceItsPauseIsDeclaredFailed() {
		SimulatedCluster world = Worlds.up(NODES);
		world.node(7).pause(PAUSE);
		world.run(Duration.ofSeconds(60));
		assertThat(Worlds.count(world, MemberEvent.Failed.class, world.node(7))).isEqualTo(NODES - 1);
	}

	@Test
	void aMaxAnnouncedPauseOfZeroIgnoresAnnouncements() {
		SimulatedCluster world = Worlds.up(NODES, withMax(Duration.ZERO));
		Node sleeper = world.node(7);
		sleeper.announcePause(PAUSE);
		sleeper.pause(PAUSE);
		world.run(Duration.ofSeconds(60));
		assertThat(Worlds.count(world, MemberEvent.Failed.class, sleeper)).isEqualTo(NODES - 1);
	}

	@Test
	void anAnnouncedPauseCountsOnlyUpToTheConfiguredMaximum() {
		SimulatedCluster world = Worlds.up(NODES, withMax(Duration.ofSeconds(10)));
		Node sleeper = world.node(7);
		sleeper.announcePause(Duration.ofMinutes(50));
		sleeper.pause();
		world.run(Duration.ofSeconds(10));
		assertThat(Worlds.count(world, MemberEvent.Failed.class, sleeper)).isZero();
		assertThat(world.runUntil((all) -> isDeadEverywhere(all, sleeper), Duration.ofSeconds(5))).isTrue();
	}

	@Test
	void aHostThatVanishesInItsAnnouncedPauseIsDeclaredFailedAfterIt() {
		SimulatedCluster world = Worlds.up(NODES);
		Node sleeper = world.node(7);
		sleeper.announcePause(PAUSE);
		world.run(Duration.ofSeconds(1));
		sleeper.vanish();
		world.run(Duration.ofSeconds(28));
		assertThat(Worlds.count(world, MemberEvent.Failed.class, sleeper)).isZero();
		assertThat(world.runUntil((all) -> isDeadEverywhere(all, sleeper), Duration.ofSeconds(6))).isTrue();
	}

	@Test
	void aProcessThatCrashesInItsAnnouncedPauseIsDeclaredFailedBeforeItsEnd() {
		SimulatedCluster world = Worlds.up(NODES);
		Node sleeper = world.node(7);
		sleeper.announcePause(PAUSE);
		world.run(Duration.ofSeconds(1));
		sleeper.crash();
		assertThat(world.runUntil((all) -> isDeadEverywhere(all, sleeper), Duration.ofSeconds(8)))
			.as("its host refuses connections, which proves that the process has ended")
			.isTrue();
	}

	@Test
	void aMemberThatResumesEarlyLosesTheRestOfItsAnnouncedPause() {
		SimulatedCluster world = Worlds.up(NODES);
		Node sleeper = world.node(7);
		sleeper.announcePause(Duration.ofSeconds(55));
		sleeper.pause(Duration.ofSeconds(10));
		world.run(Duration.ofSeconds(20));
		assertThat(Worlds.count(world, MemberEvent.Recovered.class, sleeper)).isPositive();
		sleeper.vanish();
		assertThat(world.runUntil((all) -> isDeadEverywhere(all, sleeper), Duration.ofSeconds(15))).isTrue();
	}

	private static boolean isDeadEverywhere(SimulatedCluster world, Node subject) {
		return Worlds.allOthers(world, subject, (node) -> node.stateOf(subject) == MemberState.FAILED);
	}

	private static GossipConfig withMax(Duration max) {
		return GossipConfig.builder().set(AdvancedSettings.MAX_ANNOUNCED_PAUSE, max).build();
	}

}
