package io.gossip.simulator;

import java.time.Duration;

import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.protocol.suspicion.SuspicionTimes;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.Cut;
import io.gossip.simulator.internal.world.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * When many nodes suspect a live member, only a few of them ask it whether it is alive.
 */
class WidespreadSuspicionTests {

	private static final int NODES = 1000;

	private static final long MAX_ANSWERS = 25;

	/** The subject had marked all others as failed, and asks some of them itself. */
	private static final long OWN_PINGS = 2 * 64;

	/** Time in which the first nodes ask, and all others hear the answer. */
	private static final Duration ASKING = Duration.ofSeconds(2);

	/**
	 * The subject is unreachable until just before all others would ask it. The first
	 * ones to ask get an answer, and this answer reaches the others before they ask.
	 */
	@Tag("slow")
	@ParameterizedTest
	@ValueSource(longs = 1)
	void aLiveMemberThatAllSuspectIsAskedByOnlyAFew(long seed) {
		// More confirmations than will arrive, so that the suspicions last until all are
		// about to ask.
		SimulatedCluster world = SimulatedCluster.builder()
			.nodes(NODES)
			.seed(seed)
			.config(GossipConfig.builder()
				.set(AdvancedSettings.SUSPICION_CONFIRMATIONS, 8)
				.set(Settings.PROBE_INTERVAL, Duration.ofSeconds(5))
				.build())
			.build();
		world.startConverged();
		world.run(Duration.ofSeconds(3));
		Node subject = world.node(500);
		Cut cut = world.isolate(subject);
		assertThat(world.runUntil(
				(all) -> all.nodes().stream().anyMatch((node) -> node != subject && isSuspected(node, subject)),
				Duration.ofSeconds(25)))
			.isTrue();
		SuspicionTimes times = new SuspicionTimes(world.config());
		world.run(Duration.ofNanos(times.minNanos(NODES) - 2 * times.witnessNanos()).minusMillis(20));
		assertThat(world.nodes().stream().filter((node) -> node != subject && isSuspected(node, subject)).count())
			.as("suspicions")
			.isGreaterThan(NODES * 9 / 10);
		cut.heal();
		world.statistics().reset();
		world.run(ASKING);
		assertThat(world.statistics().messagesSent(subject.index(), TrafficClass.PROBE)).as("answers")
			.isBetween(1L, MAX_ANSWERS + OWN_PINGS);
		assertThat(world.nodes())
			.allMatch((node) -> node == subject || node.events(MemberEvent.Failed.class).isEmpty());
		assertThat(world.runUntil(
				(all) -> Worlds.allOthers(all, subject, (node) -> node.stateOf(subject) == MemberState.ALIVE),
				Duration.ofSeconds(5)))
			.isTrue();
	}

	@ParameterizedTest
	@Tag("scale")
	@ValueSource(longs = { 2, 3, 4, 5 })
	void onlyAFewAskWithMoreSeeds(long seed) {
		aLiveMemberThatAllSuspectIsAskedByOnlyAFew(seed);
	}

	private static boolean isSuspected(Node node, Node subject) {
		return node.stateOf(subject) == MemberState.SUSPECT;
	}

}
