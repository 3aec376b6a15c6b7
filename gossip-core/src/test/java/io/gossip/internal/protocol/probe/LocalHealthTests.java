package io.gossip.internal.protocol.probe;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LocalHealthTests {

	@Test
	void theScoreStaysWithinItsBounds() {
		List<Integer> scores = new ArrayList<>();
		LocalHealth health = new LocalHealth(3);
		for (int points : new int[] { -1, 2, 5, 1, -1, -9, 0 }) {
			health.add(points);
			scores.add(health.score());
		}
		assertThat(scores).containsExactly(0, 2, 3, 3, 2, 0, 0);
	}

	@Test
	void timeoutsGrowWithTheScore() {
		LocalHealth health = new LocalHealth(8);
		assertThat(health.scale(100)).isEqualTo(100);
		health.add(3);
		assertThat(health.scale(100)).isEqualTo(400);
	}

	@Test
	void aNodeInBadHealthMakesOnlySomeOfItsProbes() {
		LocalHealth health = new LocalHealth(8);
		SplittableRandom random = new SplittableRandom(1);
		assertThat(IntStream.range(0, 1000).filter((probe) -> health.skipsProbe(random))).isEmpty();
		health.add(3);
		assertThat(IntStream.range(0, 1000).filter((probe) -> health.skipsProbe(random))).hasSizeBetween(700, 800);
	}

	@Test
	void aMaximumOfZeroDisablesLocalHealth() {
		LocalHealth health = new LocalHealth(0);
		health.add(5);
		assertThat(health.scale(100)).isEqualTo(100);
	}

	@Test
	void aShortDelayIsNotAStall() {
		PauseGuard guard = new PauseGuard(100);
		assertThat(guard.stallNanos(1000, 1001)).isZero();
		assertThat(guard.stallNanos(1100, 1000)).isZero();
		assertThat(guard.stallNanos(1101, 1000)).isEqualTo(101);
		assertThat(guard.stallNanos(Long.MIN_VALUE + 200, Long.MAX_VALUE)).as("when the clock wraps").isEqualTo(201);
	}

}
