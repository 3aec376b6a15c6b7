package io.gossip.internal.protocol.engine;

import java.util.Arrays;
import java.util.List;

import io.gossip.config.AdvancedSettings;
import io.gossip.internal.observer.DropReason;
import io.gossip.internal.protocol.wire.MessageBody;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** How a sentinel tells its view hash, and when other nodes ask for it. */
class SentinelTests {

	private final EngineHarness harness = new EngineHarness(31);

	@Test
	void aSentinelWhoseBroadcastQueueIsFullTellsItsViewHashWhenItIsAskedAgain() {
		Node sentinel = this.harness.node("sentinel",
				(config) -> config.set(AdvancedSettings.MAX_QUEUED_BROADCASTS, 4));
		TestPeer watcher = this.harness.peer("watcher");
		sentinel.join();
		watcher.introduce(sentinel);
		byte[] body = MessageBody.encode("topic", new byte[1]);
		assertThat(sentinel.engine.broadcast(this.harness.now, body)).isNull();
		assertThat(sentinel.engine.broadcast(this.harness.now, body)).isEqualTo(DropReason.MESSAGES_LIMIT);
		for (int question = 1; question <= 2; question++) {
			watcher.tell(sentinel, (packet) -> {
				packet.markWatch();
				packet.ping(1);
			});
			this.harness.run(5 * EngineHarness.SECOND);
			String viewHash = Arrays.toString(MessageBody.ofViewHash(sentinel.engine.viewHash()));
			assertThat(watcher.hear("broadcast").stream().anyMatch((line) -> line.endsWith(viewHash)))
				.isEqualTo(question == 2);
		}
	}

	@Test
	void aRestartedSentinelWithTheSameViewHashIsAskedOnlyUntilItAnswers() {
		TestPeer sentinel = this.harness.peer("sentinel");
		this.harness.sentinels = List.of(sentinel.id);
		Node node = this.harness.node("node", RepairTests::noProbes);
		node.join();
		for (int start = 1; start <= 2; start++) {
			sentinel.restart();
			sentinel.introduce(node);
			this.harness.run(5 * EngineHarness.SECOND);
			assertThat(sentinel.hear("ping")).as("before the answer, start %d", start).isNotEmpty();
			sentinel.tell(node, (packet) -> {
				packet.viewHash(4711);
				packet.ack(1);
			});
			this.harness.run(5 * EngineHarness.SECOND);
			assertThat(sentinel.hear("ping")).as("after the answer, start %d", start).isEmpty();
		}
	}

}
