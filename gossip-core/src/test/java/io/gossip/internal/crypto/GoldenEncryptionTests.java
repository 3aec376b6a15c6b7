package io.gossip.internal.crypto;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

import io.gossip.testing.Golden;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares encrypted packets with bytes that another implementation has made from the
 * description in PROTOCOL.md.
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

	private static byte[] bytes(String text) {
		return text.getBytes(StandardCharsets.US_ASCII);
	}

	@Test
	void aDatagramHasTheBytesOfTheDescription() {
		DatagramEncryptor encryptor = new DatagramEncryptor(List.of(Keys.FIRST), new Counting(0));
		byte[] target = new byte[64];
		encryptor.next();
		int length = encryptor.encrypt(0, bytes("xa packet"), 1, 8, target);
		Golden golden = new Golden().add("first", Arrays.copyOf(target, length));
		encryptor.next();
		encryptor.encrypt(0, bytes("a packet"), 0, 8, target);
		golden.add("second", Arrays.copyOf(target, length)).assertMatches("encrypted-datagrams-v1");
	}

	@Test
	void theFramesOfAConnectionHaveTheBytesOfTheDescription() {
		List<ClusterKey> keys = List.of(Keys.FIRST);
		byte[] opener = ConnectionHello.of(keys, new Counting(-5));
		byte[] acceptor = ConnectionHello.of(keys, new Counting(27));
		ConnectionCipher first = ConnectionHello.agree(keys, opener, acceptor, true);
		ConnectionCipher second = ConnectionHello.agree(keys, opener, acceptor, false);
		assertThat(first).isNotNull();
		assertThat(second).isNotNull();
		byte[] target = new byte[64];
		new Golden().add("hello", Arrays.copyOf(opener, 8))
			.add("first-frame", Arrays.copyOf(target, first.encrypt(bytes("first frame"), 0, 11, target)))
			.add("second-frame", Arrays.copyOf(target, first.encrypt(bytes("second frame"), 0, 12, target)))
			.add("answer", Arrays.copyOf(target, second.encrypt(bytes("answer"), 0, 6, target)))
			.assertMatches("encrypted-connections-v1");
	}

	@Test
	void theKeyIdDependsOnTheNameOfTheCluster() {
		assertThat(Keys.FIRST).hasToString("9145");
		assertThat(ClusterKey.of(Keys.secret(3), "payments").id()).isNotEqualTo(Keys.FIRST.id());
		assertThat(Arrays.asList(Keys.FIRST, Keys.SECOND)).extracting(ClusterKey::id).doesNotHaveDuplicates();
	}

}
