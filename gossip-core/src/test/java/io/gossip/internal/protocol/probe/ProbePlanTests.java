package io.gossip.internal.protocol.probe;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ProbePlanTests {

	private static final long INTERVAL = Duration.ofSeconds(1).toNanos();

	private static final long CYCLE = 9 * INTERVAL;

	private final ProbePlan plan = new ProbePlan(INTERVAL);

	/** By place: the time of the last probe. */
	private final long[] lastNanos = new long[9];

	private long now = Long.MAX_VALUE - 3 * CYCLE;

	@Test
	void eachMemberIsProbedOncePerCycle() {
		this.plan.begin(this.now, new SplittableRandom(1));
		for (int cycle = 0; cycle < 10; cycle++) {
			assertThat(probesWithin(CYCLE)).containsExactlyInAnyOrder(0, 1, 2, 3, 4, 5, 6, 7, ProbePlan.RANDOM);
		}
	}

	@Test
	void afterALongPauseTheProbesAreSpreadOverTheCycleAsBefore() {
		this.plan.begin(this.now, new SplittableRandom(1));
		List<Integer> before = probesWithin(CYCLE);
		this.now += 1000 * CYCLE;
		assertThat(probesWithin(0)).hasSize(9);
		assertThat(probesWithin(0)).isEmpty();
		assertThat(probesWithin(CYCLE / 2)).hasSizeBetween(1, 8);
		assertThat(probesWithin(CYCLE / 2)).hasSizeBetween(1, 8);
		assertThat(probesWithin(CYCLE)).isEqualTo(before);
	}

	@Test
	void anAnswerShiftsTheNextProbeOfAnObservedMemberButNotOfARandomOne() {
		this.plan.begin(this.now, new SplittableRandom(1));
		probesWithin(CYCLE);
		long[] before = this.lastNanos.clone();
		int halfAnIntervalLater = 3;
		this.plan.onAnswer(3, 77, 10, halfAnIntervalLater);
		this.plan.onAnswer(ProbePlan.RANDOM, 78, 10, halfAnIntervalLater);
		probesWithin(CYCLE + INTERVAL / 2);
		assertThat(this.lastNanos[3] - before[3]).isEqualTo(CYCLE + INTERVAL / 2);
		assertThat(this.lastNanos[ProbePlan.RANDOM] - before[ProbePlan.RANDOM]).isEqualTo(CYCLE);
	}

	@Test
	void aMemberMayBeSilentFor32TimesAsLongAsItsShortestRoundTripLags() {
		long zone = INTERVAL / 100;
		assertThat(this.plan.silentIntervals(77, zone)).as("a member that was not probed").isOne();
		this.plan.onAnswer(2, 77, zone + INTERVAL / 4, 0);
		assertThat(this.plan.silentIntervals(77, zone)).isEqualTo(9);
		int unknownRoundTrip = 0;
		this.plan.onAnswer(2, 77, unknownRoundTrip, 0);
		assertThat(this.plan.silentIntervals(77, zone)).isEqualTo(9);
		this.plan.onAnswer(3, 77, zone, 0);
		assertThat(this.plan.silentIntervals(77, zone)).as("one of two answers was not late").isOne();
		this.plan.onAnswer(3, 78, zone, 0);
		assertThat(this.plan.silentIntervals(77, zone)).as("another member has that place now").isEqualTo(9);
	}

	@Test
	void aMemberIsSlowIfItsZoneIsNotJustAsFarAway() {
		assertThat(silentIntervals(INTERVAL / 32, 0)).isEqualTo(2);
		assertThat(silentIntervals(INTERVAL / 32 - 1, 0)).isOne();
		assertThat(silentIntervals(INTERVAL / 4, INTERVAL / 4)).isOne();
		assertThat(silentIntervals(INTERVAL / 2, INTERVAL / 4)).isEqualTo(9);
	}

	private int silentIntervals(long roundTripNanos, long zoneNanos) {
		this.plan.onAnswer(2, 77, roundTripNanos, 0);
		return this.plan.silentIntervals(77, zoneNanos);
	}

	/** Runs for some time and returns the places that were due, in their order. */
	private List<Integer> probesWithin(long nanos) {
		long end = this.now + nanos;
		List<Integer> places = new ArrayList<>();
		while (this.plan.nextNanos() - end <= 0) {
			this.now = (this.plan.nextNanos() - this.now > 0) ? this.plan.nextNanos() : this.now;
			int place = this.plan.takeDue(this.now);
			places.add(place);
			this.lastNanos[place] = this.now;
		}
		this.now = end;
		return places;
	}

}
