package io.gossip.internal.protocol.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.protocol.Finding;
import io.gossip.internal.protocol.wire.VersionRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.gossip.testing.TestKeys.KEY;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Encrypted datagrams name the start of their receiver. These engines have a key, but the
 * harness does not encrypt.
 */
class StaleInstanceResponderTests {

	private static final UnaryOperator<GossipConfig.Builder> ENCRYPTED = (config) -> config.set(Settings.KEY, KEY);

	private final EngineHarness harness = new EngineHarness(1);

	private List<EngineHarness.Packet> datagramsTo(Node node) {
		return List.copyOf(this.harness.sent.stream()
			.filter((packet) -> packet.to().equals(node.address) && !packet.isFrame())
			.toList());
	}

	private static int bytesOfUpdates(Node node) {
		return node.sent()
			.stream()
			.mapToInt((each) -> (each.trafficClass() == TrafficClass.RUMOR) ? each.bytes().length : 0)
			.sum();
	}

	private Node restart(Node node, int startId) {
		this.harness.crash(node);
		return this.harness.node(node.engine.self().name(), node.address, startId, ENCRYPTED);
	}

	@Test
	void aRestartedNodeBelievesNoRepeatedDatagramAndAnswersOnlyPings() {
		List<Node> cluster = new ArrayList<>(this.harness.cluster(5, ENCRYPTED));
		cluster.get(1).engine.updateMetadata(this.harness.now, new java.util.TreeMap<>(Map.of("k", "v")));
		this.harness.run(10 * EngineHarness.SECOND);
		List<EngineHarness.Packet> captured = datagramsTo(cluster.get(4));
		Node restarted = restart(cluster.get(4), 4711);
		restarted.join(cluster.get(0));
		cluster.set(4, restarted);
		assertThat(this.harness.runUntil(() -> EngineHarness.agree(cluster, 5), 10 * EngineHarness.SECOND)).isTrue();
		ClusterView view = restarted.engine.view();
		int pings = 0;
		assertThat(captured).hasSizeGreaterThan(20);
		for (EngineHarness.Packet packet : captured) {
			int drops = restarted.drops(DropReason.EARLIER_START);
			int sent = restarted.sent().size();
			restarted.receive(packet);
			assertThat(restarted.drops(DropReason.EARLIER_START)).isEqualTo(drops + 1);
			assertThat(restarted.engine.view()).isSameAs(view);
			List<EngineHarness.Packet> answers = restarted.sent().subList(sent, restarted.sent().size());
			assertThat(answers).hasSize(packet.tells("ping") ? 1 : 0).allSatisfy((answer) -> {
				assertThat(answer.lines()).singleElement().asString().startsWith("ack ");
				assertThat(answer.bytes().length).isLessThanOrEqualTo(packet.bytes().length);
			});
			pings += answers.size();
		}
		assertThat(pings).isPositive();
	}

	@ParameterizedTest
	@CsvSource({ "true, 0.35, 0.65", "false, 0.85, 1.15" })
	void acksForAnEarlierStartDisplaceUpToHalfOfTheUpdatesUnlikeThoseToAStranger(boolean isStale, double min,
			double max) {
		Node node = this.harness
			.cluster(1, (config) -> ENCRYPTED.apply(config).set(AdvancedSettings.MAX_RUMOR_TRAFFIC, 8192))
			.get(0);
		for (int i = 0; i < 500; i++) {
			TestPeer member = this.harness.peer("member" + i);
			member.metadata.put("k", "v".repeat(400));
			member.tell(node, (packet) -> member.record(packet, 60_000));
		}
		this.harness.run(3 * EngineHarness.SECOND);
		TestPeer stranger = this.harness.peer("stranger");
		byte[] ping = stranger.packet(node.id().value(), (packet) -> {
			packet.receiver(node.engine.self().startId() + (isStale ? 1 : 0));
			packet.ping(1);
		});
		long before = bytesOfUpdates(node);
		this.harness.run(10 * EngineHarness.SECOND);
		long usual = bytesOfUpdates(node) - before;
		for (int i = 0; i < 2000; i++) {
			stranger.deliver(node, ping, false);
			this.harness.run(5 * EngineHarness.MILLI);
		}
		assertThat((bytesOfUpdates(node) - before - usual) / (double) usual).isBetween(min, max);
		assertThat(stranger.hear("ack")).hasSize(2000);
	}

	@Test
	void repeatedDatagramsOfACrashedMemberDoNotHideItsCrash() {
		List<Node> cluster = this.harness.cluster(5, ENCRYPTED);
		this.harness.run(10 * EngineHarness.SECOND);
		Node crashed = cluster.get(1);
		Node restarted = restart(cluster.get(4), 4711);
		List<EngineHarness.Packet> captured = datagramsTo(restarted).stream()
			.filter((packet) -> packet.from().equals(crashed.address))
			.toList();
		assertThat(captured).isNotEmpty();
		restarted.join(cluster.get(0));
		this.harness.run(5 * EngineHarness.SECOND);
		this.harness.crash(crashed);
		boolean isFound = false;
		for (int i = 0; i < 200 && !isFound; i++) {
			restarted.receive(captured.get(i % captured.size()));
			this.harness.run(100 * EngineHarness.MILLI);
			isFound = restarted.stateOf(crashed.id()) == MemberState.FAILED;
		}
		assertThat(isFound).as("the crash is found within 20 s").isTrue();
	}

	@Test
	void twoNodesThatKnowOnlyEarlierStartsOfEachOtherFindTheirPresentOnes() {
		List<Node> old = this.harness.cluster(2, ENCRYPTED);
		List<Member> members = old.stream().map((node) -> node.engine.self()).toList();
		Node first = restart(old.get(0), 4711);
		Node second = restart(old.get(1), 4712);
		first.engine.startConverged(this.harness.now, List.of(), members.subList(1, 2));
		second.engine.startConverged(this.harness.now, List.of(), members.subList(0, 1));
		assertThat(this.harness.runUntil(
				() -> first.memberOf(second.id()).startId() == 4712 && second.memberOf(first.id()).startId() == 4711,
				10 * EngineHarness.SECOND))
			.isTrue();
		assertThat(EngineHarness.agree(List.of(first, second), 2)).isTrue();
	}

	@Test
	void aVersionNoticeCannotBeReplayedAfterARestart() {
		Node node = this.harness.cluster(1, ENCRYPTED).get(0);
		TestPeer peer = this.harness.peer("newer");
		byte[] notice = peer.packet(0, (packet) -> {
			packet.versionNotice(node.id().value(), peer.id.value(), peer.startId, new VersionRange(7, 8));
			packet.receiver(node.engine.self().startId());
		});
		peer.deliver(node, notice, false);
		assertThat(node.findings).hasAtLeastOneElementOfType(Finding.IncompatiblePeer.class);
		Node restarted = restart(node, 4711);
		restarted.join(List.of());
		peer.deliver(restarted, notice, false);
		assertThat(restarted.findings).isEmpty();
	}

	@Test
	void aDatagramHasRoomForTheEncryptionOverheadWithinItsLimit() {
		List<Node> cluster = this.harness.cluster(30, ENCRYPTED);
		this.harness.run(10 * EngineHarness.SECOND);
		assertThat(cluster.get(0).drops(DropReason.MALFORMED)).isZero();
		assertThat(this.harness.sent).filteredOn((packet) -> !packet.isFrame())
			.allMatch((packet) -> packet.bytes().length <= 1400 - 35)
			.anyMatch((packet) -> packet.trafficClass() != TrafficClass.PROBE);
	}

}
