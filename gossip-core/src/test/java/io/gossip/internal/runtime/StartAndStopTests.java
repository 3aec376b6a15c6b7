package io.gossip.internal.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.gossip.Codec;
import io.gossip.NodePhase;
import io.gossip.config.GossipConfig;
import io.gossip.config.SeedProvider;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.simulator.SimulatedNode;
import io.gossip.simulator.Simulation;
import io.gossip.simulator.internal.world.Node;
import io.gossip.testing.CapturedLog;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.gossip.internal.runtime.SimulatedHosts.named;
import static io.gossip.internal.runtime.SimulatedHosts.through;
import static io.gossip.testing.TestNodes.addressOf;
import static io.gossip.testing.TestNodes.warningsOf;
import static org.assertj.core.api.Assertions.assertThat;

/** What a node knows when it starts, and what the others learn before it stops. */
class StartAndStopTests {

	private static final int SEED_PORT = 7946;

	private static final String WILDCARD = "0.0.0.0:1";

	private final SimulatedHosts hosts = new SimulatedHosts();

	private final Node seedHost = this.hosts.host();

	private final SeedProvider seeds = through(this.seedHost);

	private final List<NodePhase> phases = new ArrayList<>();

	/** Like {@code seeds: localhost}, where the seed finds only itself in the list. */
	private GossipNode startTheOnlySeed(@Nullable String name) {
		return this.hosts.started(this.seedHost, named(name).set(Settings.PORT, SEED_PORT), this.seeds);
	}

	private static boolean ownsAnyKey(GossipNode node) {
		return IntStream.range(0, 50).anyMatch((key) -> node.cluster().ownership().owns("key-" + key));
	}

	@Test
	void afterItsFirstAttemptANodeKnowsTheMembersAndTheValues() {
		GossipNode seed = this.hosts.first("seed");
		this.hosts.joined("other", seed).cluster().values().put("flag", "on");
		this.hosts.run(Duration.ofSeconds(1));
		GossipNode node = this.hosts.started(named("node"), through(seed));
		assertThat(node.services().start().awaitJoinAttempt()).isTrue();
		assertThat(node.cluster().view().size()).isEqualTo(3);
		assertThat(node.cluster().values().get("flag")).contains("on");
	}

	@Test
	void theFirstAttemptFindsTheOneSeedAmongManyThatRefuse() {
		startTheOnlySeed("seed").services().start().awaitJoinAttempt();
		List<String> twelve = Stream.concat(Stream.of(this.seedHost), Stream.generate(this.hosts::host).limit(11))
			.map((host) -> host.address().toString())
			.toList();
		for (int i = 0; i < 10; i++) {
			assertThat(this.hosts.started(named("node-" + i), () -> twelve).services().start().awaitJoinAttempt())
				.isTrue();
		}
	}

	@ParameterizedTest
	@CsvSource({ "itself,true", "refusing,false", "wildcard,false" })
	void aFirstInstanceDoesNotWaitForSeedsThatAreItselfOrRefuseOrHaveNoAddress(String kind, boolean joins) {
		String seed = switch (kind) {
			case "itself" -> this.seedHost.address().toString();
			case "refusing" -> this.hosts.host().address().toString();
			default -> WILDCARD;
		};
		GossipNode node = this.hosts.started(this.seedHost, named("node").set(Settings.PORT, SEED_PORT),
				() -> List.of(seed));
		assertThat(this.hosts.timeOf(() -> assertThat(node.services().start().awaitJoinAttempt()).isEqualTo(joins)))
			.isLessThan(Duration.ofMillis(10));
	}

	@ParameterizedTest
	@CsvSource({ "20000,3000", "500,500" })
	void silentSeedsDelayTheStartByOneAttemptOrTheJoinTimeout(long timeoutMillis, long waitMillis) {
		Simulation world = Simulation.builder()
			.seedNodes(1)
			.config(GossipConfig.builder().set(Settings.JOIN_TIMEOUT, Duration.ofMillis(timeoutMillis)).build())
			.build();
		world.node(0).start();
		world.node(0).pause();
		world.node(1).gossipNode().start();
		assertThat(world.node(1).gossipNode().services().start().awaitJoinAttempt()).isFalse();
		assertThat(world.now()).hasMillis(waitMillis);
	}

	@ParameterizedTest
	@CsvSource({ "seed,0,true,1", "seed,40,true,3", "seed,55,false,1", ",10,true,1", ",50,false,3" })
	void theOnlySeedKnowsItsClusterAboutASecondAfterItsRestart(@Nullable String name, int downSeconds,
			boolean isGraceful, int survivors) {
		GossipNode seed = startTheOnlySeed(name);
		List<GossipNode> others = IntStream.range(0, survivors)
			.mapToObj((i) -> this.hosts.started(named("other-" + i), this.seeds))
			.toList();
		this.hosts.run(Duration.ofSeconds(30));
		others.get(0).cluster().values().put("flag", "on");
		this.hosts.run(Duration.ofSeconds(30));
		if (isGraceful) {
			seed.leave();
		}
		seed.halt();
		this.hosts.run(Duration.ofSeconds(downSeconds));
		GossipNode restarted = startTheOnlySeed(name);
		this.hosts.run(Duration.ofSeconds(1));
		assertThat(restarted.cluster().view().size()).isEqualTo(survivors + 1);
		assertThat(restarted.cluster().values().get("flag")).contains("on");
		assertThat(others).allSatisfy(
				(other) -> assertThat(other.cluster().view().members()).contains(restarted.cluster().localMember()));
		assertThat(ownsAnyKey(restarted)).isFalse();
		this.hosts.run(Duration.ofSeconds(5));
		assertThat(ownsAnyKey(restarted)).isTrue();
	}

	@Test
	void theOnlySeedIsFoundAtANewAddress() {
		AtomicReference<Node> host = new AtomicReference<>(this.seedHost);
		GossipNode seed = startTheOnlySeed(null);
		for (int i = 0; i < 2; i++) {
			this.hosts.started(named(null), () -> through(host.get()).seeds());
		}
		this.hosts.run(Duration.ofSeconds(65));
		seed.close();
		this.hosts.run(Duration.ofSeconds(10));
		host.set(this.hosts.host());
		GossipNode moved = this.hosts.started(host.get(), named(null).set(Settings.PORT, SEED_PORT), null);
		this.hosts.run(Duration.ofSeconds(2));
		assertThat(moved.cluster().view().size()).isEqualTo(3);
	}

	@ParameterizedTest
	@ValueSource(ints = { 70, 73, 76, 79, 600 })
	void aSeedThatWasDownForLongerOwnsNothingUntilTheOthersHaveMadeWay(int downSeconds) {
		GossipNode seed = startTheOnlySeed(null);
		GossipNode other = this.hosts.started(named("other"), this.seeds);
		this.hosts.started(named("third").set(Settings.OWNERSHIP_ENABLED, false), this.seeds);
		this.hosts.run(Duration.ofSeconds(30));
		seed.close();
		this.hosts.run(Duration.ofSeconds(downSeconds));
		GossipNode restarted = startTheOnlySeed(null);
		this.hosts.until("found", () -> ownsAnyKey(restarted) || other.cluster().view().size() == 3);
		assertThat(this.hosts.timeOf(() -> this.hosts.until("it owns keys", () -> ownsAnyKey(restarted))))
			.isGreaterThan(Duration.ofMillis(4900));
	}

	@ParameterizedTest
	@ValueSource(ints = { 70, 73, 76, 79 })
	void anInstanceThatJoinsSuchASeedWaitsAsWell(int downSeconds) {
		GossipNode seed = startTheOnlySeed(null);
		GossipNode other = this.hosts.started(named("other"), this.seeds);
		this.hosts.started(named("third").set(Settings.OWNERSHIP_ENABLED, false), this.seeds);
		this.hosts.run(Duration.ofSeconds(30));
		seed.close();
		this.hosts.run(Duration.ofSeconds(downSeconds));
		startTheOnlySeed(null);
		GossipNode fresh = this.hosts.started(named("fresh").set(Settings.PORT, SEED_PORT), this.seeds);
		this.hosts.until("found", () -> ownsAnyKey(fresh) || fresh.cluster().view().size() > 2);
		assertThat(this.hosts.timeOf(() -> this.hosts.until("it owns keys", () -> ownsAnyKey(fresh))))
			.isGreaterThan(Duration.ofMillis(4900));
		assertThat(other.cluster().view().size()).isEqualTo(4);
	}

	@Test
	void aSeedThatIsStillLookingUpItsOwnSeedsAnswersAsSoonAsItHasThem() {
		this.hosts.started(this.seedHost, named("seed").set(Settings.PORT, SEED_PORT), () -> {
			GossipNode node = this.hosts.started(named("node"), this.seeds);
			this.hosts.run(Duration.ofMillis(100));
			this.hosts.after(Duration.ofMillis(50), () -> this.phases.add(node.phase()));
			return List.of();
		});
		this.hosts.run(Duration.ofSeconds(1));
		assertThat(this.phases).containsExactly(NodePhase.JOINED);
	}

	@Test
	void aFirstInstanceOwnsKeysOnceARunningClusterWouldHaveFoundItOrAtOnceOnARandomPort() {
		GossipNode seed = startTheOnlySeed("seed");
		assertThat(ownsAnyKey(this.hosts.first("test"))).isTrue();
		this.hosts.run(Duration.ofMillis(10_999));
		assertThat(ownsAnyKey(seed)).isFalse();
		this.hosts.run(Duration.ofMillis(1));
		assertThat(ownsAnyKey(seed)).isTrue();
	}

	@ParameterizedTest
	@CsvSource({ "true,20", "false,20", "true,45" })
	void aNodeWhoseSeedsAreDownWorksAloneAfterTheTimeoutAndKeepsLooking(boolean hasAddress, int timeoutSeconds) {
		String firstSeed = hasAddress ? this.seedHost.address().toString() : WILDCARD;
		AtomicReference<String> seed = new AtomicReference<>(firstSeed);
		GossipNode node = this.hosts.started(
				named("node").set(Settings.PORT, SEED_PORT)
					.set(Settings.JOIN_TIMEOUT, (timeoutSeconds != 20) ? Duration.ofSeconds(timeoutSeconds) : null),
				() -> List.of(seed.get()));
		try (CapturedLog log = new CapturedLog()) {
			assertThat(this.hosts.timeOf(() -> node.awaitJoined(Duration.ofMinutes(5)))).hasSeconds(timeoutSeconds);
			assertThat(ownsAnyKey(node)).isEqualTo(hasAddress);
			node.cluster().values().put("flag", "on");
			this.hosts.run(Duration.ofMinutes(5));
			assertThat(log.linesWith("cluster of one")).singleElement().asString().contains("WARN", firstSeed);
		}
		assertThat(warningsOf(node)).singleElement().asString().contains("could not join");
		assertThat(node.diagnostics().status().isolated()).isTrue();
		GossipNode late = startTheOnlySeed("seed");
		seed.set(addressOf(late).toString());
		this.hosts.run(Duration.ofSeconds(45));
		assertThat(late.cluster().values().get("flag")).contains("on");
		assertThat(node.cluster().view().size()).isEqualTo(2);
		assertThat(warningsOf(node)).isEmpty();
	}

	@Test
	void aRequiredJoinOrAQuorumForbidsWorkingAlone() {
		try (CapturedLog log = new CapturedLog()) {
			List<GossipNode> waiting = List.of(
					this.hosts.started(named("a").set(Settings.JOIN_REQUIRED, true), this.seeds),
					this.hosts.started(named("b").set(Settings.QUORUM, 2), this.seeds));
			this.hosts.run(Duration.ofMinutes(5));
			assertThat(waiting).allMatch((node) -> node.phase() == NodePhase.JOINING && !ownsAnyKey(node));
			assertThat(log.linesWith("gossip.ownership.quorum is 2")).hasSize(1);
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 2, 12 })
	void whatANodeWritesJustBeforeItClosesReachesEverybody(int size) {
		Simulation world = Simulation.builder().nodes(size).build();
		world.startConverged();
		List<String> received = new ArrayList<>();
		world.nodes()
			.forEach((node) -> node.cluster()
				.topic("news", Codec.string())
				.subscribe((message) -> received.add(message.payload())));
		GossipNode leaver = world.node(0).gossipNode();
		leaver.cluster().values().put("flag", "on");
		leaver.cluster().topic("news", Codec.string()).publish("last");
		leaver.close();
		world.run(Duration.ofSeconds(1));
		assertThat(received).hasSize(size - 1);
		assertThat(world.nodes()).allMatch((node) -> node.cluster().values().get("flag").isPresent());
	}

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3, 4, 5, 6, 7, 8 })
	void aSuspicionThatAJoinerInheritsComesToAnEnd(long seed) {
		Simulation world = Simulation.builder()
			.nodes(6)
			.seed(seed)
			.config(GossipConfig.builder().set(Settings.TOLERATED_PAUSE, Duration.ofSeconds(9)).build())
			.build();
		world.startConverged();
		world.node(0).vanish();
		world.run(Duration.ofSeconds(7));
		world.node(5).restart();
		assertThat(world.runUntil(Simulation::isConverged, Duration.ofSeconds(30))).isTrue();
	}

	@Test
	void aSurvivorThatHeldEverybodyAsFailedLearnsOfTheirRestartsThroughAnyOfThem() {
		Simulation world = Simulation.builder().nodes(8).seedNodes(1).build();
		world.startConverged();
		List<SimulatedNode> others = world.nodes().subList(0, 7);
		others.forEach(SimulatedNode::vanish);
		world.run(Duration.ofMinutes(1));
		world.node(0).start();
		others.subList(1, 7).forEach(SimulatedNode::restartElsewhere);
		assertThat(world.runUntil(Simulation::isConverged, Duration.ofMinutes(1))).isTrue();
	}

}
