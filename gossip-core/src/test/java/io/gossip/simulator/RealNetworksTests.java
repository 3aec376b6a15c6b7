package io.gossip.simulator;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import io.gossip.Codec;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.SharedGauge;
import io.gossip.Topic;
import io.gossip.config.Settings;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.SimulatedClusterBuilder;
import io.gossip.simulator.internal.network.Cut;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.simulator.internal.world.Node;
import io.gossip.testing.CapturedLog;
import io.gossip.testing.PinnedSeeds;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What firewalls, changing addresses and stale seeds do to a simulated cluster. */
class RealNetworksTests {

	private static final Duration LIMIT = Duration.ofSeconds(30);

	private final Map<Node, List<String>> received = new HashMap<>();

	private SimulatedCluster world;

	private void create(SimulatedClusterBuilder builder) {
		this.world = builder.configure((node, config) -> config.set(Settings.SERVICE, "orders")).build();
		for (Node node : this.world.nodes()) {
			List<String> messages = this.received.computeIfAbsent(node, (key) -> new ArrayList<>());
			topic(node).subscribe((message) -> messages.add(message.payload()));
			node.cluster().gauges().share(SharedGauge.of("one", () -> 1));
		}
	}

	private void start() {
		this.world.startAll();
		this.world.run(LIMIT);
		assertThat(this.world.isConverged()).isTrue();
	}

	private static Topic<String> topic(Node node) {
		return node.cluster().topic("news", Codec.string());
	}

	private static String warnings(Node node) {
		return String.join(" ", node.gossipNode().diagnostics().status().warnings());
	}

	private void assertSoonAtAll(String claim, Duration limit, Predicate<Node> condition) {
		this.world.runUntil((now) -> now.nodes().stream().filter(Node::isRunning).allMatch(condition), limit);
		assertThat(this.world.nodes()).as(claim).filteredOn(Node::isRunning).allMatch(condition);
	}

	private void assertEveryFeatureWorks(Node origin) {
		Duration soon = Duration.ofSeconds(2);
		Node other = this.world.node(origin.index() ^ 1);
		origin.cluster().putMetadata("version", "2");
		assertSoonAtAll("metadata", soon,
				(node) -> node.view().find(origin.id()).orElseThrow().member().metadata().containsKey("version"));
		other.cluster().values().put("flag", "on");
		assertSoonAtAll("value", soon, (node) -> node.cluster().values().get("flag").isPresent());
		topic(origin).publish("to all");
		assertSoonAtAll("message", soon, (node) -> node == origin || this.received.get(node).contains("to all"));
		topic(other).send(origin.cluster().localMember(), "to one");
		assertSoonAtAll("direct message", soon, (node) -> this.received.get(origin).contains("to one"));
		assertSoonAtAll("gauge", LIMIT, (node) -> node.cluster().gauges().readings("one").coverage() == 1);
		assertThat(this.world.nodes()).filteredOn((node) -> node.cluster().ownership().owns("job")).hasSize(1);
		origin.leave();
		assertSoonAtAll("leave", soon, (node) -> node == origin || node.stateOf(origin) == MemberState.LEFT);
		assertThat(Worlds.count(this.world, MemberEvent.Failed.class)).isZero();
		other.vanish();
		assertSoonAtAll("crash", Duration.ofSeconds(10),
				(node) -> node == origin || node.stateOf(other) == MemberState.FAILED);
	}

	@ParameterizedTest
	@Sweep(sample = "4", rest = "50")
	void everyFeatureWorksIfOnlyTcpPasses(int nodes) {
		create(SimulatedCluster.builder().nodes(nodes));
		this.world.blockUdp((from, to) -> true);
		start();
		assertThat(this.world.nodes()).allMatch((node) -> warnings(node).startsWith("UDP does not pass"));
		assertEveryFeatureWorks(this.world.node(3));
	}

	@ParameterizedTest
	@Sweep(sample = "true, false", rest = { "false, true", "true, true" })
	void everyFeatureWorksIfOneMemberLosesUdpAmongOthers(boolean isIncoming, boolean isOutgoing) {
		create(SimulatedCluster.builder().nodes(Sweep.Cases.size(16, 50)));
		start();
		Node walled = this.world.node(7);
		this.world.blockUdp((from, to) -> (isIncoming && to == walled) || (isOutgoing && from == walled));
		assertSoonAtAll("warning", Duration.ofSeconds(10),
				(node) -> node == walled || warnings(node).contains("and node-7, so"));
		assertEveryFeatureWorks(walled);
	}

	@Test
	void trafficReturnsToUdpAndTheLogHasOneWarningForEachNode() {
		try (CapturedLog log = new CapturedLog()) {
			create(SimulatedCluster.builder().nodes(13));
			Cut firewall = this.world.blockUdp((from, to) -> true);
			start();
			firewall.heal();
			assertSoonAtAll("no warning", Duration.ofSeconds(12), (node) -> warnings(node).isEmpty());
			this.world.run(Duration.ofMinutes(2));
			assertThat(this.world.nodes()).as("open connections, besides those that watch for crashes")
				.allMatch((node) -> node.connections().size() <= 3);
			assertThat(log.linesWith("UDP does not pass")).hasSize(13);
		}
	}

	@Test
	void aToleratedPauseLosesNoDirectMessageIfOnlyTcpPasses() {
		create(SimulatedCluster.builder().nodes(3));
		this.world.blockUdp((from, to) -> true);
		start();
		Node paused = this.world.node(2);
		paused.pause(Duration.ofMillis(1900));
		List<String> sent = IntStream.range(0, 60).mapToObj(Integer::toString).toList();
		for (String message : sent) {
			topic(this.world.node(0)).sendAsync(paused.cluster().localMember(), message);
			this.world.run(Duration.ofMillis(50));
		}
		assertThat(this.received.get(paused)).isEqualTo(sent);
	}

	@Test
	void aPartitionHealsIfOnlyTcpPasses() {
		create(SimulatedCluster.builder().nodes(8));
		this.world.blockUdp((from, to) -> true);
		start();
		this.world.node(0).leave();
		Cut partition = this.world.partitionHalves();
		this.world.run(Duration.ofMinutes(3));
		partition.heal();
		assertSoonAtAll("healed", LIMIT, (node) -> node.view().size() == 7);
	}

	@PinnedSeeds("A known fault: heavy loss is sometimes reported as a blocked TCP port")
	@Test
	void packetLossIsBlamedNeitherOnUdpNorOnTheAddress() {
		try (CapturedLog log = new CapturedLog()) {
			create(SimulatedCluster.builder()
				.nodes(12)
				.withinZone(LinkSettings.ofLatency(Duration.ofMillis(1)).withLoss(0.1)));
			start();
			this.world.run(Duration.ofMinutes(10));
			assertThat(log.text()).doesNotContain("UDP").doesNotContain("advertised address");
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 2, 12 })
	void aMemberChangesItsAddressWithoutBeingSuspected(int nodes) {
		create(SimulatedCluster.builder().nodes(nodes));
		start();
		Node moving = this.world.node(1);
		moving.changeAddress();
		assertSoonAtAll("new address", Duration.ofSeconds((nodes < 100) ? 1 : 5),
				(node) -> node.view().find(moving.id()).orElseThrow().member().address().equals(moving.address()));
		this.world.run(LIMIT);
		assertThat(Worlds.count(this.world, MemberEvent.Suspected.class)).isZero();
		assertThat(this.world.nodes()).allMatch((node) -> warnings(node).isEmpty());
	}

	@Tag("scale")
	@ParameterizedTest
	@ValueSource(ints = 100)
	void aMemberOfALargeClusterChangesItsAddressWithoutBeingSuspected(int nodes) {
		aMemberChangesItsAddressWithoutBeingSuspected(nodes);
	}

	@Test
	void aNodeThatAdmitsNoConnectionsWarnsWithinSecondsOfItsStart() {
		create(SimulatedCluster.builder().nodes(3));
		Node walled = this.world.node(2);
		walled.refuseConnections(true);
		this.world.node(0).start();
		walled.start();
		this.world.run(Duration.ofSeconds(5));
		assertThat(warnings(walled)).contains("over UDP, but not over TCP");
		walled.refuseConnections(false);
		this.world.run(Duration.ofSeconds(15));
		assertThat(warnings(walled)).isEmpty();
	}

	@Test
	void aSuccessorAtTheAddressOfACrashedMemberIsNotReportedAsSharingIt() {
		try (CapturedLog log = new CapturedLog()) {
			create(SimulatedCluster.builder().nodes(4));
			start();
			Node successor = this.world.addNode();
			successor.cluster();
			this.world.node(3).crash();
			successor.restartAt(this.world.node(3));
			this.world.run(Duration.ofMinutes(1));
			assertThat(successor.view().size()).isEqualTo(4);
			assertThat(log.text()).doesNotContain("same address");
		}
	}

	@Test
	void twoPartsOfAClusterThatHaveStartedApartMergeWithoutAWarning() {
		create(SimulatedCluster.builder().nodes(6).seedNodes(6));
		Cut partition = this.world.partitionHalves();
		this.world.startAll();
		this.world.run(Duration.ofMinutes(5));
		partition.heal();
		this.world.run(Duration.ofMinutes(1));
		assertThat(this.world.nodes()).allMatch((node) -> node.view().size() == 6)
			.allSatisfy((node) -> assertThat(warnings(node)).isEmpty());
	}

	@ParameterizedTest
	@ValueSource(longs = 1)
	void aSplitHealsInOneIntervalAlthoughTheSeedAndManyOthersHaveFailedLongAgo(long seed) {
		SimulatedCluster bare = Worlds.up(SimulatedCluster.builder().nodes(40).seed(seed));
		for (Node node : bare.nodes().subList(0, 36)) {
			node.vanish();
			bare.run(Duration.ofSeconds(10));
		}
		bare.run(Duration.ofHours(1));
		Cut partition = bare.partition((node) -> 1 + node.index() % 2);
		bare.run(LIMIT);
		partition.heal();
		assertThat(bare.runUntil((now) -> now.node(39).view().size() > 2, Duration.ofSeconds(11))).isTrue();
	}

	@Tag("scale")
	@ParameterizedTest
	@ValueSource(longs = { 2, 3, 4, 5 })
	void aSplitAmongTheLastSurvivorsHealsWithMoreSeeds(long seed) {
		aSplitHealsInOneIntervalAlthoughTheSeedAndManyOthersHaveFailedLongAgo(seed);
	}

	/**
	 * The seed tells the new process a content version that the others have overtaken.
	 */
	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3, 4, 5, 6 })
	void aMemberThatRestartsElsewhereIsFoundThereAlthoughItsSeedMissedItsLastUpdate(long seed) {
		SimulatedCluster bare = Worlds.up(SimulatedCluster.builder().nodes(6).seedNodes(1).seed(seed));
		Node moving = bare.node(5);
		Cut deaf = bare.partitionPairs((from, to) -> to == bare.node(0));
		moving.replaceMetadata(Map.of("ready", "false"));
		bare.run(Duration.ofMillis(900));
		deaf.heal();
		moving.leave();
		bare.run(Duration.ofMillis(20));
		moving.restartElsewhere();
		bare.run(Duration.ofMillis(100));
		assertThat(bare.nodes()).allMatch(
				(node) -> node.view().find(moving.id()).orElseThrow().member().address().equals(moving.address()));
	}

}
