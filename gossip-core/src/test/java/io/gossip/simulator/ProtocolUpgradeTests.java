package io.gossip.simulator;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import io.gossip.Address;
import io.gossip.Codec;
import io.gossip.MemberEvent;
import io.gossip.NodePhase;
import io.gossip.Topic;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.protocol.Effects;
import io.gossip.internal.protocol.engine.EngineSetup;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.internal.protocol.wire.VersionRange;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.SimulatedClusterBuilder;
import io.gossip.simulator.internal.world.Node;
import io.gossip.testing.CapturedLog;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Clusters whose nodes run builds with different protocol versions. */
class ProtocolUpgradeTests {

	private static final Duration LIMIT = Duration.ofSeconds(30);

	private static final String KEY = "q3Jk0b5m8VnXc2PzR7tYw1LsD9fGh4AeU6iO0xNvBjM=";

	/** The build that each node runs at its next start, by name. */
	private final Map<String, VersionRange> builds = new HashMap<>();

	/** The versions of all packets between two nodes, 0 for notices. */
	private final Map<Route, Set<Integer>> sent = new HashMap<>();

	private final GossipConfig.Builder config = GossipConfig.builder().set(Settings.SERVICE, "orders");

	private SimulatedCluster world;

	private void create(boolean isEncrypted, String... versions) {
		SimulatedClusterBuilder builder = SimulatedCluster.builder()
			.nodes(versions.length)
			.seedNodes(1)
			.recordsEvents(true);
		if (isEncrypted) {
			builder.encryptsDatagrams(true);
			this.config.set(Settings.KEY, KEY);
		}
		this.world = builder.config(this.config.build()).engines(this::engine).build();
		for (Node node : this.world.nodes()) {
			install(node, versions[node.index()]);
			node.cluster();
		}
	}

	private void install(Node node, String versions) {
		String[] ends = versions.split("-");
		this.builds.put(node.name(), new VersionRange(Integer.parseInt(ends[0]), Integer.parseInt(ends[1])));
	}

	private GossipEngine engine(EngineSetup setup) {
		return new GossipEngine(new EngineSetup(setup.config(), setup.id(), setup.startId(), setup.name(),
				setup.address(), setup.random(), setup.interner(), recording(setup), setup.counters(), setup.scratch())
			.speaking(this.builds.get(setup.name())));
	}

	private Effects recording(EngineSetup setup) {
		return (Effects) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { Effects.class },
				(proxy, method, arguments) -> {
					if (method.getName().startsWith("send")) {
						this.sent
							.computeIfAbsent(new Route(setup.address(), (Address) arguments[0]),
									(key) -> new TreeSet<>())
							.add((int) ((byte[]) arguments[2])[(int) arguments[3]]);
					}
					return method.invoke(setup.effects(), arguments);
				});
	}

	private Set<Integer> versions(int from, int to) {
		return this.sent.getOrDefault(new Route(this.world.node(from).address(), this.world.node(to).address()),
				Set.of());
	}

	private void start() {
		this.world.startAll();
		this.world.run(LIMIT);
	}

	private static List<String> warnings(Node node) {
		return node.gossipNode().diagnostics().status().warnings();
	}

	private void assertOneCluster(Duration limit) {
		assertThat(this.world.runUntil(SimulatedCluster::isConverged, limit)).as("one view").isTrue();
		assertThat(this.world.nodes()).allSatisfy((node) -> {
			assertThat(node.view().size()).isEqualTo(this.world.nodes().size());
			assertThat(warnings(node)).isEmpty();
		});
	}

	@Test
	void membersUseTheHighestVersionThatBothSpeak() {
		create(false, "1-1", "1-2", "1-2", "1-3");
		start();
		assertOneCluster(LIMIT);
		this.sent.clear();
		this.world.run(LIMIT);
		assertThat(List.of(versions(0, 1), versions(1, 0), versions(3, 0))).containsOnly(Set.of(1));
		assertThat(List.of(versions(1, 2), versions(2, 1), versions(2, 3), versions(3, 2))).containsOnly(Set.of(2));
	}

	@Test
	void aNewerBuildAsksItsSeedInTheLowestVersion() {
		create(false, "1-1", "1-2");
		start();
		assertOneCluster(LIMIT);
		assertThat(versions(1, 0)).containsExactly(1);
		assertThat(versions(0, 1)).containsExactly(1);
	}

	@ParameterizedTest
	@CsvSource({ "1-1, 1-2", "1-2, 1-1", "1-2, 2-3", "2-3, 1-2", "3-4, 1-3" })
	void aNodeJoinsAtItsFirstAttemptIfItSharesAnyVersionWithItsSeed(String seed, String joiner) {
		create(false, seed, joiner);
		this.world.node(0).start();
		this.world.run(LIMIT);
		this.world.node(1).start();
		assertOneCluster(Duration.ofMillis(500));
	}

	@ParameterizedTest
	@Sweep(sample = "1-1, 1-2, false", rest = { "1-1, 1-2, true", "1-2, 2-3, false", "1-2, 2-3, true" })
	void aRollingUpgradeAndItsRollbackMakeNobodyFailAndKeepTheValues(String older, String newer, boolean isEncrypted) {
		create(isEncrypted, older, older, older, older, older);
		start();
		List<Node> order = new ArrayList<>(this.world.nodes());
		for (String build : List.of(newer, older, newer, older)) {
			// The seed is the last to be upgraded and rolled back, and then the first.
			if (build.equals(newer)) {
				Collections.reverse(order);
			}
			for (Node node : order) {
				node.cluster().values().put("last", build + node.name());
				node.leave();
				this.world.run(Duration.ofSeconds(5));
				node.crash();
				install(node, build);
				node.start();
				assertOneCluster(Duration.ofSeconds(3));
				this.world.run(Duration.ofSeconds(5));
				assertThat(this.world.nodes()).allSatisfy(
						(each) -> assertThat(each.cluster().values().get("last")).contains(build + node.name()));
			}
		}
		assertThat(this.world.nodes())
			.allSatisfy((node) -> assertThat(node.events(MemberEvent.Failed.class)).isEmpty());
	}

	/** The others still have the record of the newer build, which promises version 2. */
	@ParameterizedTest
	@ValueSource(ints = { 0, 2 })
	void aMemberThatCrashesAndRestartsWithAnOlderBuildIsBackAtOnce(int index) {
		create(false, "1-2", "1-2", "1-2", "1-2");
		start();
		install(this.world.node(index), "1-1");
		this.world.node(index).restart();
		assertOneCluster(Duration.ofSeconds(2));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void withoutACommonVersionBothSidesSayWhoIsTooOldUntilThatIsMended(boolean isEncrypted) {
		create(isEncrypted, "1-1", "2-3");
		start();
		Node seed = this.world.node(0);
		Node joiner = this.world.node(1);
		this.world.run(Duration.ofMinutes(10));
		assertThat(warnings(joiner)).noneMatch((warning) -> warning.contains("gossip.security.key"))
			.anySatisfy((warning) -> assertThat(warning).contains(seed.address().toString(),
					"it speaks protocol version 1, but this node speaks versions 2 to 3", "of that node is too old"));
		assertThat(warnings(seed)).singleElement()
			.asString()
			.contains("it speaks protocol versions 2 to 3, but this node speaks version 1", "of this node is too old");
		install(seed, "1-2");
		seed.restart();
		this.world.run(Duration.ofMinutes(3));
		assertOneCluster(LIMIT);
	}

	@Test
	void withoutACommonVersionBothSidesLogItAndWarnUntilTwoMinutesAfterTheLastAttempt() {
		create(false, "1-1", "2-3");
		try (CapturedLog log = new CapturedLog()) {
			start();
			assertThat(log.text()).contains("Cannot communicate with " + this.world.node(0).address()
					+ ": it speaks protocol version 1, but this node speaks versions 2 to 3. The gossip library of that"
					+ " node is too old for the other. Upgrade the cluster by one minor version at a time.",
					"it speaks protocol versions 2 to 3, but this node speaks version 1");
		}
		this.sent.clear();
		assertThat(this.world.runUntil((cluster) -> !this.sent.isEmpty(), LIMIT)).as("another attempt").isTrue();
		this.world.run(Duration.ofSeconds(1));
		this.world.node(1).crash();
		this.world.run(Duration.ofSeconds(115));
		assertThat(warnings(this.world.node(0))).hasSize(1);
		this.world.run(Duration.ofSeconds(10));
		assertThat(warnings(this.world.node(0))).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "1-2, false, 1", "2-3, false, 2", "2-3, true, 1" })
	void withoutACommonVersionAJobRunsOnBothSidesUnlessTheJoinIsRequired(String newer, boolean isRequired, int runs) {
		this.config.set(Settings.JOIN_REQUIRED, isRequired);
		create(false, "1-1", newer);
		List<String> runners = new ArrayList<>();
		for (Node node : this.world.nodes()) {
			node.cluster().jobs().scheduleAtFixedRate("daily", Duration.ofDays(1), (time) -> runners.add(node.name()));
		}
		start();
		this.world.run(Duration.ofMinutes(5));
		assertThat(runners).hasSize(runs).doesNotHaveDuplicates();
		assertThat(this.world.node(1).gossipNode().phase())
			.isEqualTo(isRequired ? NodePhase.JOINING : NodePhase.JOINED);
	}

	@Test
	void rollingBackTheNodeThatHasSkippedAVersionReunitesTheCluster() {
		create(false, "1-1", "1-1", "2-3");
		start();
		assertThat(this.world.nodes()).extracting((node) -> node.view().size()).containsExactly(2, 2, 1);
		install(this.world.node(2), "1-1");
		this.world.node(2).restart();
		this.world.run(Duration.ofMinutes(2));
		assertOneCluster(LIMIT);
	}

	@Test
	void membersThatOnlyAThirdOneConnectsAreOneClusterButGetNoMessagesFromEachOther() {
		create(false, "1-2", "1-1", "2-3");
		List<String> received = new ArrayList<>();
		List<Topic<String>> topics = new ArrayList<>();
		for (Node node : this.world.nodes()) {
			Topic<String> topic = node.cluster().topic("news", Codec.string());
			topic.subscribe((message) -> received.add(message.payload() + " to " + node.index()));
			topics.add(topic);
		}
		start();
		this.world.nodes().forEach((node) -> topics.get(node.index()).publish(String.valueOf(node.index())));
		this.world.run(Duration.ofMinutes(10));
		assertThat(this.world.nodes()).extracting((node) -> node.view().size()).containsOnly(3);
		assertThat(received).containsExactlyInAnyOrder("0 to 1", "0 to 2", "1 to 0", "2 to 0");
	}

	@Test
	void membersThatOnlyAThirdOneConnectsWarnAboutEachOtherAndBlameNothingElse() {
		create(false, "1-2", "1-1", "2-3");
		start();
		this.world.run(Duration.ofMinutes(10));
		assertThat(warnings(this.world.node(0))).isEmpty();
		assertThat(warnings(this.world.node(1))).singleElement()
			.asString()
			.startsWith("Cannot communicate with " + this.world.node(2).address());
		assertThat(warnings(this.world.node(2))).singleElement()
			.asString()
			.startsWith("Cannot communicate with " + this.world.node(1).address());
	}

	@Test
	void aForgedRangeInARecordDoesNotCutItsMemberOff() {
		create(false, "1-2", "1-1", "1-2", "1-2");
		start();
		Node attacker = this.world.node(3);
		new Forger(this.world, attacker, this.world.node(1)).maxProtocol(2);
		attacker.leave();
		this.world.run(Duration.ofSeconds(1));
		attacker.crash();
		this.world.run(LIMIT);
		assertThat(this.world.isConverged()).isTrue();
		assertThat(this.world.node(1).view().size()).isEqualTo(3);
		assertThat(this.world.node(1).events(MemberEvent.Failed.class)).isEmpty();
	}

	private record Route(Address from, Address to) {
	}

}
