package io.gossip.internal.protocol.suspicion;

import java.time.Duration;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class FlapDampingTests {

	private final FlapDamping damping = new FlapDamping();

	@Test
	void theFirstReturnQuadruplesTheTimeoutAndTheSecondDoesSoAgain() {
		assertThat(this.damping.factor(0, 7, 0)).isEqualTo(1);
		for (int expected : new int[] { 4, 16, 16 }) {
			this.damping.onReturn(1000, 7, 0);
			assertThat(this.damping.factor(1000, 7, 0)).isEqualTo(expected);
		}
		assertThat(this.damping.factor(1000, 8, 0)).isEqualTo(1);
	}

	@Test
	void oneReturnIsForgottenEveryTenMinutes() {
		this.damping.onReturn(0, 7, 0);
		this.damping.onReturn(0, 7, 0);
		int tenMinutes = 600_000;
		assertThat(this.damping.factor(tenMinutes - 1, 7, 0)).isEqualTo(16);
		assertThat(this.damping.factor(tenMinutes, 7, 0)).isEqualTo(4);
		assertThat(this.damping.factor(2 * tenMinutes, 7, 0)).isEqualTo(1);
	}

	@Test
	void aMemberIsFlappingAfterTheSecondReturnUntilOneIsForgotten() {
		this.damping.onReturn(0, 7, 1);
		assertThat(this.damping.isFlapping(0, 7, 1)).isFalse();
		this.damping.onReturn(0, 7, 1);
		assertThat(this.damping.isFlapping(FlapDamping.FORGET_MILLIS - 1, 7, 1)).isTrue();
		assertThat(this.damping.isFlapping(FlapDamping.FORGET_MILLIS, 7, 1)).isFalse();
		assertThat(this.damping.isFlapping(0, 7, 2)).as("after a restart").isFalse();
	}

	@Test
	void theNumberOfMembersIsLimitedAndTheOldestIsForgottenFirst() {
		for (int i = 0; i < FlapDamping.MAX_MEMBERS; i++) {
			assertThat(this.damping.onReturn(i, 100 + i, 0)).isTrue();
		}
		assertThat(this.damping.onReturn(200, 100 + 1, 0)).as("this member is already remembered").isTrue();
		assertThat(this.damping.onReturn(1, 100 + 1, 0)).isTrue();
		assertThat(this.damping.onReturn(FlapDamping.MAX_MEMBERS, 100 + FlapDamping.MAX_MEMBERS, 0)).isFalse();
		assertThat(this.damping.factor(200, 100, 0)).isEqualTo(1);
		assertThat(this.damping.factor(200, 101, 0)).isEqualTo(4);
		assertThat(this.damping.factor(200, 100 + FlapDamping.MAX_MEMBERS, 0)).isEqualTo(4);
	}

	@Test
	void returnsAreForgottenAfterAnyNumberOfDays() {
		for (long days = 1; days < 49; days++) {
			FlapDamping idle = new FlapDamping();
			idle.onReturn(0, 7, 0);
			assertThat(idle.factor((int) Duration.ofDays(days).toMillis(), 7, 0)).as("%d days", days).isEqualTo(1);
		}
	}

	@Test
	void dampingWorksWhenTheClockWraps() {
		this.damping.onReturn(Integer.MAX_VALUE, 7, 0);
		assertThat(this.damping.factor(Integer.MAX_VALUE + FlapDamping.FORGET_MILLIS, 7, 0)).isEqualTo(1);
		assertThat(this.damping.factor(Integer.MIN_VALUE, 7, 0)).isEqualTo(4);
	}

}
