package io.gossip.internal.feature.topics;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import io.gossip.internal.support.Scheduler;
import io.gossip.testing.VirtualTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class HistoriesTests {

	private final VirtualTime time = new VirtualTime();

	private final Scheduler scheduler = this.time.newScheduler();

	private final Histories histories = new Histories(this.scheduler);

	@Test
	void aTopicThatFallsSilentKeepsItsMessagesForFiveMinutesAndThenFreesThem() {
		History history = this.histories.create();
		this.histories.add(history, this.scheduler.nanoTime(), new byte[1000]);
		this.time.run(Duration.ofMinutes(5));
		assertThat(history.bytes()).isPositive();
		this.time.run(Duration.ofSeconds(61));
		assertThat(history.bytes()).isZero();
	}

	@Test
	void thirtyBusyTopicsShareTheLimitAndAQuietOneKeepsItsMessages() {
		History quiet = this.histories.create();
		this.histories.add(quiet, 0, new byte[1000]);
		List<History> busy = Stream.generate(this.histories::create).limit(30).toList();
		byte[] payload = new byte[32 * 1024];
		for (History history : busy) {
			for (int i = 0; i < 128; i++) {
				this.histories.add(history, 0, payload);
			}
		}
		assertThat(quiet.bytes()).isEqualTo(1000 + History.ENTRY_BYTES);
		assertThat(busy).allMatch((history) -> history.bytes() > 1_000_000);
		assertThat(busy.stream().mapToLong(History::bytes).sum()).isLessThanOrEqualTo(32 << 20);
	}

}
