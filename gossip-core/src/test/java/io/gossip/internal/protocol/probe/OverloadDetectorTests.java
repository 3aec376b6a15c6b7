package io.gossip.internal.protocol.probe;

import io.gossip.config.GossipConfig;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class OverloadDetectorTests {

	private static final long SECOND = 1_000_000_000L;

	private static final long MILLI = SECOND / 1000;

	private static final long START = Long.MAX_VALUE - 5 * SECOND;

	/** With these settings, others tolerate a silence of two seconds. */
	private final OverloadDetector overload = new OverloadDetector(GossipConfig.defaults());

	@Test
	void aProcessThatHandlesPacketsTooLateForAWhileIsTooBusy() {
		this.overload.onStep(START, START - 3 * SECOND);
		this.overload.onStep(START + 250 * MILLI, START);
		assertThat(this.overload.isTooLong()).isFalse();
		this.overload.onStep(START + 251 * MILLI, START + 250 * MILLI);
		assertThat(this.overload.isTooLong()).isTrue();
	}

	@Test
	void aPauseDoesNotMakeAProcessTooBusy() {
		for (int packet = 0; packet < 200; packet++) {
			this.overload.onStep(START + packet * MILLI, START - 30 * SECOND);
			assertThat(this.overload.isTooLong()).isFalse();
		}
	}

	@Test
	void aShortDelayOrATimerWhoseDeadlineMovesIntoThePastDoesNotCount() {
		for (int second = 0; second < 60; second++) {
			long now = START + second * SECOND;
			this.overload.onStep(now, now - 2 * SECOND);
			this.overload.onTimers();
			this.overload.onStep(now + MILLI, now);
			this.overload.onStep(now + 2 * MILLI, now + SECOND);
			assertThat(this.overload.isTooLong()).isFalse();
		}
	}

	@Test
	void aProcessMustKeepUpForAsLongAsItWasTooBusy() {
		assertThat(secondsUntilItTakesPart(3)).isEqualTo(3);
		assertThat(secondsUntilItTakesPart(100)).as("but not for longer than this").isEqualTo(8);
	}

	private int secondsUntilItTakesPart(int busySeconds) {
		for (int second = 0; second <= busySeconds; second++) {
			this.overload.onStep(START + second * SECOND, START - 3 * SECOND);
		}
		this.overload.onTimers();
		int seconds = 0;
		while (this.overload.isTooLong()) {
			seconds++;
			long now = START + (busySeconds + seconds) * SECOND;
			this.overload.onStep(now, now + 1);
		}
		return seconds;
	}

}
