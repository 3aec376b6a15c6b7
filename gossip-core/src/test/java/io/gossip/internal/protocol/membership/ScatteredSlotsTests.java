package io.gossip.internal.protocol.membership;

import java.util.SplittableRandom;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ScatteredSlotsTests {

	@Test
	void everySlotComesOnce() {
		SplittableRandom random = new SplittableRandom(1);
		for (int slots = 1; slots < 300; slots++) {
			ScatteredSlots scattered = ScatteredSlots.of(slots, random);
			assertThat(IntStream.range(0, slots).map(scattered::at).sorted().toArray())
				.isEqualTo(IntStream.range(0, slots).toArray());
		}
	}

	@Test
	void aRackWithHalfOfTheSlotsNeverFillsASampleOfEight() {
		SplittableRandom random = new SplittableRandom(1);
		for (int slots = 16; slots < 3000; slots++) {
			ScatteredSlots scattered = ScatteredSlots.of(slots, random);
			int half = slots / 2;
			assertThat(IntStream.range(0, 8).map(scattered::at).filter((slot) -> slot < half)).as("%s", scattered)
				.hasSizeBetween(2, 6);
		}
	}

}
