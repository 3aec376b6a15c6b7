package io.gossip.internal.crypto;

import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ReplayWindowTests {

	/** Compares the window with a set of all counters. */
	@Test
	void aCounterIsFreshOnceAndWhileItIsLessThan961BehindTheHighest() {
		for (int seed = 0; seed < 40; seed++) {
			SplittableRandom random = new SplittableRandom(seed);
			ReplayWindow window = new ReplayWindow();
			Set<Long> seen = new HashSet<>();
			long highest = 0;
			int spread = 1 << (seed % 13);
			for (int i = 0; i < 20_000; i++) {
				long counter = Math.max(1, highest + random.nextInt(2 * spread) - spread + random.nextInt(3));
				boolean isFresh = !seen.contains(counter) && highest - counter <= ReplayWindow.COUNTERS;
				assertThat(window.isFresh(counter)).as("%d after %d", counter, highest).isEqualTo(isFresh);
				if (isFresh) {
					window.mark(counter);
					seen.add(counter);
					highest = Math.max(highest, counter);
				}
			}
		}
	}

	@Test
	void theWindowWorksUpToTheHighestNumberOfADatagram() {
		ReplayWindow window = new ReplayWindow();
		window.mark(DatagramEncryptor.MAX_COUNTER);
		assertThat(window.isFresh(DatagramEncryptor.MAX_COUNTER)).isFalse();
		assertThat(window.isFresh(DatagramEncryptor.MAX_COUNTER - ReplayWindow.COUNTERS)).isTrue();
		assertThat(window.isFresh(DatagramEncryptor.MAX_COUNTER - ReplayWindow.COUNTERS - 1)).isFalse();
		assertThat(window.isFresh(1)).isFalse();
	}

}
