package io.gossip.internal.protocol.membership;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class SuspicionsTests {

	@Test
	void aSuspectHasTheMinimumTimeoutAfterItsExcuseUnlessItHasCrashed() {
		Suspicions suspicions = new Suspicions(9);
		suspicions.start(3, 100, 1, 3, 1000, 6000, 0);
		suspicions.expedite(3);
		assertThat(suspicions.deadlineNanos(3, 0)).isEqualTo(1100);
		assertThat(suspicions.deadlineNanos(3, 20_000)).isEqualTo(21_000);
		assertThat(suspicions.addEvidence(3, 50, true)).isTrue();
		assertThat(suspicions.addEvidence(3, 50, true)).as("the same evidence again").isFalse();
		assertThat(suspicions.deadlineNanos(3, 20_000)).isEqualTo(1100);
	}

	@Test
	void aSignOfLifeCancelsEarlierEvidenceForGood() {
		Suspicions suspicions = new Suspicions(9);
		suspicions.start(3, 100, 1, 3, 1000, 6000, 0);
		suspicions.addEvidence(3, 50, true);
		suspicions.onHeard(3, 150);
		suspicions.restartTimeout(3, 200);
		suspicions.addEvidence(3, 50, true);
		assertThat(suspicions.hasCrashed(3)).isFalse();
		assertThat(suspicions.silentSinceNanos(3)).isEqualTo(150);
		assertThat(suspicions.deadlineNanos(3, 0)).isEqualTo(6200);
	}

	@Test
	void suspicionsAgreeWithASimpleModelAfterAnyOperations() {
		for (long seed = 0; seed < 50; seed++) {
			Random random = new Random(seed);
			Suspicions suspicions = new Suspicions(30);
			Map<Integer, Suspicion> model = new HashMap<>();
			long now = 0;
			for (int step = 0; step < 2000; step++) {
				now += random.nextInt(100);
				int slot = random.nextInt(60);
				long accuser = random.nextInt(12);
				Suspicion running = model.get(slot);
				switch (random.nextInt(6)) {
					case 0, 1 -> {
						if (running != null || !suspicions.isFull()) {
							int expected = random.nextInt(9);
							suspicions.start(slot, now, accuser, expected, 1000, 6000, 0);
							model.put(slot, new Suspicion(now, accuser, expected));
						}
					}
					case 2, 3 -> {
						boolean counts = running != null && accuser != 0
								&& running.accusers.size() <= Math.max(running.expected, 1)
								&& !running.accusers.contains(accuser);
						assertThat(suspicions.confirm(slot, accuser)).as("seed %d step %d", seed, step)
							.isEqualTo(counts && running.expected > 0);
						if (running != null && counts) {
							running.accusers.add(accuser);
						}
					}
					case 4 -> {
						suspicions.end(slot);
						model.remove(slot);
					}
					default -> {
						if (random.nextInt(10) == 0) {
							suspicions.extendAll(500);
							model.values().forEach((suspicion) -> suspicion.start += 500);
						}
					}
				}
				check(suspicions, model, slot);
			}
		}
	}

	private static void check(Suspicions suspicions, Map<Integer, Suspicion> model, int slot) {
		assertThat(suspicions.size()).isEqualTo(model.size()).isLessThanOrEqualTo(30);
		assertThat(suspicions.isFull()).isEqualTo(model.size() == 30);
		Suspicion running = model.get(slot);
		assertThat(suspicions.isRunning(slot)).isEqualTo(running != null);
		if (running != null) {
			assertThat(suspicions.startNanos(slot)).isEqualTo(running.start);
			assertThat(suspicions.accuser(slot)).isEqualTo(running.accusers.get(0));
			assertThat(suspicions.confirmations(slot)).isEqualTo(running.accusers.size() - 1);
			assertThat(suspicions.deadlineNanos(slot, 0))
				.isEqualTo(running.start + ((running.accusers.size() > running.expected) ? 1000 : 6000));
		}
		else {
			assertThat(suspicions.accuser(slot)).isZero();
		}
		Set<Integer> slots = new HashSet<>();
		for (int place = 0; place < suspicions.size(); place++) {
			slots.add(suspicions.slotAt(place));
		}
		assertThat(slots).isEqualTo(model.keySet());
	}

	@Test
	void aSignOfLifeRestartsTheTimeoutAndKeepsTheStartTime() {
		Suspicions suspicions = new Suspicions(4);
		suspicions.start(3, 100, 7, 2, 1000, 6000, 0);
		suspicions.countAsk(3);
		assertThat(suspicions.asks(3)).isOne();
		suspicions.restartTimeout(3, 900);
		assertThat(suspicions.asks(3)).isZero();
		assertThat(suspicions.evidenceNanos(3)).isEqualTo(900);
		assertThat(suspicions.deadlineNanos(3, 0)).isEqualTo(6900);
		assertThat(suspicions.startNanos(3)).isEqualTo(100);
	}

	@Test
	void aSuspicionThatMovesInThePoolKeepsItsData() {
		Suspicions suspicions = new Suspicions(4);
		suspicions.start(1, 10, 7, 2, 1000, 6000, 0);
		suspicions.start(2, 20, 8, 3, 2000, 9000, 0);
		suspicions.countAsk(2);
		suspicions.restartTimeout(1, 15);
		suspicions.end(1);
		assertThat(suspicions.asks(2)).isOne();
		assertThat(suspicions.evidenceNanos(2)).isEqualTo(20);
		assertThat(suspicions.deadlineNanos(2, 0)).isEqualTo(9020);
		assertThat(suspicions.accuser(2)).isEqualTo(8);
	}

	private static final class Suspicion {

		private final List<Long> accusers = new ArrayList<>();

		private final int expected;

		private long start;

		Suspicion(long start, long accuser, int expected) {
			this.start = start;
			this.accusers.add(accuser);
			this.expected = expected;
		}

	}

}
