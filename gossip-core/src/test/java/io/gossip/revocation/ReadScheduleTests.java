package io.gossip.revocation;

import java.time.Duration;
import java.util.SplittableRandom;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests when a node reads the store, at times that an {@code int} cannot hold. */
class ReadScheduleTests {

	private static final long SECOND = 1_000_000_000;

	/** A time shortly before the clock overflows. */
	private final long startNanos = Long.MAX_VALUE - 5 * SECOND;

	private final ReadSchedule schedule = new ReadSchedule(Duration.ofSeconds(10), new SplittableRandom(1),
			this.startNanos);

	@Test
	void readsFollowEachOtherAtTheInterval() {
		assertThat(this.schedule.begin(this.startNanos)).isTrue();
		assertThat(this.schedule.begin(this.startNanos + 10 * SECOND - 1)).isFalse();
		assertThat(this.schedule.begin(this.startNanos + 10 * SECOND)).isTrue();
	}

	@Test
	void aHintBringsTheNextReadForward() {
		this.schedule.begin(this.startNanos);
		assertThat(this.schedule.bringForward(this.startNanos + SECOND, 5)).isEqualTo(5);
		assertThat(this.schedule.bringForward(this.startNanos + SECOND, 7)).as("a read is planned already")
			.isEqualTo(-1);
		assertThat(this.schedule.begin(this.startNanos + SECOND + 5)).isTrue();
	}

	@Test
	void anyNumberOfHintsCausesAtMostTenReadsPerSecond() {
		int reads = 0;
		for (int i = 0; i < 100_000; i++) {
			long nowNanos = this.startNanos + i * (10 * SECOND / 100_000);
			this.schedule.bringForward(nowNanos, 0);
			reads += this.schedule.begin(nowNanos) ? 1 : 0;
		}
		assertThat(reads).isEqualTo(100);
	}

}
