package io.gossip.simulator;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.simulator.cli.Reports;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.Cut;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.simulator.internal.world.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Limits that anti-entropy, joining and healing must keep, at default settings and for
 * five seeds. Each run prints one row of a table and appends it to
 * {@code target/scale.md}.
 */
@Tag("scale")
class RepairScaleTests {

	private static final int MAX_BYTES = 50_000;

	private static final String MISSION = "mission --nodes 6000";

	private static final Duration STEP = Duration.ofMillis(100);

	static IntStream seeds() {
		return ScaleRuns.seeds(5);
	}

	static Stream<Arguments> minutes() {
		return Stream.of(5, 10).flatMap((minutes) -> seeds().mapToObj((seed) -> Arguments.of(seed, minutes)));
	}

	static Stream<Arguments> triggers() {
		return Stream.of(true, false).flatMap((hashes) -> seeds().mapToObj((seed) -> Arguments.of(seed, hashes)));
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void twoThousandNodesJoinThroughOneSeed(int seed) throws IOException {
		String command = "join --nodes 2000 --seed-nodes 1 --metadata 60 --duration 1s";
		String json = Reports.simulate(command + " --seed " + seed);
		double seconds = Reports.figure(json, "joinMillis.max") / 1000;
		double seedBytes = Reports.figure(json, "seedBytesInOneSecondMax");
		double otherBytes = Reports.figure(json, "otherBytesInOneSecondMax");
		row("`" + command + "`", seed,
				"all know all after %.1f s (10); seed %,.0f B/s (2,000,000), others %,.0f B/s (500,000)", seconds,
				seedBytes, otherBytes);
		assertThat(seconds).isLessThanOrEqualTo(10);
		assertThat(seedBytes).isLessThanOrEqualTo(2e6);
		assertThat(otherBytes).isLessThanOrEqualTo(500e3);
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void sixThousandNodesJoinThroughThreeSeeds(int seed) throws IOException {
		joinThroughThreeSeeds(6000, seed);
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void tenThousandNodesJoinThroughThreeSeeds(int seed) throws IOException {
		joinThroughThreeSeeds(10_000, seed);
	}

	private static void joinThroughThreeSeeds(int nodes, int seed) throws IOException {
		String command = "join --nodes " + nodes + " --seed-nodes 3 --metadata 60 --duration 1s";
		String json = Reports.simulate(command + " --seed " + seed);
		double seconds = Reports.figure(json, "joinMillis.max") / 1000;
		double seedBytes = Reports.figure(json, "seedBytesInOneSecondMax");
		row("`" + command + "`", seed, "all know all after %.1f s (30); a seed %,.0f B/s (4,000,000)", seconds,
				seedBytes);
		assertThat(seconds).isLessThanOrEqualTo(30);
		assertThat(seedBytes).isLessThanOrEqualTo(4e6);
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void aNodeThatJoinsTenThousandSeesAllAndIsSeenByAll(int seed) throws IOException {
		SimulatedCluster world = warm(10_000, 1, seed);
		Node newcomer = world.addNode();
		long startNanos = world.world().nowNanos();
		List<Long> seen = new ArrayList<>();
		world.listen((observer, atNanos, event) -> {
			if (event instanceof MemberEvent.Joined joined && joined.member().id().equals(newcomer.id())) {
				seen.add(atNanos - startNanos);
			}
		});
		newcomer.start();
		double sees = secondsUntil(world, (all) -> newcomer.view().size() == 10_001, 10);
		secondsUntil(world, (all) -> seen.size() == 10_000, 10);
		double isSeen = seen.stream().mapToLong(Long::longValue).max().orElse(0) / 1e9;
		row("one node joins 10,000", seed, "it sees all after %.2f s (2), %d see it after %.2f s (2)", sees,
				seen.size(), isSeen);
		assertThat(seen).hasSize(10_000);
		assertThat(sees).isLessThanOrEqualTo(2);
		assertThat(isSeen).isLessThanOrEqualTo(2);
	}

	@ParameterizedTest
	@MethodSource("minutes")
	void threeZonesAgreeAfterAPartitionOfOneZone(int seed, int minutes) throws IOException {
		ZoneHeal heal = new ZoneHeal(warm(6000, 3, seed), Duration.ofMinutes(minutes), 60);
		heal.play();
		row("3 x 2,000, one zone cut for " + minutes + " min", seed,
				"99 %% agree after %.1f s, all after %.1f s; %,d B/s in the cut, %,d B/s after the heal (50,000);"
						+ " wrong Failed %d",
				heal.mostSeconds(), heal.allSeconds(), heal.bytesInTheCut(), heal.bytesAfterwards(),
				heal.falsePositiveCount());
		assertThat(heal.falsePositiveCount()).isZero();
		assertThat(heal.allSeconds()).isLessThanOrEqualTo((minutes == 5) ? 30 : 60);
		assertThat(heal.mostSeconds()).isLessThanOrEqualTo((minutes == 5) ? 10 : 60);
		assertThat(heal.bytesInTheCut()).isLessThanOrEqualTo(MAX_BYTES);
		assertThat(heal.bytesAfterwards()).isLessThanOrEqualTo(MAX_BYTES);
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void twoHalvesFindEachOtherWithoutARunningSeed(int seed) throws IOException {
		SimulatedCluster world = warm(1000, 1, seed);
		Cut cut = world.partitionHalves();
		world.run(Duration.ofSeconds(5));
		world.nodes().subList(0, 3).forEach(Node::vanish);
		world.run(Duration.ofMinutes(3));
		cut.heal();
		double seconds = secondsUntil(world, (all) -> agree(all, 1) && all.node(5).view().size() == 997, 120);
		row("two halves of 1,000, cut for 3 min, all seeds gone", seed, "one hash after %.1f s (60)", seconds);
		assertThat(seconds).isLessThanOrEqualTo(60);
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void aZoneThatRestartsAtOtherAddressesIsFoundThere(int seed) throws IOException {
		SimulatedCluster world = warm(1500, 3, seed);
		List<Node> zone = world.zone(1);
		zone.forEach(Node::restartElsewhere);
		double seconds = secondsUntil(world, (all) -> areSeenAtTheirAddresses(all, zone), 60);
		row("restart of 500 of 1,500 at other addresses", seed, "all seen there by all after %.1f s (12)", seconds);
		assertThat(seconds).isLessThanOrEqualTo(12);
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void aRollingRestartMakesNobodyFailAndLeavesNoRumorsOrOldMembers(int seed) throws IOException {
		SimulatedCluster world = warm(500, 1, seed);
		for (Node node : world.nodes()) {
			node.restartElsewhere();
			world.run(Duration.ofSeconds(2));
		}
		world.run(Duration.ofSeconds(30));
		long deaths = world.statistics().falsePositives().deaths();
		int queued = world.nodes().stream().mapToInt((node) -> node.engine().rumorsQueued()).max().orElse(0);
		int known = world.nodes().stream().mapToInt((node) -> node.view().all().size()).max().orElse(0);
		row("rolling restart of 500, one every 2 s", seed, "healthy dead %d (0); rumors queued %d, members known %d",
				deaths, queued, known);
		assertThat(deaths).isZero();
		assertThat(queued).isZero();
		assertThat(known).isEqualTo(500);
		assertThat(world.isConverged()).isTrue();
	}

	/** With 717026, many members ping an earlier start of one member at the heal. */
	static IntStream missionSeeds() {
		return IntStream.concat(seeds(), IntStream.of(717_026));
	}

	@ParameterizedTest
	@MethodSource("missionSeeds")
	void theMissionScenarioStaysWithinItsLimits(int seed) throws IOException {
		String json = Reports.simulate(MISSION + " --seed " + seed);
		double news = Reports.figure(json, "spread99Millis.max") / 1000;
		double deaths = Reports.figure(json, "deathsOfHealthy");
		double bytes = Reports.figure(json, "bytesInOneSecondMax");
		double heal = Reports.figure(json, "healMillis.max") / 1000;
		row("`" + MISSION + "`", seed,
				"an update at 99 %% of the reachable after %.2f s (10), one hash %.1f s"
						+ " after the heal (30), at most %,.0f B/s (50,000); healthy dead %.0f (0)",
				news, heal, bytes, deaths);
		assertThat(deaths).isZero();
		assertThat(news).isLessThanOrEqualTo(10);
		assertThat(heal).isLessThanOrEqualTo(30);
		assertThat(bytes).isLessThanOrEqualTo(MAX_BYTES);
	}

	@ParameterizedTest
	@MethodSource("triggers")
	void antiEntropyAloneConvergesWithoutRumors(int seed, boolean hashes) throws IOException {
		Duration delay = hashes ? GossipConfig.builder().build().get(AdvancedSettings.DIVERGENCE_DELAY)
				: Duration.ofHours(20);
		SimulatedCluster world = SimulatedCluster.builder()
			.nodes(1000)
			.seed(seed)
			.recordsEvents(false)
			.withinZone(LinkSettings.ofLatency(Duration.ofMillis(1)).withLoss(0.05))
			.config(GossipConfig.builder()
				.set(AdvancedSettings.MAX_SENDS, 0)
				.set(AdvancedSettings.DIVERGENCE_DELAY, delay)
				.build())
			.build();
		world.startConverged();
		world.run(Duration.ofSeconds(5));
		world.node(7).replaceMetadata(Map.of("key", "value"));
		double seconds = secondsUntil(world, (all) -> agree(all, 1), 600);
		double period = world.config().get(AdvancedSettings.ANTI_ENTROPY_INTERVAL).toSeconds();
		row("1,000 nodes, 5 % loss, no rumors, " + (hashes ? "with" : "without") + " the hash trigger", seed,
				hashes ? "one hash after %.1f s (30), %.1f periods" : "one hash after %.1f s, %.1f periods (12)",
				seconds, seconds / period);
		assertThat(seconds).isLessThanOrEqualTo(hashes ? 30 : 12 * period);
	}

	private static SimulatedCluster warm(int nodes, int zones, int seed) {
		SimulatedCluster world = SimulatedCluster.builder()
			.nodes(nodes)
			.zones(zones)
			.seed(seed)
			.recordsEvents(false)
			.betweenZones(LinkSettings.ofLatency(Duration.ofMillis(40)))
			.config(GossipConfig.builder()
				.set(Settings.METADATA, new java.util.TreeMap<>(Map.of("m", "x".repeat(60))))
				.build())
			.build();
		world.startConverged();
		world.run(Duration.ofSeconds(30));
		return world;
	}

	private static double secondsUntil(SimulatedCluster world, Predicate<SimulatedCluster> condition,
			int limitSeconds) {
		Duration start = world.now();
		while (!condition.test(world) && world.now().minus(start).toSeconds() < limitSeconds) {
			world.run(STEP);
		}
		return world.now().minus(start).toMillis() / 1000.0;
	}

	/**
	 * Returns whether at least this share of the running nodes has the same view hash.
	 */
	static boolean agree(SimulatedCluster world, double share) {
		Map<Long, Integer> holders = new HashMap<>();
		int all = 0;
		int most = 0;
		for (Node node : world.nodes()) {
			if (node.isRunning()) {
				all++;
				most = Math.max(most, holders.merge(node.engine().viewHash(), 1, Integer::sum));
			}
		}
		return most >= share * all;
	}

	private static boolean areSeenAtTheirAddresses(SimulatedCluster world, List<Node> moved) {
		return world.nodes()
			.stream()
			.allMatch((observer) -> observer.view().size() == world.nodes().size() && moved.stream()
				.allMatch((subject) -> observer.stateOf(subject) == MemberState.ALIVE && observer.view()
					.find(subject.id())
					.orElseThrow()
					.member()
					.address()
					.equals(subject.address())));
	}

	private static void row(String what, int seed, String figures, Object... values) throws IOException {
		String measured = figures.replaceAll("%[,.0-9]*[df]", "**$0**");
		ScaleRuns.print("| " + what + " | " + seed + " | " + measured.formatted(values) + " |");
	}

}
