package io.gossip.internal.protocol.engine;

import java.util.ArrayList;
import java.util.List;

import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.UnreachableReason;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests what a node does if the application got no answer from a member. */
class RequestedProbeTests {

	private final EngineHarness harness = new EngineHarness(95);

	private final TestPeer subject = this.harness.peer("subject");

	private final Node node = this.harness.node("node", SuspicionTests::withRareProbes);

	@Test
	void aCrashedMemberIsSuspectedWithinAPingTimeoutThoughNoProbeWasDue() {
		start();
		this.subject.answersPings = false;
		requestProbe(this.subject.id);
		assertThat(pings()).as("by datagram and by connection").isEqualTo(2);
		this.node.engine.onUnreachable(this.harness.now, this.subject.address, UnreachableReason.CLOSED);
		this.node.engine.onUnreachable(this.harness.now, this.subject.address, UnreachableReason.REFUSED);
		assertThat(this.harness.runUntil(() -> this.node.stateOf(this.subject.id) == MemberState.SUSPECT,
				EngineHarness.SECOND))
			.isTrue();
	}

	@Test
	void aMemberThatAnswersStaysAliveAndIsProbedTwiceASecondHoweverOftenThatIsRequested() {
		start();
		for (int i = 0; i < 1000; i++) {
			requestProbe(this.subject.id);
			this.harness.run(2 * EngineHarness.MILLI);
		}
		assertThat(pings()).as("in two seconds").isEqualTo(2 * 4);
		assertThat(this.node.drops(DropReason.RATE_LIMIT)).isEqualTo(1000 - 4);
		assertThat(this.node.stateOf(this.subject.id)).isEqualTo(MemberState.ALIVE);
	}

	@Test
	void theNumberOfRequestedProbesPerSecondIsLimited() {
		this.node.join();
		List<TestPeer> peers = new ArrayList<>();
		for (int i = 0; i < 2 * RequestedProbes.MAX_PER_SECOND; i++) {
			TestPeer peer = this.harness.peer("p" + i);
			peer.introduce(this.node);
			peers.add(peer);
		}
		this.harness.run(5 * EngineHarness.MILLI);
		peers.forEach((peer) -> {
			requestProbe(peer.id);
			this.harness.run(5 * EngineHarness.MILLI);
		});
		assertThat(this.node.drops(DropReason.RATE_LIMIT)).isBetween(1, RequestedProbes.MAX_PER_SECOND);
		assertThat(peers.stream().filter((peer) -> peer.inbox.stream().anyMatch((packet) -> packet.tells("ping "))))
			.hasSizeGreaterThanOrEqualTo(RequestedProbes.MAX_PER_SECOND / 2);
	}

	@Test
	void doubtsAboutUnknownMembersAndAboutTheNodeItselfAreIgnored() {
		start();
		requestProbe(this.node.id());
		requestProbe(NodeId.ofName(EngineHarness.CLUSTER, "nobody"));
		assertThat(this.node.sent()).noneMatch((packet) -> packet.tells("ping "));
	}

	@Test
	void aNodeThatLeavesDoubtsNobody() {
		start();
		this.node.engine.leave(this.harness.now);
		long before = pings();
		requestProbe(this.subject.id);
		assertThat(pings()).isEqualTo(before);
	}

	private void start() {
		this.node.join();
		this.subject.introduce(this.node);
		this.harness.run(5 * EngineHarness.MILLI);
	}

	private void requestProbe(NodeId member) {
		this.node.engine.probe(this.harness.now, member);
	}

	private long pings() {
		return this.node.sent()
			.stream()
			.filter((packet) -> packet.to().equals(this.subject.address) && packet.tells("ping "))
			.count();
	}

}
