package io.gossip.simulator;

import java.time.Duration;
import java.util.Map;
import java.util.function.UnaryOperator;

import io.gossip.MemberState;
import io.gossip.NodePhase;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.Settings;
import io.gossip.internal.counters.DropReason;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.Cut;
import io.gossip.simulator.internal.world.Node;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** The observable effect of each setting of joining, healing, leaving and the limits. */
class LifecycleSettingsTests {

	private static final int NODES = 12;

	@Test
	void aShorterInitialRetryIntervalAsksTheSeedsAgainSooner() {
		UnaryOperator<GossipConfig.Builder> brief = (old) -> old.set(AdvancedSettings.JOIN_ATTEMPT_TIMEOUT,
				Duration.ofMillis(100));
		Duration within = Duration.ofSeconds(8);
		assertThat(attempts(
				(old) -> brief.apply(old).set(AdvancedSettings.JOIN_INITIAL_RETRY_INTERVAL, Duration.ofMillis(100)),
				within))
			.isGreaterThan(attempts(
					(old) -> brief.apply(old).set(AdvancedSettings.JOIN_INITIAL_RETRY_INTERVAL, Duration.ofSeconds(3)),
					within) + 1);
	}

	@Test
	void aShorterMaxRetryIntervalAsksTheSeedsMoreOften() {
		assertThat(attempts((old) -> old.set(AdvancedSettings.JOIN_MAX_RETRY_INTERVAL, Duration.ofSeconds(1)),
				Duration.ofMinutes(2)))
			.isGreaterThan(
					2 * attempts((old) -> old.set(AdvancedSettings.JOIN_MAX_RETRY_INTERVAL, Duration.ofMinutes(5)),
							Duration.ofMinutes(2)));
	}

	@Test
	void aShorterAttemptTimeoutStartsTheNextAttemptSooner() {
		assertThat(attempts((old) -> old.set(AdvancedSettings.JOIN_MAX_RETRY_INTERVAL, Duration.ofSeconds(1))
			.set(AdvancedSettings.JOIN_ATTEMPT_TIMEOUT, Duration.ofMillis(200)), Duration.ofMinutes(1))).isGreaterThan(
					attempts(
							(old) -> old.set(AdvancedSettings.JOIN_MAX_RETRY_INTERVAL, Duration.ofSeconds(1))
								.set(AdvancedSettings.JOIN_ATTEMPT_TIMEOUT, Duration.ofSeconds(5)),
							Duration.ofMinutes(1)));
	}

	@Test
	void aShorterHealingIntervalHealsAPartitionSooner() {
		assertThat(healingMillis((old) -> old.set(AdvancedSettings.HEALING_INTERVAL, Duration.ofSeconds(1))))
			.isLessThan(healingMillis((old) -> old.set(AdvancedSettings.HEALING_INTERVAL, Duration.ofMinutes(2))) / 2);
	}

	@Test
	void failedMembersAreForgottenAfterTheRetention() {
		SimulatedCluster world = up((config) -> config.set(AdvancedSettings.RETENTION, Duration.ofMinutes(2)));
		world.node(5).crash();
		world.run(Duration.ofSeconds(60));
		assertThat(world.node(1).stateOf(world.node(5))).isEqualTo(MemberState.FAILED);
		world.run(Duration.ofMinutes(2));
		assertThat(world.node(1).view().find(world.node(5).id())).isEmpty();
	}

	@Test
	void aNodeWhoseLeaveReachesNobodyStopsAfterTheTimeout() {
		for (int seconds : new int[] { 1, 10 }) {
			SimulatedCluster world = up((config) -> config.set(Settings.LEAVE_TIMEOUT, Duration.ofSeconds(seconds)));
			Node lonely = world.node(5);
			world.isolate(lonely);
			lonely.leave();
			world.run(Duration.ofMillis(seconds * 1000 - 300));
			assertThat(lonely.isRunning()).isTrue();
			assertThat(lonely.phase()).isEqualTo(NodePhase.LEAVING);
			world.run(Duration.ofMillis(600));
			assertThat(lonely.isRunning()).isFalse();
		}
	}

	@Test
	void noNodeKnowsMoreThanMaxMembers() {
		SimulatedCluster world = started((old) -> old.set(AdvancedSettings.MAX_MEMBERS, 7));
		assertThat(world.nodes()).allSatisfy((node) -> assertThat(node.view().size()).isLessThanOrEqualTo(7));
		assertThat(world.statistics().drops(DropReason.MEMBERS_LIMIT)).isPositive();
		assertThat(started(UnaryOperator.identity()).statistics().drops(DropReason.MEMBERS_LIMIT)).isZero();
	}

	@Test
	void rumorsBeyondTheLimitAreDroppedAndRepaired() {
		SimulatedCluster small = up((config) -> config.set(AdvancedSettings.MAX_RUMORS, 16), 30);
		SimulatedCluster large = up((config) -> config, 30);
		for (SimulatedCluster world : new SimulatedCluster[] { small, large }) {
			world.nodes().forEach((node) -> node.replaceMetadata(Map.of("key", "value")));
			world.run(Duration.ofSeconds(60));
			assertThat(world.isConverged()).as("anti-entropy repairs dropped rumors").isTrue();
		}
		assertThat(small.statistics().drops(DropReason.RUMORS_LIMIT)).isPositive();
		assertThat(large.statistics().drops(DropReason.RUMORS_LIMIT)).isZero();
	}

	@Test
	void noMoreThanMaxTombstonesAreKept() {
		SimulatedCluster world = up((config) -> config.set(AdvancedSettings.MAX_TOMBSTONES, 2));
		for (int i = 3; i < 8; i++) {
			world.node(i).crash();
		}
		world.run(Duration.ofSeconds(60));
		assertThat(world.node(1).view().all()).hasSize(NODES - 5 + 2);
	}

	@Test
	void metadataAboveTheMaximumSizeIsRefused() {
		SimulatedCluster world = up((config) -> config.set(AdvancedSettings.MAX_METADATA_SIZE, 100));
		world.node(1).replaceMetadata(Map.of("key", "v".repeat(93)));
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> world.node(1).replaceMetadata(Map.of("key", "v".repeat(94))));
	}

	@Test
	void noMoreThanMaxSuspicionsRun() {
		SimulatedCluster few = up((config) -> config.set(AdvancedSettings.MAX_SUSPICIONS, 1));
		for (int i = 3; i < 8; i++) {
			few.node(i).vanish();
		}
		few.run(Duration.ofSeconds(6));
		assertThat(few.nodes().stream().filter(Node::isRunning))
			.allSatisfy((node) -> assertThat(node.engine().suspicionsRunning()).isLessThanOrEqualTo(1));
		assertThat(few.statistics().drops(DropReason.SUSPICIONS_LIMIT)).isPositive();
	}

	@Test
	void correctionsBeyondTheLimitPerSecondAreDropped() {
		assertThat(correctionsDropped((old) -> old.set(AdvancedSettings.MAX_CORRECTIONS_PER_SECOND, 1)))
			.isGreaterThan(correctionsDropped(UnaryOperator.identity()));
	}

	private static SimulatedCluster up(UnaryOperator<GossipConfig.Builder> change) {
		return up(change, NODES);
	}

	private static SimulatedCluster up(UnaryOperator<GossipConfig.Builder> change, int nodes) {
		return Worlds.up(nodes, change.apply(GossipConfig.builder()).build());
	}

	private static SimulatedCluster started(UnaryOperator<GossipConfig.Builder> change) {
		SimulatedCluster world = SimulatedCluster.builder()
			.nodes(NODES)
			.config(change.apply(GossipConfig.builder()).build())
			.build();
		world.startAll();
		world.run(Duration.ofSeconds(20));
		return world;
	}

	/** Returns how often a node tries to join through a seed that does not answer. */
	private static int attempts(UnaryOperator<GossipConfig.Builder> change, Duration within) {
		SimulatedCluster world = SimulatedCluster.builder()
			.nodes(2)
			.seedNodes(1)
			.config(change.apply(GossipConfig.builder()).build())
			.build();
		world.isolate(world.node(1));
		world.startAll();
		world.run(within);
		return world.node(1).engine().joinAttempts();
	}

	/** Returns the time from the end of a long partition until all nodes agree again. */
	private static long healingMillis(UnaryOperator<GossipConfig.Builder> change) {
		SimulatedCluster world = up(
				(config) -> change.apply(config).set(Settings.ZONE_UNREACHABLE_TIMEOUT, Duration.ZERO));
		Cut cut = world.partition((node) -> 1 + node.index() % 2);
		world.run(Duration.ofMinutes(2));
		cut.heal();
		Duration start = world.now();
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofMinutes(20))).isTrue();
		return world.now().minus(start).toMillis();
	}

	private static long correctionsDropped(UnaryOperator<GossipConfig.Builder> change) {
		SimulatedCluster world = up(change);
		Cut cut = world.partition((node) -> 1 + node.index() % 2);
		world.run(Duration.ofMinutes(1));
		cut.heal();
		world.run(Duration.ofSeconds(30));
		return world.statistics().drops(DropReason.CORRECTIONS_LIMIT);
	}

}
