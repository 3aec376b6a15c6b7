package io.gossip.internal.protocol.engine;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;

import io.gossip.internal.protocol.wire.MessageType;
import io.gossip.internal.protocol.wire.PacketEncoder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** When a node asks a peer for all of its values. */
class ValueSyncTests {

	static final int HASH = 0;

	static final int QUESTION = 1;

	static final int RECHECK = 3;

	private final EngineHarness harness = new EngineHarness(1);

	private final Node node = this.harness.node("node", RepairTests::noProbes);

	private final TestPeer peer = this.harness.peer("peer");

	static Consumer<PacketEncoder> sync(int kind, int hash) {
		return (packet) -> {
			packet.beginOther(MessageType.VALUE_SYNC).writeByte(kind).writeInt(hash);
			packet.endOther();
		};
	}

	@BeforeEach
	void join() {
		this.node.join();
		this.peer.introduce(this.node);
		this.node.engine.putValue(this.harness.now, Instant.EPOCH, "flag", "on");
		this.harness.run(10 * EngineHarness.SECOND);
	}

	@Test
	void aDifferenceThatHasEndedBeforeItsRecheckCausesNoQuestion() {
		assertThat(secondsOfQuestions(5, (second) -> this.node.engine.values().hash())).isEmpty();
	}

	@Test
	void aDifferenceThatNoExchangeRepairsIsAskedAboutLessAndLessOften() {
		assertThat(secondsOfQuestions(200, (second) -> 1)).containsExactly(0, 4, 12, 28, 60, 120, 180);
	}

	@Test
	void aNewDifferenceDoesNotWaitForTheBackoffOfAnOldOne() {
		assertThat(secondsOfQuestions(72, (second) -> (second < 70) ? 1 : 2)).endsWith(60, 70);
	}

	@Test
	void everChangingDifferencesCauseOneQuestionInTwoSeconds() {
		assertThat(secondsOfQuestions(7, (second) -> second)).containsExactly(0, 2, 4, 6);
	}

	/**
	 * Lets the peer send one recheck per second, and returns which ones got a question.
	 */
	private List<Integer> secondsOfQuestions(int seconds, IntUnaryOperator hashAt) {
		List<Integer> asked = new ArrayList<>();
		for (int second = 0; second < seconds; second++) {
			this.harness.sent.clear();
			this.peer.tell(this.node, sync(RECHECK, hashAt.applyAsInt(second)));
			if (this.node.sent().stream().anyMatch(EngineHarness.Packet::isFrame)) {
				asked.add(second);
			}
			this.harness.run(EngineHarness.SECOND);
		}
		return asked;
	}

}
