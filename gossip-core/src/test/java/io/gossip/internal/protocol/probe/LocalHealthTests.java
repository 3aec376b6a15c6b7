package io.gossip.internal.protocol.probe;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

import io.gossip.internal.observer.ProtocolObserver;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LocalHealthTests {

	private final List<Integer> scores = new ArrayList<>();

	private final ProtocolObserver observer = new ProtocolObserver() {

		@Override
		public void onLocalHealth(int score) {
			LocalHealthTests.this.scores.add(score);
		}

	};

	@Test
	void theScoreStaysWithinItsBoundsAndOnlyChangesAreReported() {
		LocalHealth health = new LocalHealth(3, this.observer);
		for (int points : new int[] { -1, 2, 5, 1, -1, -9, 0 }) {
			health.add(points);
		}
		assertThat(this.scores).containsExactly(2, 3, 2, 0);
		assertThat(health.score()).isZero();
	}

	@Test
	void timeoutsGrowWithTheScore() {
		LocalHealth health = new LocalHealth(8, this.observer);
		assertThat(health.scale(100)).isEqualTo(100);
		health.add(3);
		assertThat(health.scale(100)).isEqualTo(400);
	}

	@Test
	void aNodeInBadHealthMakesOnlySomeOfItsProbes() {
		LocalHealth health = new LocalHealth(8, this.observer);
		SplittableRandom random = new SplittableRandom(1);
		assertThat(IntStream.range(0, 1000).filter((probe) -> health.skipsProbe(random))).isEmpty();
		health.add(3);
		assertThat(IntStream.range(0, 1000).filter((probe) -> health.skipsProbe(random))).hasSizeBetween(700, 800);
	}

	@Test
	void aMaximumOfZeroDisablesLocalHealth() {
		LocalHealth health = new LocalHealth(0, this.observer);
		health.add(5);
		assertThat(health.scale(100)).isEqualTo(100);
		assertThat(this.scores).isEmpty();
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
