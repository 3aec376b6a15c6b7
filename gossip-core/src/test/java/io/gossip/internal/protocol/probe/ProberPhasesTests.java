package io.gossip.internal.protocol.probe;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ProberPhasesTests {

	private static final long INTERVAL = Duration.ofSeconds(1).toNanos();

	private static final long CYCLE = ProbePlan.cycleNanos(INTERVAL);

	/** Eight pings in nine intervals are even if they are 1.125 intervals apart. */
	@Test
	void thePingsOfAllObserversAreSpreadEvenlyAfterThreeCycles() {
		for (int seed = 0; seed < 200; seed++) {
			List<Double> gaps = longestGaps(seed, Integer.MAX_VALUE);
			assertThat(gaps.subList(3, gaps.size())).as("seed %d", seed).allMatch((gap) -> gap < 1.3);
		}
	}

	@Test
	void aNewObserverTakesTheTurnOfItsRingAfterItsFirstPing() {
		for (int seed = 0; seed < 200; seed++) {
			List<Double> gaps = longestGaps(seed, 10);
			assertThat(gaps.get(9)).as("before, seed %d", seed).isLessThan(1.3);
			assertThat(gaps.subList(13, gaps.size())).as("after, seed %d", seed).allMatch((gap) -> gap < 1.3);
		}
	}

	/**
	 * Returns, for each cycle, the longest time between two pings in probe intervals.
	 * @param changed the cycle after which another member observes in the fourth ring
	 */
	private static List<Double> longestGaps(int seed, int changed) {
		SplittableRandom random = new SplittableRandom(seed);
		ProberPhases phases = new ProberPhases(INTERVAL);
		long start = Long.MAX_VALUE - 5 * CYCLE;
		long[] due = random.longs(ProbePlan.RINGS, 0, CYCLE).map((nanos) -> start + nanos).toArray();
		List<Double> gaps = new ArrayList<>();
		long last = start;
		for (int cycle = 0; cycle < 20; cycle++) {
			if (cycle == changed) {
				due[3] = start + cycle * CYCLE + random.nextLong(CYCLE);
			}
			long longest = 0;
			long end = start + (cycle + 1) * CYCLE;
			for (int next = first(due); due[next] - end < 0; next = first(due)) {
				longest = Math.max(longest, due[next] - last);
				last = due[next];
				due[next] += CYCLE + ProberPhases.shiftNanos(phases.onPing(last, next), INTERVAL);
			}
			gaps.add(longest / (double) INTERVAL);
		}
		return gaps;
	}

	private static int first(long[] due) {
		int first = 0;
		for (int ring = 1; ring < due.length; ring++) {
			first = (due[ring] - due[first] < 0) ? ring : first;
		}
		return first;
	}

}
