package io.gossip.internal.runtime;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import io.gossip.GossipMessage;
import io.gossip.internal.events.MessageDispatcher;
import io.gossip.internal.support.DaemonThreads;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static io.gossip.internal.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

class MessageDispatcherIT {

	private final SlowListener slow = new SlowListener();

	private final Queue<Integer> sizes = new ConcurrentLinkedQueue<>();

	private final MessageDispatcher dispatcher = new MessageDispatcher(1000, new DaemonThreads("message-test"));

	@AfterEach
	void close() {
		this.slow.release();
		this.dispatcher.close();
	}

	private static GossipMessage message(int bytes) {
		return new GossipMessage(Events.member(1), "topic", new byte[bytes], GossipMessage.Kind.DIRECT);
	}

	@Test
	void theBytesThatWaitForASlowListenerAreLimited() throws Exception {
		this.dispatcher.open();
		this.dispatcher.subscribe((message) -> {
			this.sizes.add(message.size());
			this.slow.block();
		});
		assertThat(this.dispatcher.dispatch(List.of(message(1)))).isZero();
		this.slow.awaitBlocked();
		for (int i = 0; i < 16; i++) {
			assertThat(this.dispatcher.dispatch(List.of(message(1 << 20)))).isZero();
		}
		assertThat(this.dispatcher.dispatch(List.of(message(1)))).isOne();
		assertThat(this.dispatcher.dispatch(List.of(message(0)))).isZero();
		this.slow.release();
		eventually("all other messages are delivered", () -> this.sizes.size() == 18);
		assertThat(this.dispatcher.dispatch(List.of(message(1 << 20)))).as("there is room again").isZero();
	}

}
