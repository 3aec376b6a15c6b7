package io.gossip.simulator;

import java.time.Duration;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.counters.ProbeOutcome;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.simulator.internal.world.Node;
import io.gossip.simulator.internal.world.RecordedEvent;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The observable effect of each setting of failure detection. */
class DetectionSettingsTests {

	private static final int NODES = 20;

	@Tag("slow")
	@Test
	void aShorterProbeIntervalFindsASilentHostSoonerAndCostsMore() {
		UnaryOperator<GossipConfig.Builder> fast = (old) -> old
			.set(AdvancedSettings.PROBE_TIMEOUT, Duration.ofMillis(100))
			.set(Settings.PROBE_INTERVAL, Duration.ofMillis(200));
		assertThat(meanMillisOfDetection(fast)).isLessThan(meanMillisOfDetection(UnaryOperator.identity()) - 250);
		assertThat(probeMessages(fast)).isGreaterThan(4 * probeMessages(UnaryOperator.identity()));
	}

	@Test
	void aProbeTimeoutBelowTheRoundTripCausesIndirectProbes() {
		Duration slow = Duration.ofMillis(100);
		assertThat(indirect(slow, (old) -> old.set(AdvancedSettings.PROBE_TIMEOUT, Duration.ofMillis(150))))
			.isGreaterThan(50 * NODES);
		assertThat(indirect(slow, (old) -> old.set(AdvancedSettings.PROBE_TIMEOUT, Duration.ofMillis(500))))
			.as("only until the round trip is measured")
			.isLessThan(3 * NODES);
	}

	@Test
	void withoutIndirectProbesMoreHealthyMembersAreSuspected() {
		assertThat(suspicionsUnderLoss((old) -> old.set(AdvancedSettings.INDIRECT_PROBES, 0)))
			.isGreaterThan(suspicionsUnderLoss(UnaryOperator.identity()));
	}

	@Test
	void aMemberThatPausesLongerThanToleratedIsDeclaredFailed() {
		assertThat(deathsByPauses(Duration.ofSeconds(8), Duration.ofSeconds(6))).isZero();
		assertThat(deathsByPauses(Duration.ofSeconds(1), Duration.ofSeconds(6))).isPositive();
	}

	@Test
	void aLargerSuspicionFactorExtendsUnconfirmedSuspicions() {
		// With eight confirmations required, no suspicion shrinks to its minimum time.
		UnaryOperator<GossipConfig.Builder> doubtful = (old) -> old.set(AdvancedSettings.SUSPICION_CONFIRMATIONS, 8);
		assertThat(meanMillisOfDetection((old) -> doubtful.apply(old).set(AdvancedSettings.MAX_SUSPICION_FACTOR, 1)))
			.isLessThan(
					meanMillisOfDetection((old) -> doubtful.apply(old).set(AdvancedSettings.MAX_SUSPICION_FACTOR, 30))
							- 500);
	}

	@Test
	void requiringMoreConfirmationsDelaysDetection() {
		// With a larger factor, each missing confirmation adds more time.
		UnaryOperator<GossipConfig.Builder> patient = (old) -> old.set(AdvancedSettings.MAX_SUSPICION_FACTOR, 30);
		assertThat(meanMillisOfDetection((old) -> patient.apply(old).set(AdvancedSettings.SUSPICION_CONFIRMATIONS, 0)))
			.isLessThan(
					meanMillisOfDetection((old) -> patient.apply(old).set(AdvancedSettings.SUSPICION_CONFIRMATIONS, 8))
							- 500);
	}

	@Tag("slow")
	@Test
	void aNodeThatReceivesLittleAccusesLessIfItsLocalHealthCounts() {
		assertThat(accusationsByADeafNode(8)).isLessThan(accusationsByADeafNode(0) / 2);
	}

	private static SimulatedCluster world(UnaryOperator<GossipConfig.Builder> change) {
		return Worlds.up(NODES, change.apply(GossipConfig.builder()).build());
	}

	/**
	 * Returns the mean time from the loss of a host until all others have declared it
	 * failed.
	 */
	private static long meanMillisOfDetection(UnaryOperator<GossipConfig.Builder> change) {
		SimulatedCluster world = world(change);
		long millis = 0;
		int samples = Sweep.Cases.size(10, 30);
		for (int i = 0; i < samples; i++) {
			Node victim = world.node(i % NODES);
			Duration start = world.now();
			victim.vanish();
			assertThat(world.runUntil(
					(all) -> Worlds.allOthers(all, victim, (node) -> node.stateOf(victim) == MemberState.FAILED),
					Duration.ofMinutes(5)))
				.isTrue();
			millis += world.now().minus(start).toMillis();
			victim.start();
			world.run(Duration.ofSeconds(15));
		}
		return millis / samples;
	}

	private static long probeMessages(UnaryOperator<GossipConfig.Builder> change) {
		SimulatedCluster world = world(change);
		world.statistics().reset();
		world.run(Duration.ofMinutes(1));
		return world.statistics().messagesSent(0, TrafficClass.PROBE);
	}

	private static long indirect(Duration latency, UnaryOperator<GossipConfig.Builder> change) {
		SimulatedCluster world = world(change);
		LinkSettings slow = LinkSettings.ofLatency(latency);
		world.links(slow, slow);
		long before = world.statistics().probes(ProbeOutcome.INDIRECT);
		world.run(Duration.ofMinutes(2));
		return world.statistics().probes(ProbeOutcome.INDIRECT) - before;
	}

	private static long suspicionsUnderLoss(UnaryOperator<GossipConfig.Builder> change) {
		SimulatedCluster world = world(change);
		LinkSettings lossy = LinkSettings.ofLatency(Duration.ofMillis(1)).withLoss(0.25);
		world.links(lossy, lossy);
		world.run(Duration.ofMinutes(4));
		return world.statistics().falsePositives().suspicions();
	}

	private static long deathsByPauses(Duration tolerated, Duration pause) {
		SimulatedCluster world = world((old) -> old.set(Settings.TOLERATED_PAUSE, tolerated));
		for (int i = 0; i < 5; i++) {
			world.node(i).pause(pause);
			world.run(Duration.ofSeconds(40));
		}
		return Worlds.count(world, MemberEvent.Failed.class);
	}

	/** Returns the number for ten clusters, because it varies much. */
	private static long accusationsByADeafNode(int maxLocalHealth) {
		GossipConfig config = GossipConfig.builder().set(AdvancedSettings.MAX_LOCAL_HEALTH, maxLocalHealth).build();
		return IntStream.range(0, 10)
			.mapToObj((seed) -> Worlds.up(SimulatedCluster.builder().nodes(NODES).config(config).seed(seed)))
			.mapToLong(DetectionSettingsTests::accusationsByADeafNode)
			.sum();
	}

	private static long accusationsByADeafNode(SimulatedCluster world) {
		Node deaf = world.node(0);
		world.linkTo(deaf, LinkSettings.ofLatency(Duration.ofMillis(1)).withLoss(0.9));
		world.run(Duration.ofMinutes(2));
		return world.nodes()
			.stream()
			.flatMap((node) -> node.events().stream())
			.map(RecordedEvent::event)
			.filter((event) -> event instanceof MemberEvent.Suspected suspected
					&& suspected.accuser().equals(deaf.id()))
			.count();
	}

}
