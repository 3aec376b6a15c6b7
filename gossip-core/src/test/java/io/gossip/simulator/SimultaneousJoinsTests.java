package io.gossip.simulator;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.gossip.NodePhase;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Preset;
import io.gossip.config.Settings;
import io.gossip.internal.counters.DropReason;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.simulator.internal.world.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Several members of one of three zones restart at once and join, mostly through one seed
 * node. These cases print their time and the peak of the seed node.
 */
class SimultaneousJoinsTests {

	/** Three quarters of the default join timeout. */
	private static final Duration LIMIT = Duration.ofSeconds(15);

	private SimulatedCluster world;

	@Test
	void theOnlySeedNodeOfTenJoinersStaysBelow50KilobytesPerSecond() {
		start(200, 120, Obstacle.NONE);
		assertThat(rejoin(10, Obstacle.NONE)).as("joiners without the values").isZero();
		assertThat(this.world.statistics().bursts().max(0)).isLessThan(50_000);
	}

	@Test
	void joinersThatReachOnlyTheirSeedNodeGetTheValuesAlthoughItRefersThem() {
		start(200, 120, Obstacle.ONLY_THE_SEED_NODE);
		assertThat(rejoin(4, Obstacle.ONLY_THE_SEED_NODE)).as("joiners without the values").isZero();
		assertThat(this.world.node(0).counters().drops(DropReason.SNAPSHOTS_LIMIT)).as("referrals").isPositive();
	}

	@Tag("slow")
	@ParameterizedTest
	@CsvSource({ "ONLY_THE_SEED_NODE, 4", "ZONE_CUT_OFF, 10", "FULL_STORE, 10", "LOWEST_LIMIT, 10" })
	void joinersHaveTheValuesAfterTheirFirstAttemptAndJoinInTime(Obstacle obstacle, int joiners) {
		start(300, 120, obstacle);
		assertThat(rejoin(joiners, obstacle)).as("joiners without the values").isZero();
	}

	/** Joiners that reach nobody else take turns, and need most of that time. */
	@Tag("slow")
	@ParameterizedTest
	@CsvSource({ "NONE, 10, 15", "ONLY_THE_SEED_NODE, 5, 20" })
	void largeRecordsDoNotDelayJoinsThroughASeedNodeUntilTheTimeout(Obstacle obstacle, int joiners, int seconds) {
		start(200, 4000, obstacle);
		assertThat(rejoin(joiners, obstacle, Duration.ofSeconds(seconds))).as("joiners without the values").isZero();
	}

	@Tag("slow")
	@ParameterizedTest
	@CsvSource({ "850, 1", "850, 2", "1150, 2", "1150, 3", "1150, 4" })
	void aJoinerThatReachesOnlyTwelveSeedNodesNeedsOneAttemptWithTheWanPreset(int metadataBytes, long seed) {
		this.world = SimulatedCluster.builder()
			.nodes(100)
			.seed(seed)
			.seedNodes(12)
			.config(GossipConfig.builder()
				.set(Settings.PRESET, Preset.WAN)
				.metadata("k", "v".repeat(metadataBytes))
				.build())
			.build();
		this.world.startConverged();
		Node joiner = this.world.addNode();
		this.world.partitionPairs(
				(one, other) -> Math.min(one.index(), other.index()) >= 12 && List.of(one, other).contains(joiner));
		joiner.start();
		this.world.run(Duration.ofSeconds(5));
		assertThat(joiner.phase()).isEqualTo(NodePhase.JOINED);
	}

	@Tag("slow")
	@Test
	void aFifthOfTheClusterRestartsAndJoinsInTime() {
		start(300, 120, Obstacle.NONE);
		rejoin(60, Obstacle.NONE);
	}

	@Tag("scale")
	@ParameterizedTest
	@EnumSource
	void aSeedNodeThatPacesLeavesNoJoinerWithoutValuesOrLate(Obstacle obstacle) {
		start(1400, 350, obstacle);
		assertThat(rejoin(3, obstacle)).as("joiners without the values").isZero();
	}

	@Tag("scale")
	@Test
	void anUpdateSpreadsWhileMostMembersServeShares() {
		start(1400, 350, Obstacle.NONE);
		this.world.nodes().subList(1375, 1400).forEach(Node::restartElsewhere);
		this.world.run(Duration.ofMillis(500));
		Node source = this.world.node(7);
		source.replaceMetadata(Map.of("new", "label"));
		this.world.run(Duration.ofSeconds(3));
		assertThat(this.world.nodes().subList(0, 1375))
			.filteredOn((node) -> !node.view().find(source.id()).orElseThrow().member().metadata().containsKey("new"))
			.hasSizeLessThan(14);
	}

	private void start(int nodes, int metadataBytes, Obstacle obstacle) {
		GossipConfig.Builder config = GossipConfig.builder().metadata("k", "v".repeat(metadataBytes));
		if (obstacle == Obstacle.LOWEST_LIMIT) {
			config.set(AdvancedSettings.MAX_SNAPSHOT_TRAFFIC, 64 * 1024);
		}
		this.world = SimulatedCluster.builder()
			.nodes(nodes)
			.seedNodes(1)
			.zones(3)
			.recordsEvents(false)
			.betweenZones(LinkSettings.ofLatency(Duration.ofMillis(40)))
			.config(config.build())
			.build();
		this.world.startConverged();
		for (int i = 0; i < ((obstacle == Obstacle.FULL_STORE) ? 135 : 1); i++) {
			this.world.node(0).cluster().values().put("k" + i, "v".repeat(430));
		}
		this.world.run(Duration.ofSeconds(10));
	}

	private int rejoin(int count, Obstacle obstacle) {
		return rejoin(count, obstacle, LIMIT);
	}

	/**
	 * Asserts that all join in time, and returns how many lacked values when their
	 * application would have stopped waiting.
	 */
	private int rejoin(int count, Obstacle obstacle, Duration limit) {
		Node seed = this.world.node(0);
		List<Node> joiners = this.world.zone(0).subList(2, 2 + count);
		if (obstacle == Obstacle.ZONE_CUT_OFF) {
			this.world.cutZone(0);
		}
		else if (obstacle == Obstacle.ONLY_THE_SEED_NODE) {
			this.world.partitionPairs((one, other) -> one.index() != 0 && other.index() != 0
					&& (joiners.contains(one) || joiners.contains(other)));
		}
		this.world.statistics().reset();
		Duration start = this.world.now();
		joiners.forEach(Node::restartElsewhere);
		List<Node> waiting = new ArrayList<>(joiners);
		int withoutValues = 0;
		while (joiners.stream().anyMatch((joiner) -> joiner.phase() != NodePhase.JOINED)) {
			assertThat(this.world.now().minus(start)).isLessThan(limit);
			this.world.run(Duration.ofMillis(20));
			for (Node joiner : joiners) {
				boolean hasAttempted = joiner.phase() == NodePhase.JOINED || joiner.engine().hasTriedAllSeeds();
				if (hasAttempted && waiting.remove(joiner)
						&& joiner.engine().values().all().size() < seed.engine().values().all().size()) {
					withoutValues++;
				}
			}
		}
		System.out.println(count + " of " + this.world.nodes().size() + ", " + obstacle + ": joined after "
				+ this.world.now().minus(start).toMillis() + " ms, at most " + this.world.statistics().bursts().max(0)
				+ " B in a second from the seed node");
		return withoutValues;
	}

	enum Obstacle {

		NONE, ONLY_THE_SEED_NODE, ZONE_CUT_OFF, FULL_STORE, LOWEST_LIMIT

	}

}
