package io.gossip.internal.protocol.send;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class OriginLimitTests {

	private static final int BURST = 16;

	private final OriginLimit limit = new OriginLimit(2, BURST);

	private int accusations(int nowMillis, long accuser) {
		int count = 0;
		while (count < 1000 && this.limit.tryAcquire(nowMillis * 1_000_000L, accuser)) {
			count++;
		}
		return count;
	}

	@Test
	void anAccuserMayAccuseInABurstAndThenTwicePerSecond() {
		assertThat(accusations(0, 7)).isEqualTo(BURST);
		assertThat(accusations(499, 7)).isZero();
		assertThat(accusations(1000, 7)).isEqualTo(2);
		assertThat(accusations(100_000, 7)).isEqualTo(BURST);
	}

	@Test
	void eachAccuserHasItsOwnLimit() {
		accusations(0, 7);
		assertThat(accusations(0, 8)).isEqualTo(BURST);
	}

}
