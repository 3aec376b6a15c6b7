package io.gossip.internal.feature.topics;

import java.util.concurrent.CompletableFuture;

import io.gossip.testing.VirtualTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

class PublishBufferTests {

	private final VirtualTime time = new VirtualTime();

	private final IllegalStateException failure = new IllegalStateException("refused");

	private final CompletableFuture<Void> result = new CompletableFuture<>();

	private void fail() {
		throw this.failure;
	}

	@Test
	void aNodeThatIsNoMemberOnlyFailsTheStage() {
		new PublishBuffer(this.time.newScheduler(), this::fail, (_, _) -> this.result.complete(null)).add(new byte[1],
				this.result, null);
		this.time.runDue();
		assertThat(this.result.exceptionNow()).isSameAs(this.failure);
	}

	@Test
	void aBugOfThePublisherIsNotSwallowed() {
		new PublishBuffer(this.time.newScheduler(), () -> {
		}, (_, _) -> fail()).add(new byte[1], this.result, null);
		assertThatIllegalStateException().isThrownBy(this.time::runDue).isSameAs(this.failure);
		assertThat(this.result.exceptionNow()).isSameAs(this.failure);
	}

}
