package io.gossip.internal.feature.topics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.gossip.Member;
import io.gossip.internal.support.Scheduler;
import io.gossip.testing.VirtualTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The states and the minimum rate that the comment of the class describes. */
class FlowControllerTests {

	private static final int KB = 1024;

	private static final int MESSAGE_BYTES = 4 * KB;

	private final VirtualTime time = new VirtualTime();

	private final Scheduler scheduler = this.time.newScheduler();

	private final Subscriber subscriber = new Subscriber();

	private final PublishBuffer buffer = new PublishBuffer(this.scheduler, () -> {
	}, (_, _) -> {
	});

	private final FlowController controller = new FlowController("prices", this.scheduler, this.buffer,
			this.subscriber);

	private final List<String> published = new ArrayList<>();

	private CompletableFuture<Void> submit(String name, boolean isBurst) {
		CompletableFuture<Void> result = new CompletableFuture<>();
		this.controller.submit(() -> {
			this.published.add(name);
			this.controller.onPublished(List.of(new byte[MESSAGE_BYTES - History.ENTRY_BYTES]), this.published.size(),
					0);
		}, result, isBurst);
		return result;
	}

	private void publish(int kilobytes) {
		IntStream.range(0, kilobytes * KB / MESSAGE_BYTES).forEach((_) -> submit("request", false));
	}

	private boolean hasCredit(int kilobytes) {
		return this.buffer.offer(new byte[kilobytes * KB - History.ENTRY_BYTES], false);
	}

	@ParameterizedTest
	@CsvSource(useHeadersInDisplayName = true, textBlock = """
			lag in KB, burst, waits, credit in KB
			0,         false, false, 64
			0,         true,  false, 508
			256,       true,  false, 252
			480,       false, false, 28
			512,       false, false, 0
			512,       true,  true,  0
			4096,      false, false, 0
			4096,      true,  true,  0
			40960,     true,  false, 0
			""")
	void onlyABurstWaitsAndOnlyForAFullWindow(int lag, boolean isBurst, boolean waits, int credit) {
		publish(lag);
		assertThat(submit("call", isBurst).isDone()).isEqualTo(!waits);
		assertThat(hasCredit(credit + 1)).isFalse();
		assertThat(hasCredit(Math.max(credit, 1))).isEqualTo(credit > 0);
	}

	@ParameterizedTest
	@CsvSource(useHeadersInDisplayName = true, textBlock = """
			threads, KB taken per second, left behind
			1,       0,                   true
			1,       12,                  true
			1,       20,                  false
			8,       20,                  true
			8,       40,                  false
			100,     40,                  true
			100,     80,                  false
			""")
	void theMinimumRateRisesWithTheLineUpToALimit(int threads, int rate, boolean isLeftBehind) {
		publish(512);
		List<CompletableFuture<Void>> calls = new ArrayList<>();
		for (int poll = 0; poll < 2000; poll++) {
			calls.removeIf(CompletableFuture::isDone);
			while (calls.size() < threads) {
				calls.add(submit("burst", true));
			}
			this.subscriber.takenBytes += rate * KB / 100;
			this.time.run(Duration.ofMillis(10));
		}
		long lagBytes = (long) this.published.size() * MESSAGE_BYTES - this.subscriber.takenBytes;
		assertThat(lagBytes > 600 * KB).isEqualTo(isLeftBehind);
	}

	@Test
	void theLineIsServedInOrderAndARequestPassesIt() {
		publish(512);
		submit("first", true);
		submit("second", true);
		submit("passing", false);
		this.subscriber.takenBytes = 64 * KB;
		this.controller.review();
		assertThat(this.published).endsWith("passing", "first", "second");
	}

	@Test
	void aSubscriberThatWasLeftBehindIsWaitedForAgainOnceItHasCaughtUp() {
		publish(512);
		CompletableFuture<Void> call = submit("burst", true);
		this.time.run(Duration.ofMillis(900));
		assertThat(call).isNotDone();
		this.time.run(Duration.ofMillis(100));
		assertThat(call).isDone();
		assertThat(submit("burst", true)).isDone();
		assertThat(hasCredit(1)).isFalse();

		this.subscriber.takenBytes = (long) this.published.size() * MESSAGE_BYTES;
		publish(512);
		assertThat(submit("burst", true)).isNotDone();
	}

	private static final class Subscriber implements FlowController.Subscribers {

		private final Member member = Member.of("orders-1", "10.0.0.7:7946");

		private long takenBytes;

		@Override
		public List<Member> lacking(FlowController.Step step, long laterBytes) {
			return (this.takenBytes < step.bytes()) ? List.of(this.member) : List.of();
		}

		@Override
		public void ask(Member subscriber) {
		}

		@Override
		public int windowBytes() {
			return FlowController.MAX_WINDOW_BYTES;
		}

	}

}
