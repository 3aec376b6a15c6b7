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

	private static Integer encrypting(KeyRing ring, long nowNanos) {
		ClusterKey key = ring.encrypting(nowNanos);
		return (key != null) ? key.id() : null;
	}

	@Test
	void keysThatWereDrawnAtTheSameTimeAreBothKept() {
		this.first.draw(0);
		this.second.draw(0);
		assertThat(tell(this.second, this.first, 9 * SPREAD)).isTrue();
		assertThat(tell(this.first, this.second, 9 * SPREAD)).isFalse();
		assertThat(ids(this.first)).hasSize(2).hasSameElementsAs(ids(this.second));
	}

	@Test
	void aNewKeyIsUsedOnceItHasSpreadAndThenEndsTheOldOneForGood() {
		this.first.draw(0);
		tell(this.first, this.second, 0);
		Integer old = encrypting(this.first, SPREAD);
		assertThat(this.first.isDue(LIFETIME - 1)).isFalse();
		assertThat(this.first.isDue(LIFETIME)).isTrue();
		this.first.draw(LIFETIME);
		assertThat(encrypting(this.first, LIFETIME + SPREAD - 1)).isEqualTo(old);
		assertThat(encrypting(this.first, LIFETIME + SPREAD)).isNotEqualTo(old);
		this.first.expire(LIFETIME + 2 * SPREAD);
		tell(this.second, this.first, LIFETIME + 2 * SPREAD);
		assertThat(ids(this.first)).hasSize(1).doesNotContain(old);
	}

	@Test
	void keysOfAnAttackerAreReplacedWhateverAgeTheyClaim() {
		ByteBuffer forged = ByteBuffer.allocate(KeyRing.BYTES_MAX).put((byte) KeyRing.KEYS_MAX);
		for (int age : new int[] { Integer.MIN_VALUE, -1, 0, Integer.MAX_VALUE }) {
			forged.putInt(age).putInt(age).put(new byte[ClusterKey.SECRET_BYTES - Integer.BYTES]);
		}
		this.first.merge(0, forged.flip());
		List<Integer> planted = ids(this.first);
		this.first.compromise(1);
		assertThat(this.first.isDue(2 * SPREAD)).isTrue();
		this.first.draw(2 * SPREAD);
		this.first.expire(4 * SPREAD);
		assertThat(ids(this.first)).hasSize(1).doesNotContainAnyElementsOf(planted);
		assertThat(this.first.isDue(4 * SPREAD)).isFalse();
	}

	@Test
	void aKeyThatIsTooCloseToEndACompromisedOneIsNotEnough() {
		this.first.draw(0);
		this.first.compromise(1);
		this.first.draw(SPREAD / 2);
		assertThat(this.first.isDue(2 * SPREAD)).isTrue();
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
		assertThat(encrypting(joiner, LIFETIME + 5)).isEqualTo(encrypting(this.first, LIFETIME + 5));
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
