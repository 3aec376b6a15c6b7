package io.gossip.internal.monitor;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link SuspicionRate}. */
class SuspicionRateTests {

	@Test
	void onlyTheSuspicionsOfTheLastMinuteCount() {
		AtomicLong clock = new AtomicLong();
		SuspicionRate rate = new SuspicionRate(clock::get);
		rate.add();
		rate.add();
		clock.addAndGet(TimeUnit.SECONDS.toNanos(59));
		rate.add();
		assertThat(rate.perMinute()).isEqualTo(3);
		clock.addAndGet(TimeUnit.SECONDS.toNanos(1));
		assertThat(rate.perMinute()).isOne();
		clock.addAndGet(TimeUnit.DAYS.toNanos(1));
		assertThat(rate.perMinute()).isZero();
	}

}
