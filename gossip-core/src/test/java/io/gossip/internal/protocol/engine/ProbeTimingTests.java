package io.gossip.internal.protocol.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

class ProbeTimingTests {

	private final EngineHarness harness = new EngineHarness(81);

	@Test
	void withFastRoundTripsASilentMemberIsPingedOverAConnectionSooner() {
		Node node = this.harness.node("node");
		List<TestPeer> peers = peers(node, 5);
		assertThat(waitedMillis(node, peers)).as("before any round trip was measured").isEqualTo(500);
		this.harness.run(30 * EngineHarness.SECOND);
		assertThat(waitedMillis(node, peers)).as("with round trips of 2 ms").isEqualTo(100);
	}

	@Test
	void lateAnswersMakeTheNodeWaitLongerUnlessTheyCameOverAConnection() {
		Node node = this.harness.node("node");
		List<TestPeer> peers = peers(node, 5);
		this.harness.run(30 * EngineHarness.SECOND);
		this.harness.delivers = (packet) -> packet.isFrame() || !packet.tells("ack ");
		this.harness.run(10 * EngineHarness.SECOND);
		this.harness.delivers = (packet) -> true;
		// Lets the running probe end.
		this.harness.run(EngineHarness.SECOND);
		assertThat(waitedMillis(node, peers)).as("after answers over connections").isEqualTo(100);
		this.harness.latency = 75 * EngineHarness.MILLI;
		this.harness.run(20 * EngineHarness.SECOND);
		assertThat(waitedMillis(node, peers)).as("with round trips of 150 ms").isBetween(151L, 300L);
	}

	/**
	 * Otherwise, a member that pauses after a lost ping would seem to be silent for
	 * longer than its pause.
	 */
	@Test
	void aPingIsRepeatedAsSoonAsItsAnswerIsLate() {
		Node node = this.harness.node("node");
		TestPeer target = peers(node, 5).get(0);
		this.harness.run(30 * EngineHarness.SECOND);
		int before = this.harness.sent.size();
		this.harness.delivers = (packet) -> !packet.isFrame() && pings(node, target, before).count() != 1;
		this.harness.run(9 * EngineHarness.SECOND);
		List<EngineHarness.Packet> pings = pings(node, target, before).limit(3).toList();
		assertThat(pings).extracting(EngineHarness.Packet::isFrame).containsExactly(false, true, false);
		assertThat(pings.get(2).sentNanos() - pings.get(0).sentNanos()).isEqualTo(100 * EngineHarness.MILLI);
		assertThat(this.harness.sent.stream().skip(before)).as("the repeated ping was answered")
			.noneMatch((packet) -> packet.tells("pingRequest "));
	}

	/** More packets would make it slower. */
	@Test
	void aMemberThatIsSlowerThanItsZoneGetsOneDatagramBeforeTheLastInterval() {
		Node node = this.harness.node("node", ProbeTimingTests::withoutHelpers);
		TestPeer target = peers(node, 5).get(0);
		this.harness.delay = (packet) -> packet.to().equals(target.address) ? 90 * EngineHarness.MILLI : 0;
		this.harness.run(60 * EngineHarness.SECOND);
		int before = this.harness.sent.size();
		assertThat(silenceSeconds(node, target)).as("32 times 90 ms less the usual round trip").isEqualTo(3);
		assertThat(pings(node, target, before).limit(3)).extracting(EngineHarness.Packet::isFrame)
			.containsExactly(false, true, false);
	}

	/**
	 * All members are equally far away, which is no lag.
	 */
	@ParameterizedTest
	@CsvSource({ "1,2", "100,2", "200,2", "650,2" })
	void distantMembersAreNeitherSuspectedNorGivenMoreTime(int latencyMillis, int expectedSeconds) {
		this.harness.latency = latencyMillis * EngineHarness.MILLI;
		Node node = this.harness.node("node", ProbeTimingTests::withoutHelpers);
		List<TestPeer> peers = peers(node, 5);
		this.harness.run(60 * EngineHarness.SECOND);
		assertThat(node.events).noneMatch((event) -> event instanceof MemberEvent.Suspected);
		assertThat(silenceSeconds(node, peers.get(0))).isCloseTo(expectedSeconds, within(0.5));
	}

	@Test
	void membersThatHaveAllBecomeSlowMayBeSilentForLonger() {
		Node node = this.harness.node("node", ProbeTimingTests::withoutHelpers);
		List<TestPeer> peers = peers(node, 5);
		this.harness.run(30 * EngineHarness.SECOND);
		this.harness.latency = 200 * EngineHarness.MILLI;
		this.harness.run(30 * EngineHarness.SECOND);
		assertThat(silenceSeconds(node, peers.get(0))).as("32 times the lag beyond 250 ms").isEqualTo(5);
	}

	@Test
	void aMemberThatRestartsElsewhereDuringAProbeIsNotAccused() {
		Node node = this.harness.node("node", ProbeTimingTests::withoutHelpers);
		TestPeer target = peers(node, 5).get(0);
		this.harness.run(20 * EngineHarness.SECOND);
		target.answersPings = false;
		int before = this.harness.sent.size();
		assertThat(this.harness.runUntil(() -> pings(node, target, before).findAny().isPresent(),
				20 * EngineHarness.SECOND))
			.isTrue();
		this.harness.run(2 * EngineHarness.SECOND - 5 * EngineHarness.MILLI);
		TestPeer restarted = this.harness.peer(target.name);
		restarted.incarnation = 2;
		restarted.predecessors = List.of(target.startId);
		restarted.introduce(node);
		this.harness.run(20 * EngineHarness.SECOND);
		assertThat(node.engine.view().find(target.id).orElseThrow().member().address()).isEqualTo(restarted.address);
		assertThat(node.events).noneMatch((event) -> event instanceof MemberEvent.Suspected);
	}

	@ParameterizedTest
	@CsvSource({ "1000,500,1", "1000,500,100", "1000,500,200", "200,100,40", "100,50,20", "20,10,4", "1000,10,1" })
	void theNackOfAHelperIsInTimeWithAnySettings(int intervalMillis, int timeoutMillis, int latencyMillis) {
		this.harness.latency = latencyMillis * EngineHarness.MILLI;
		List<Node> nodes = this.harness.cluster(5,
				(config) -> config.set(Settings.PROBE_INTERVAL, Duration.ofMillis(intervalMillis))
					.set(AdvancedSettings.PROBE_TIMEOUT, Duration.ofMillis(timeoutMillis)));
		this.harness.run(20L * intervalMillis * EngineHarness.MILLI);
		Node crashed = nodes.get(4);
		this.harness.crash(crashed);
		String accusation = "accusation " + crashed.id().value();
		assertThat(
				this.harness.runUntil(() -> this.harness.sent.stream().anyMatch((packet) -> packet.tells(accusation)),
						40L * intervalMillis * EngineHarness.MILLI))
			.isTrue();
		EngineHarness.Packet first = this.harness.sent.stream()
			.filter((packet) -> packet.tells(accusation))
			.findFirst()
			.orElseThrow();
		assertThat(first.lines()).filteredOn((line) -> line.startsWith(accusation))
			.as("the helpers whose NACK was in time confirm the accusation")
			.hasSizeGreaterThan(1);
	}

	@Test
	void theAgeOfARumorIncludesItsTimeOnTheNetwork() {
		this.harness.latency = 20 * EngineHarness.MILLI;
		List<Node> nodes = this.harness.cluster(2, (config) -> config);
		this.harness.run(30 * EngineHarness.SECOND);
		nodes.get(0).rumorAges.clear();
		nodes.get(1).engine.updateMetadata(this.harness.now, new TreeMap<>());
		this.harness.run(EngineHarness.SECOND);
		assertThat(nodes.get(0).rumorAges).isNotEmpty()
			.allSatisfy((age) -> assertThat(age).isBetween(20 * EngineHarness.MILLI, 26 * EngineHarness.MILLI));
	}

	private List<TestPeer> peers(Node node, int count) {
		node.join();
		List<TestPeer> peers = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			TestPeer peer = this.harness.peer("peer" + i);
			peer.introduce(node);
			peers.add(peer);
		}
		return peers;
	}

	/** Without helpers, no time is added to wait for confirmations. */
	private static GossipConfig.Builder withoutHelpers(GossipConfig.Builder config) {
		return config.set(AdvancedSettings.INDIRECT_PROBES, 0);
	}

	/**
	 * Makes a peer silent, and returns how many seconds after the first ping of a probe
	 * the node accuses it.
	 */
	private double silenceSeconds(Node node, TestPeer target) {
		target.answersPings = false;
		target.inbox.clear();
		// A peer that the node does not observe has to wait for a random probe.
		assertThat(
				this.harness.runUntil(() -> node.stateOf(target.id) == MemberState.SUSPECT, 900 * EngineHarness.SECOND))
			.isTrue();
		// The pings of one probe have consecutive sequence numbers.
		Map<Integer, Long> pings = new LinkedHashMap<>();
		for (EngineHarness.Packet packet : target.inbox) {
			packet.lines()
				.stream()
				.filter((line) -> line.startsWith("ping "))
				.forEach((line) -> pings.putIfAbsent(Integer.valueOf(line.substring(5)), packet.sentNanos()));
		}
		int first = pings.keySet().stream().reduce((earlier, later) -> later).orElseThrow();
		while (pings.containsKey(first - 1)) {
			first--;
		}
		return (this.harness.now - pings.get(first)) / (double) EngineHarness.SECOND;
	}

	/**
	 * Loses the next ping that travels as a datagram, and returns how many milliseconds
	 * the node waits before it pings the same peer over a connection.
	 */
	private long waitedMillis(Node node, List<TestPeer> peers) {
		List<EngineHarness.Packet> lost = new ArrayList<>();
		this.harness.delivers = (packet) -> {
			if (!packet.isFrame() && packet.tells("ping ")) {
				lost.add(packet);
				return false;
			}
			return true;
		};
		assertThat(this.harness.runUntil(() -> !lost.isEmpty(), 30 * EngineHarness.SECOND)).isTrue();
		this.harness.delivers = (packet) -> true;
		EngineHarness.Packet ping = lost.get(0);
		TestPeer target = peers.stream().filter((peer) -> peer.address.equals(ping.to())).findFirst().orElseThrow();
		target.answersPings = false;
		this.harness.run(600 * EngineHarness.MILLI);
		target.answersPings = true;
		EngineHarness.Packet next = pings(node, target, this.harness.sent.indexOf(ping) + 1).findFirst().orElseThrow();
		assertThat(next.isFrame()).isTrue();
		return (next.sentNanos() - ping.sentNanos()) / EngineHarness.MILLI;
	}

	private Stream<EngineHarness.Packet> pings(Node node, TestPeer target, int before) {
		return this.harness.sent.stream()
			.skip(before)
			.filter((packet) -> packet.from().equals(node.address) && packet.to().equals(target.address)
					&& packet.tells("ping "));
	}

}
