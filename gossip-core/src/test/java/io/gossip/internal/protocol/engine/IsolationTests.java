package io.gossip.internal.protocol.engine;

import java.util.ArrayList;
import java.util.List;

import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.NodeEvent;
import io.gossip.config.AdvancedSettings;
import io.gossip.testing.Events;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A node that is cut off from all others blames itself, not them. */
class IsolationTests {

	private final EngineHarness harness = new EngineHarness(17);

	@Test
	void aNodeThatHearsNobodyMarksAllOthersFailedButAccusesNobody() {
		Node node = this.harness.node("node");
		List<TestPeer> peers = peers(node, 8);
		cutOff(node);
		assertThat(peers).allMatch((peer) -> node.stateOf(peer.id) == MemberState.FAILED);
		assertThat(node.events).filteredOn((event) -> event instanceof NodeEvent.Isolated).hasSize(1);
		this.harness.run(60 * EngineHarness.SECOND);
		assertThat(node.events).noneMatch((event) -> event instanceof MemberEvent.Suspected)
			.filteredOn((event) -> event instanceof NodeEvent.Isolated)
			.hasSize(1);
		assertThat(node.sent()).noneMatch((packet) -> packet.tells("liveness "));
	}

	@Test
	void whenItHearsOneAgainItAsksTheOthersAndMarksThemAlive() {
		Node node = this.harness.node("node");
		List<TestPeer> peers = peers(node, 8);
		cutOff(node);
		this.harness.run(60 * EngineHarness.SECOND);
		this.harness.delivers = (packet) -> true;
		peers.get(3).tell(node, (packet) -> packet.ping(7));
		assertThat(node.stateOf(peers.get(3).id)).isEqualTo(MemberState.ALIVE);
		assertThat(node.engine.isolated()).as("while most members are still missing").isTrue();
		this.harness.run(100 * EngineHarness.MILLI);
		assertThat(peers).allMatch((peer) -> node.stateOf(peer.id) == MemberState.ALIVE);
		this.harness.run(200 * EngineHarness.MILLI);
		assertThat(node.engine.isolated()).isFalse();
		assertThat(node.events).filteredOn((event) -> event instanceof NodeEvent.Reconnected).hasSize(1);
	}

	@Test
	void aMemberThatAPeerReportsAliveIsPingedAndMarkedAlive() {
		Node node = this.harness.node("node");
		TestPeer subject = peers(node, 8).get(3);
		cutOff(node);
		this.harness.delivers = (packet) -> true;
		TestPeer reporter = this.harness.peer("reporter");
		reporter.introduce(node);
		reporter.claim(node, subject, MemberState.ALIVE, 1, 0);
		this.harness.run(3 * this.harness.latency);
		assertThat(node.stateOf(subject.id)).isEqualTo(MemberState.ALIVE);
	}

	@Test
	void aPeerThatReportsManyMembersAliveCausesNoMorePingsThanTheSettingAllows() {
		Node node = this.harness.node("node", (config) -> config.set(AdvancedSettings.MAX_CORRECTIONS_PER_SECOND, 4));
		List<TestPeer> peers = peers(node, 8);
		cutOff(node);
		TestPeer reporter = this.harness.peer("reporter");
		reporter.introduce(node);
		int before = node.sent().size();
		reporter.tell(node, (packet) -> peers.forEach((peer) -> peer.record(packet)));
		assertThat(node.sent().stream().skip(before)).hasSize(4).allMatch((packet) -> packet.tells("ping "));
	}

	@Test
	void inAClusterOfThreeTheOthersAreSuspectedAndFailBeforeTheNodeIsIsolated() {
		Node node = this.harness.node("node");
		List<TestPeer> peers = peers(node, 2);
		this.harness.delivers = (packet) -> false;
		assertThat(this.harness.runUntil(
				() -> peers.stream().allMatch((peer) -> node.stateOf(peer.id) == MemberState.FAILED),
				60 * EngineHarness.SECOND))
			.isTrue();
		assertThat(node.events).endsWith(new NodeEvent.Isolated())
			.filteredOn((event) -> event instanceof MemberEvent.Suspected)
			.hasSize(2);
	}

	@Test
	void theOthersLoseOnlyTheNodeThatIsCutOffAndGetItBack() {
		List<Node> nodes = this.harness.cluster(6, (config) -> config);
		Node lost = nodes.get(5);
		List<Node> others = nodes.subList(0, 5);
		this.harness.delivers = (packet) -> !packet.from().equals(lost.address) && !packet.to().equals(lost.address);
		assertThat(this.harness.runUntil(() -> lost.engine.isolated() && EngineHarness.agree(others, 5),
				60 * EngineHarness.SECOND))
			.isTrue();
		this.harness.delivers = (packet) -> true;
		assertThat(this.harness.runUntil(() -> EngineHarness.agree(nodes, 6), 60 * EngineHarness.SECOND)).isTrue();
		assertThat(others)
			.allSatisfy((node) -> assertThat(node.events).filteredOn((event) -> event instanceof MemberEvent.Failed)
				.allMatch((event) -> Events.isAbout(event, lost.id())));
	}

	private List<TestPeer> peers(Node node, int count) {
		node.join();
		List<TestPeer> peers = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			TestPeer peer = this.harness.peer("peer" + i);
			peer.introduce(node);
			peers.add(peer);
		}
		this.harness.run(10 * EngineHarness.SECOND);
		return peers;
	}

	/** Loses all packets until the node notices that it is cut off. */
	private void cutOff(Node node) {
		this.harness.delivers = (packet) -> false;
		long start = this.harness.now;
		assertThat(this.harness.runUntil(() -> node.engine.isolated(), 10 * EngineHarness.SECOND)).isTrue();
		assertThat(this.harness.now - start).isGreaterThan(4 * EngineHarness.SECOND);
	}

}
