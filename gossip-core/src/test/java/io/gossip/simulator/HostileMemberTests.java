package io.gossip.simulator;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

import io.gossip.ClusterEvent;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.wire.MemberRecord;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.invariant.Invariants;
import io.gossip.simulator.internal.world.Node;
import io.gossip.testing.Sweep;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Limits of the damage that one lying member can do. It sends 150 valid packets per
 * second in its own name.
 */
class HostileMemberTests {

	/**
	 * Maximum bytes that a node sends in one second: the budgets of updates, application
	 * messages and anti-entropy, plus probes.
	 */
	private static final int MAX_BYTES_IN_ONE_SECOND = 200_000;

	private static final Set<Lie> ALL = EnumSet.allOf(Lie.class);

	/**
	 * All lies except those that are believed until their victim refutes them.
	 */
	private static final Set<Lie> NO_DEPARTURES = EnumSet.complementOf(EnumSet.of(Lie.DEPARTURES, Lie.FAR_VERSIONS));

	@Tag("slow")
	@Test
	void aLyingMemberMakesHardlyAnyHealthyMemberFailAndTheClusterRecovers() {
		hardlyAnyOfTwelveFails(1);
	}

	@Test
	@Tag("scale")
	void hardlyAnyHealthyMemberFailsWithMoreSeeds() {
		hardlyAnyOfTwelveFails(1, 4, 6, 14);
	}

	private static void hardlyAnyOfTwelveFails(long... seeds) {
		// False failures come in groups, because one late step of a node leaves several
		// doubts unanswered. So they are counted over all runs.
		List<ClusterEvent> suspicions = new ArrayList<>();
		List<ClusterEvent> deaths = new ArrayList<>();
		for (long seed : seeds) {
			hardlyAnybodyIsDeclaredDead(12, seed, Duration.ofMinutes(1), 2, suspicions, deaths);
		}
		assertHardlyAnybody(suspicions, deaths);
	}

	@Tag("slow")
	@Test
	void falseDeparturesAreRefuted() {
		nothingLasts(12, 1, Duration.ofMinutes(1));
	}

	/**
	 * Without a key, anybody can speak in the name of members. What they say ends five
	 * seconds after they fall silent.
	 */
	@ParameterizedTest
	@Sweep(sample = "2, 1", rest = "12, 3")
	void fiveSecondsAfterAnImpersonatorFallsSilentAllRecordsAreTrue(int nodes, long seed) {
		SimulatedCluster world = world(nodes, seed);
		List<Lie> lies = List.of(Lie.DEPARTURES, Lie.DEATHS, Lie.FORGED_CONTENT, Lie.FUTURE);
		HostileNode hostile = new HostileNode(world, world.node(nodes), lies, true);
		hostile.begin();
		world.run(Duration.ofSeconds(20));
		assertThat(hostile.packets()).isGreaterThan(2_000);
		assertThat(world.runUntil((all) -> !isEveryRecordTrue(all), Duration.ofSeconds(5))).isTrue();
		hostile.fallSilent();
		assertThat(world.runUntil(HostileMemberTests::isEveryRecordTrue, Duration.ofSeconds(5))).isTrue();
	}

	@ParameterizedTest
	@Tag("scale")
	@ValueSource(longs = { 8, 11, 29 })
	void allRecordsBecomeTrueWithMoreSeeds(long seed) {
		fiveSecondsAfterAnImpersonatorFallsSilentAllRecordsAreTrue(12, seed);
	}

	private static boolean isEveryRecordTrue(SimulatedCluster world) {
		return world.nodes()
			.stream()
			.allMatch((observer) -> world.nodes()
				.stream()
				.allMatch((subject) -> observer.view()
					.find(subject.id())
					.filter((status) -> status.state() == MemberState.ALIVE
							&& MemberRecord.isIdentical(status.member(), subject.engine().self()))
					.isPresent()));
	}

	@ParameterizedTest
	@Tag("scale")
	@ValueSource(longs = { 1, 2 })
	void hardlyAnyOfSixtyHealthyMembersFailsInTenMinutes(long seed) {
		List<ClusterEvent> suspicions = new ArrayList<>();
		List<ClusterEvent> deaths = new ArrayList<>();
		hardlyAnybodyIsDeclaredDead(60, seed, Duration.ofMinutes(10), 3, suspicions, deaths);
		assertHardlyAnybody(suspicions, deaths);
		assertThat(suspicions).as("suspicions of healthy members").hasSizeGreaterThan(100_000);
	}

	@ParameterizedTest
	@Tag("scale")
	@ValueSource(longs = { 1, 2 })
	void sixtyMembersRecoverFromTenMinutesOfLies(long seed) {
		nothingLasts(60, seed, Duration.ofMinutes(10));
	}

	/**
	 * Runs a lying member and counts false failures. A few are allowed: all members are
	 * accused all the time, so some refutations are late.
	 * @param maxPairs the maximum number of pairs in which one healthy node sees another
	 * as failed at the same time
	 * @param suspicions receives the suspicions of healthy members
	 * @param deaths receives the failures of healthy members
	 */
	private static void hardlyAnybodyIsDeclaredDead(int nodes, long seed, Duration duration, int maxPairs,
			List<ClusterEvent> suspicions, List<ClusterEvent> deaths) {
		SimulatedCluster world = world(nodes, seed);
		HostileNode hostile = new HostileNode(world, world.node(nodes), List.copyOf(NO_DEPARTURES));
		hostile.begin();
		for (int second = 0; second < duration.toSeconds(); second++) {
			world.run(Duration.ofSeconds(1));
			assertThat(pairs(world, nodes, MemberState.FAILED) + pairs(world, nodes, null))
				.as("healthy members seen as failed or unknown after %s", world.now())
				.isLessThanOrEqualTo(maxPairs);
			assertThat(pairs(world, nodes, MemberState.LEFT)).as("healthy members seen as left after %s", world.now())
				.isZero();
			assertTablesAreWithinLimits(world, nodes);
		}
		suspicions.addAll(events(world, nodes, MemberEvent.Suspected.class));
		deaths.addAll(events(world, nodes, MemberEvent.Failed.class));
		assertItTriedHard(world, hostile, duration.toSeconds());
		comeToRest(world, nodes, hostile);
	}

	private static void assertHardlyAnybody(List<ClusterEvent> suspicions, List<ClusterEvent> deaths) {
		assertThat(deaths).as("false failures among %,d suspicions of healthy members", suspicions.size())
			.hasSizeLessThanOrEqualTo(1 + suspicions.size() / 10_000);
	}

	private static void nothingLasts(int nodes, long seed, Duration duration) {
		SimulatedCluster world = world(nodes, seed);
		HostileNode hostile = new HostileNode(world, world.node(nodes), List.copyOf(ALL));
		hostile.begin();
		for (int second = 0; second < duration.toSeconds(); second++) {
			world.run(Duration.ofSeconds(1));
			assertTablesAreWithinLimits(world, nodes);
		}
		assertItTriedHard(world, hostile, duration.toSeconds());
		comeToRest(world, nodes, hostile);
	}

	/**
	 * Creates a cluster of the given number of healthy nodes and one hostile node. The
	 * member tables have room for twice as many.
	 */
	private static SimulatedCluster world(int nodes, long seed) {
		GossipConfig config = GossipConfig.builder()
			.set(AdvancedSettings.MAX_MEMBERS, 2 * nodes)
			.set(AdvancedSettings.MAX_TOMBSTONES, nodes)
			.set(AdvancedSettings.MAX_RUMORS, 256)
			.set(AdvancedSettings.MAX_SUSPICIONS, 64)
			.set(AdvancedSettings.MAX_QUEUED_BROADCASTS, 64)
			.build();
		SimulatedCluster world = Worlds
			.up(SimulatedCluster.builder().nodes(nodes + 1).zones(3).seed(seed).config(config));
		// For the first half minute, the traffic budgets are larger.
		world.run(Duration.ofSeconds(40));
		// A lying member breaks some invariants, such as to speak only of members that
		// exist. Check only those that hold nevertheless.
		world.world().invariants().clear();
		world.require(new Invariants.PacketsWithinBudget(world.world()));
		world.require(new Invariants.StepsAreBounded());
		world.require(new Invariants.QueuesWithinLimits(world.world()));
		world.statistics().reset();
		return world;
	}

	private static void assertNobodyIs(SimulatedCluster world, int nodes, Set<MemberState> states) {
		for (Node observer : world.nodes().subList(0, nodes)) {
			for (Node subject : world.nodes().subList(0, nodes)) {
				assertThat(observer.stateOf(subject)).as("%s at %s after %s", subject, observer, world.now())
					.isNotNull()
					.isNotIn(states);
			}
		}
	}

	private static void assertTablesAreWithinLimits(SimulatedCluster world, int nodes) {
		for (Node node : world.nodes().subList(0, nodes)) {
			assertThat(node.view().all().size()).as("members at %s", node)
				.isLessThanOrEqualTo(world.config().get(AdvancedSettings.MAX_MEMBERS));
		}
	}

	/**
	 * Returns the number of pairs in which one healthy node sees another in a state. Null
	 * means that it does not know the other.
	 */
	private static int pairs(SimulatedCluster world, int nodes, @Nullable MemberState state) {
		int pairs = 0;
		for (Node observer : world.nodes().subList(0, nodes)) {
			for (Node subject : world.nodes().subList(0, nodes)) {
				pairs += (observer.stateOf(subject) == state) ? 1 : 0;
			}
		}
		return pairs;
	}

	/** Returns the events of healthy nodes about healthy nodes. */
	private static List<MemberEvent> events(SimulatedCluster world, int nodes, Class<? extends MemberEvent> kind) {
		List<MemberEvent> events = new ArrayList<>();
		for (Node observer : world.nodes().subList(0, nodes)) {
			for (MemberEvent event : observer.events(kind)) {
				Node subject = world.node(event.member().id());
				if (subject != null && subject.index() < nodes) {
					events.add(event);
				}
			}
		}
		return events;
	}

	private static void assertItTriedHard(SimulatedCluster world, HostileNode hostile, long seconds) {
		assertThat(hostile.packets()).as("hostile packets").isGreaterThan(100 * seconds);
		// At least a million in ten minutes.
		assertThat(hostile.fakes()).as("fake members").isGreaterThan(1_000_000 / 600 * seconds);
		assertThat(world.statistics().drops(DropReason.MALFORMED)).as("malformed packets").isZero();
		assertThat(world.statistics().drops(DropReason.TRUNCATED)).as("truncated packets").isZero();
		for (DropReason reason : List.of(DropReason.MEMBERS_LIMIT, DropReason.IMPLAUSIBLE, DropReason.ACCUSATIONS_LIMIT,
				DropReason.CORRECTIONS_LIMIT, DropReason.RATE_LIMIT)) {
			assertThat(world.statistics().drops(reason)).as("%s", reason).isPositive();
		}
	}

	private static void comeToRest(SimulatedCluster world, int nodes, HostileNode hostile) {
		hostile.stop();
		boolean isCalm = false;
		for (int halfMinutes = 0; halfMinutes < 30 && !isCalm; halfMinutes++) {
			isCalm = true;
			for (int second = 0; second < 30; second++) {
				world.run(Duration.ofSeconds(1));
				isCalm &= world.isConverged();
			}
			isCalm &= world.nodes()
				.subList(0, nodes)
				.stream()
				.allMatch((node) -> node.engine().suspicionsRunning() == 0);
		}
		assertThat(isCalm).as("one view hash for half a minute, and no suspicions").isTrue();
		for (int node = 0; node < nodes; node++) {
			assertThat(world.statistics().bursts().max(node)).as("most bytes sent in a second by %s", world.node(node))
				.isLessThan(MAX_BYTES_IN_ONE_SECOND);
		}
		world.validate();
		assertNobodyIs(world, nodes, EnumSet.of(MemberState.SUSPECT, MemberState.FAILED, MemberState.LEFT));
	}

}
