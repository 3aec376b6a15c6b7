package io.gossip.internal.feature.jobs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.spi.AbstractInterruptibleChannel;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.gossip.node.GossipNode;
import io.gossip.testing.Eventually;
import io.gossip.testing.TestNodes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** An interrupt blocks while it closes the channel on which its thread waits. */
class SlowInterruptIT {

	@AutoClose
	private final TestNodes nodes = new TestNodes();

	private final CompletableFuture<Void> closing = new CompletableFuture<>();

	private final CompletableFuture<Void> diskAnswers = new CompletableFuture<>();

	@Test
	void theNodeWorksOnWhileATimeoutWaitsForTheDiskAndTheNextRunIsNotInterrupted() throws Exception {
		GossipNode node = this.nodes.started(TestNodes.patient("shop", "n"));
		assertThat(node.awaitJoined(Eventually.LIMIT)).isTrue();
		CompletableFuture<Boolean> isNextInterrupted = new CompletableFuture<>();
		node.cluster()
			.jobs()
			.withTimeout(Duration.ofMillis(100))
			.scheduleWithFixedDelay("job", Duration.ofMillis(100), (time) -> {
				if (this.closing.isDone()) {
					isNextInterrupted.complete(Thread.currentThread().isInterrupted());
				}
				else {
					new SlowChannel().write();
				}
			});
		try {
			Eventually.result(this.closing);
			node.cluster().values().put("needs", "the node thread");
			assertThat(isNextInterrupted).isNotDone();
		}
		finally {
			this.diskAnswers.complete(null);
		}
		assertThat(Eventually.result(isNextInterrupted)).isFalse();
	}

	private final class SlowChannel extends AbstractInterruptibleChannel {

		/** Returns while the interrupt is still under way. */
		void write() {
			begin();
			SlowInterruptIT.this.closing.join();
			try {
				end(true);
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

		@Override
		protected void implCloseChannel() {
			SlowInterruptIT.this.closing.complete(null);
			SlowInterruptIT.this.diskAnswers.join();
		}

	}

}
