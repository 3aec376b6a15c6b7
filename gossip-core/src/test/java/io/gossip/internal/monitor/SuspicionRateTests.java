package io.gossip.internal.monitor;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.gossip.MemberEvent;
import io.gossip.internal.protocol.membership.TestMembers;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link SuspicionRate}. */
class SuspicionRateTests {

	private static final MemberEvent SUSPICION = new MemberEvent.Suspected(TestMembers.member(1), 1,
			TestMembers.member(2).id());

	@Test
	void onlyTheSuspicionsOfTheLastMinuteCount() {
		AtomicLong clock = new AtomicLong();
		SuspicionRate rate = new SuspicionRate(clock::get);
		rate.onEvent(SUSPICION);
		rate.onEvent(SUSPICION);
		clock.addAndGet(TimeUnit.SECONDS.toNanos(59));
		rate.onEvent(SUSPICION);
		assertThat(rate.perMinute()).isEqualTo(3);
		clock.addAndGet(TimeUnit.SECONDS.toNanos(1));
		assertThat(rate.perMinute()).isOne();
		clock.addAndGet(TimeUnit.DAYS.toNanos(1));
		assertThat(rate.perMinute()).isZero();
	}

}
