package io.gossip.internal.protocol.probe;

import io.gossip.config.GossipConfig;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class OverloadDetectorTests {

	private static final long SECOND = 1_000_000_000L;

	private static final long MILLI = SECOND / 1000;

	private static final long START = Long.MAX_VALUE - 5 * SECOND;

	/** With these settings, others tolerate a silence of two seconds. */
	private final OverloadDetector backlog = new OverloadDetector(GossipConfig.defaults());

	@Test
	void aProcessThatHandlesPacketsTooLateForAWhileIsTooBusy() {
		this.backlog.onStep(START, START - 3 * SECOND);
		this.backlog.onStep(START + 250 * MILLI, START);
		assertThat(this.backlog.isTooLong()).isFalse();
		this.backlog.onStep(START + 251 * MILLI, START + 250 * MILLI);
		assertThat(this.backlog.isTooLong()).isTrue();
	}

	@Test
	void aPauseDoesNotMakeAProcessTooBusy() {
		for (int packet = 0; packet < 200; packet++) {
			this.backlog.onStep(START + packet * MILLI, START - 30 * SECOND);
			assertThat(this.backlog.isTooLong()).isFalse();
		}
	}

	@Test
	void aShortDelayOrATimerWhoseDeadlineMovesIntoThePastDoesNotCount() {
		for (int second = 0; second < 60; second++) {
			long now = START + second * SECOND;
			this.backlog.onStep(now, now - 2 * SECOND);
			this.backlog.onTimers();
			this.backlog.onStep(now + MILLI, now);
			this.backlog.onStep(now + 2 * MILLI, now + SECOND);
			assertThat(this.backlog.isTooLong()).isFalse();
		}
	}

	@Test
	void aProcessMustKeepUpForAsLongAsItWasTooBusy() {
		assertThat(secondsUntilItTakesPart(3)).isEqualTo(3);
		assertThat(secondsUntilItTakesPart(100)).as("but not for longer than this").isEqualTo(8);
	}

	private int secondsUntilItTakesPart(int busySeconds) {
		for (int second = 0; second <= busySeconds; second++) {
			this.backlog.onStep(START + second * SECOND, START - 3 * SECOND);
		}
		this.backlog.onTimers();
		int seconds = 0;
		while (this.backlog.isTooLong()) {
			seconds++;
			long now = START + (busySeconds + seconds) * SECOND;
			this.backlog.onStep(now, now + 1);
		}
		return seconds;
	}

}
