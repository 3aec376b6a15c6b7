package io.gossip.internal.crypto;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class KeyRingTests {

	private static final long LIFETIME = 1_000_000_000_000L;

	private static final long SPREAD = 1_000_000_000L;

	private final KeyRing first = new KeyRing("orders", new SplittableRandom(1), LIFETIME, SPREAD);

	private final KeyRing second = new KeyRing("orders", new SplittableRandom(2), LIFETIME, SPREAD);

	/**
	 * Tells the keys of one ring to another, and returns whether the answer lacks some.
	 */
	private static boolean tell(KeyRing from, KeyRing to, long nowNanos) {
		ByteBuffer bytes = ByteBuffer.allocate(KeyRing.BYTES_MAX);
		from.write(nowNanos, bytes);
		assertThat(KeyRing.isRing(bytes.flip())).isTrue();
		return to.merge(nowNanos, bytes);
	}

	private static List<Integer> ids(KeyRing ring) {
		return ring.keys().stream().map(ClusterKey::id).toList();
	}

	private static Integer sealing(KeyRing ring, long nowNanos) {
		ClusterKey key = ring.sealing(nowNanos);
		return (key != null) ? key.id() : null;
	}

	@Test
	void twoRingsHoldTheSameKeysAfterEachHasToldTheOther() {
		this.first.draw(0);
		tell(this.first, new KeyRing("orders", new SplittableRandom(3), LIFETIME, SPREAD), 0);
		this.second.draw(0);
		this.second.draw(SPREAD);
		assertThat(tell(this.second, this.first, SPREAD)).isFalse();
		tell(this.first, this.second, SPREAD);
		assertThat(ids(this.first)).hasSize(2).isEqualTo(ids(this.second));
	}

	@Test
	void ofTwoKeysDrawnAtTheSameTimeOneIsForgotten() {
		this.first.draw(0);
		this.second.draw(0);
		assertThat(tell(this.first, this.second, 1)).isFalse();
		assertThat(ids(this.second)).hasSize(1).isEqualTo(ids(this.first));
	}

	@Test
	void aNewKeyIsUsedOnlyAfterItHasSpread() {
		this.first.draw(0);
		tell(this.first, this.second, 0);
		tell(this.second, this.first, 0);
		Integer old = sealing(this.first, SPREAD);
		this.first.draw(LIFETIME);
		assertThat(this.first.isSpreading(LIFETIME)).isTrue();
		tell(this.first, this.second, LIFETIME + 1);
		tell(this.second, this.first, LIFETIME + 1);
		assertThat(sealing(this.first, LIFETIME + SPREAD)).isEqualTo(old);
		assertThat(sealing(this.second, LIFETIME + SPREAD)).isEqualTo(old);
		assertThat(sealing(this.first, LIFETIME + 1 + SPREAD)).isNotEqualTo(old).isEqualTo(ids(this.first).get(0));
		assertThat(sealing(this.second, LIFETIME + 1 + SPREAD)).isEqualTo(ids(this.first).get(0));
		assertThat(this.first.isSpreading(LIFETIME + 1 + SPREAD)).isFalse();
	}

	@Test
	void aKeyThatNobodyElseHasIsNotUsedAndNotReplaced() {
		this.first.draw(0);
		tell(this.first, this.second, 0);
		tell(this.second, this.first, 0);
		Integer old = sealing(this.first, SPREAD);
		assertThat(this.first.isOld(LIFETIME - 1)).isFalse();
		assertThat(this.first.isOld(LIFETIME)).isTrue();
		this.first.draw(LIFETIME);
		assertThat(sealing(this.first, 9 * LIFETIME)).isEqualTo(old);
		assertThat(this.first.isOld(9 * LIFETIME)).isFalse();
	}

	@Test
	void theRingHoldsTheFourNewestKeys() {
		for (int day = 0; day < 6; day++) {
			this.first.draw(day);
		}
		List<Integer> held = ids(this.first);
		assertThat(held).hasSize(4);
		this.first.draw(6);
		assertThat(ids(this.first).subList(1, 4)).isEqualTo(held.subList(0, 3));
	}

	@Test
	void aJoinerUsesTheKeyThatTheClusterUses() {
		this.first.draw(0);
		tell(this.first, this.second, 0);
		tell(this.second, this.first, 0);
		this.first.draw(LIFETIME);
		KeyRing joiner = new KeyRing("orders", new SplittableRandom(3), LIFETIME, SPREAD);
		tell(this.first, joiner, LIFETIME + 5);
		assertThat(sealing(joiner, LIFETIME + 5)).isEqualTo(sealing(this.first, LIFETIME + 5));
	}

	@Test
	void bytesThatAreNoRingAreToldApart() {
		assertThat(KeyRing.isRing(ByteBuffer.allocate(0))).isFalse();
		assertThat(KeyRing.isRing(ByteBuffer.allocate(1))).isTrue();
		assertThat(KeyRing.isRing(ByteBuffer.allocate(2))).isFalse();
		assertThat(KeyRing.isRing(ByteBuffer.allocate(KeyRing.BYTES_MAX).put(0, (byte) 5))).isFalse();
		assertThat(KeyRing.isRing(ByteBuffer.allocate(KeyRing.BYTES_MAX).put(0, (byte) -1))).isFalse();
	}

}
