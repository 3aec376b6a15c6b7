package io.gossip.internal.crypto;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.random.RandomGenerator;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares encrypted packets with bytes that another implementation has made from the
 * description in PROTOCOL.md. They must never change, because nodes of all versions read
 * them.
 */
class GoldenEncryptionTests {

	/** Returns the bytes 0, 1, 2 and so on as random numbers. */
	private static final class Counting implements RandomGenerator {

		private int next;

		Counting(int next) {
			this.next = next;
		}

		@Override
		public long nextLong() {
			throw new UnsupportedOperationException();
		}

		@Override
		public int nextInt() {
			return this.next++ << 24 | this.next++ << 16 | this.next++ << 8 | this.next++;
		}

		@Override
		public void nextBytes(byte[] bytes) {
			for (int i = 0; i < bytes.length; i++) {
				bytes[i] = (byte) this.next++;
			}
		}

	}

	private static String hex(byte[] bytes, int length) {
		return HexFormat.of().formatHex(bytes, 0, length);
	}

	private static byte[] bytes(String text) {
		return text.getBytes(StandardCharsets.US_ASCII);
	}

	@Test
	void aDatagramHasTheBytesOfTheDescription() {
		DatagramEncryptor encryptor = new DatagramEncryptor(List.of(Keys.FIRST), new Counting(0));
		byte[] target = new byte[64];
		encryptor.next();
		int length = encryptor.encrypt(0, bytes("xa packet"), 1, 8, target);
		assertThat(hex(target, length))
			.isEqualTo("819145000102030405060708090a0b000000014a09566b1e31e72ad7f550cca795bb95adcf598e7116c045");
		encryptor.next();
		encryptor.encrypt(0, bytes("a packet"), 0, 8, target);
		assertThat(hex(target, length))
			.isEqualTo("819145000102030405060708090a0b00000002e4964063330e5be6ca84b85e76da9212a97ca868a7e29a1b");
	}

	@Test
	void theFramesOfAConnectionHaveTheBytesOfTheDescription() {
		List<ClusterKey> keys = List.of(Keys.FIRST);
		byte[] opener = ConnectionHello.of(keys, new Counting(-5));
		byte[] acceptor = ConnectionHello.of(keys, new Counting(27));
		assertThat(hex(opener, 8)).isEqualTo("8191459145000102");
		ConnectionCipher first = ConnectionHello.agree(keys, opener, acceptor, true);
		ConnectionCipher second = ConnectionHello.agree(keys, opener, acceptor, false);
		assertThat(first).isNotNull();
		assertThat(second).isNotNull();
		byte[] target = new byte[64];
		assertThat(hex(target, first.encrypt(bytes("first frame"), 0, 11, target)))
			.isEqualTo("a46870c63b5fd8ca6d8f8d74cdf60bb46552d435a9e132c9adc1bd");
		assertThat(hex(target, first.encrypt(bytes("second frame"), 0, 12, target)))
			.isEqualTo("2b8e11498f8cd0b97e17ef80fc84bc785a83f223d4df255ca0259695");
		assertThat(hex(target, second.encrypt(bytes("answer"), 0, 6, target)))
			.isEqualTo("ba88b359219821108171927aa9be61691b93f6cae22f");
	}

	@Test
	void theKeyIdDependsOnTheNameOfTheCluster() {
		assertThat(Keys.FIRST).hasToString("9145");
		assertThat(ClusterKey.of(Keys.secret(3), "payments").id()).isNotEqualTo(Keys.FIRST.id());
		assertThat(Arrays.asList(Keys.FIRST, Keys.SECOND)).extracting(ClusterKey::id).doesNotHaveDuplicates();
	}

}
