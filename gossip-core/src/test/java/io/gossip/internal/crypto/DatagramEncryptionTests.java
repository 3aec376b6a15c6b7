package io.gossip.internal.crypto;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

import io.gossip.testing.Heap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class DatagramEncryptionTests {

	private static final byte[] PACKET = "a packet that is not very long".getBytes(StandardCharsets.US_ASCII);

	private final byte[] decrypted = new byte[256];

	private static DatagramEncryptor encryptor(int seed, ClusterKey... keys) {
		return new DatagramEncryptor(List.of(keys), new SplittableRandom(seed));
	}

	private static DatagramDecryptor decryptor(int maxSessions, ClusterKey... keys) {
		return new DatagramDecryptor(List.of(keys), maxSessions);
	}

	/** Encrypts the next datagram under the first key. */
	private static byte[] next(DatagramEncryptor encryptor) {
		encryptor.next();
		return copy(encryptor, 0);
	}

	private static byte[] copy(DatagramEncryptor encryptor, int copy) {
		byte[] target = new byte[256];
		return Arrays.copyOf(target, encryptor.encrypt(copy, PACKET, 0, PACKET.length, target));
	}

	private DecryptResult decrypt(DatagramDecryptor decryptor, byte[] datagram) {
		return decryptor.decrypt(datagram, 0, datagram.length, this.decrypted);
	}

	@Test
	void anEncryptedPacketIsDecryptedOnceByEverybodyWithTheKey() {
		byte[] datagram = next(encryptor(1, Keys.FIRST));
		assertThat(datagram).hasSize(PACKET.length + DatagramEncryptor.OVERHEAD_BYTES);
		for (int node = 0; node < 3; node++) {
			DatagramDecryptor decryptor = decryptor(10, Keys.SECOND, Keys.FIRST);
			assertThat(decrypt(decryptor, datagram)).isEqualTo(DecryptResult.DECRYPTED);
			assertThat(Arrays.copyOf(this.decrypted, decryptor.length())).isEqualTo(PACKET);
			assertThat(decrypt(decryptor, datagram)).isEqualTo(DecryptResult.REPLAYED);
		}
	}

	@Test
	void whatIsNotGenuineIsRefusedForItsReason() {
		DatagramDecryptor decryptor = decryptor(10, Keys.FIRST);
		byte[] datagram = next(encryptor(1, Keys.FIRST));
		assertThat(decrypt(decryptor, PACKET)).isEqualTo(DecryptResult.NOT_ENCRYPTED);
		assertThat(decrypt(decryptor, new byte[0])).isEqualTo(DecryptResult.NOT_ENCRYPTED);
		assertThat(decrypt(decryptor, Arrays.copyOf(datagram, DatagramEncryptor.OVERHEAD_BYTES)))
			.isEqualTo(DecryptResult.TRUNCATED);
		assertThat(decrypt(decryptor, next(encryptor(1, Keys.SECOND)))).isEqualTo(DecryptResult.UNKNOWN_KEY);
		assertThat(decrypt(decryptor, Arrays.copyOf(datagram, datagram.length - 1))).isEqualTo(DecryptResult.FORGED);
		assertThat(decryptor.sessions()).as("sessions remembered from refused datagrams").isZero();
		assertThat(decrypt(decryptor, datagram)).isEqualTo(DecryptResult.DECRYPTED);
	}

	@Test
	void aForgedDatagramDoesNotKeepOutTheGenuineOneWithItsNumber() {
		DatagramDecryptor decryptor = decryptor(10, Keys.FIRST);
		DatagramEncryptor encryptor = encryptor(1, Keys.FIRST);
		assertThat(decrypt(decryptor, next(encryptor))).isEqualTo(DecryptResult.DECRYPTED);
		byte[] genuine = next(encryptor);
		byte[] forged = genuine.clone();
		forged[forged.length - 1] ^= 1;
		assertThat(decrypt(decryptor, forged)).isEqualTo(DecryptResult.FORGED);
		assertThat(decrypt(decryptor, genuine)).isEqualTo(DecryptResult.DECRYPTED);
	}

	@Test
	void datagramsMayOvertakeEachOtherByUpTo960() {
		DatagramDecryptor decryptor = decryptor(10, Keys.FIRST);
		DatagramEncryptor encryptor = encryptor(1, Keys.FIRST);
		List<byte[]> datagrams = new ArrayList<>();
		for (int i = 0; i < 962; i++) {
			datagrams.add(next(encryptor));
		}
		assertThat(decrypt(decryptor, datagrams.get(961))).isEqualTo(DecryptResult.DECRYPTED);
		assertThat(decrypt(decryptor, datagrams.get(0))).isEqualTo(DecryptResult.REPLAYED);
		for (int i = 960; i > 0; i--) {
			assertThat(decrypt(decryptor, datagrams.get(i))).isEqualTo(DecryptResult.DECRYPTED);
			assertThat(decrypt(decryptor, datagrams.get(i))).isEqualTo(DecryptResult.REPLAYED);
		}
	}

	@Test
	void ofTheCopiesUnderTwoKeysExactlyOneIsDecrypted() {
		DatagramEncryptor encryptor = encryptor(1, Keys.FIRST, Keys.SECOND);
		DatagramDecryptor old = decryptor(10, Keys.SECOND);
		DatagramDecryptor both = decryptor(10, Keys.FIRST, Keys.SECOND);
		for (int i = 0; i < 100; i++) {
			encryptor.next();
			byte[] first = copy(encryptor, 0);
			byte[] second = copy(encryptor, 1);
			assertThat(decrypt(old, first)).isEqualTo(DecryptResult.UNKNOWN_KEY);
			assertThat(decrypt(old, second)).isEqualTo(DecryptResult.DECRYPTED);
			boolean isReordered = i % 3 == 0;
			assertThat(decrypt(both, isReordered ? second : first)).isEqualTo(DecryptResult.DECRYPTED);
			assertThat(decrypt(both, isReordered ? first : second)).isEqualTo(DecryptResult.SECOND_COPY);
		}
	}

	@Test
	void theSessionThatIsIdleForLongestIsForgotten() {
		DatagramDecryptor decryptor = decryptor(3, Keys.FIRST);
		DatagramEncryptor busy = encryptor(0, Keys.FIRST);
		for (int seed = 1; seed < 100; seed++) {
			byte[] datagram = next(busy);
			assertThat(decrypt(decryptor, datagram)).isEqualTo(DecryptResult.DECRYPTED);
			assertThat(decrypt(decryptor, next(encryptor(seed, Keys.FIRST)))).isEqualTo(DecryptResult.DECRYPTED);
			assertThat(decrypt(decryptor, datagram)).isEqualTo(DecryptResult.REPLAYED);
			assertThat(decryptor.sessions()).isLessThanOrEqualTo(3);
		}
	}

	@Test
	void afterTheHighestNumberANewSessionBegins() {
		DatagramEncryptor encryptor = new DatagramEncryptor(List.of(Keys.FIRST), new SplittableRandom(1),
				DatagramEncryptor.MAX_COUNTER - 1);
		DatagramDecryptor decryptor = decryptor(10, Keys.FIRST);
		assertThat(decrypt(decryptor, next(encryptor))).isEqualTo(DecryptResult.DECRYPTED);
		assertThat(decryptor.sessions()).isEqualTo(1);
		assertThat(decrypt(decryptor, next(encryptor))).isEqualTo(DecryptResult.DECRYPTED);
		assertThat(decryptor.sessions()).isEqualTo(2);
	}

	/**
	 * The nonce is the number of the datagram, and the key depends on the session and the
	 * key id, so a key gets the same nonce twice only if all three repeat.
	 */
	@Test
	void amongAMillionDatagramsOfThreeStartsNoKeyHasTheSameNonceTwice() {
		Set<PlainBytes> pairs = new HashSet<>(1 << 21);
		byte[] target = new byte[64];
		for (int start = 0; start < 3; start++) {
			DatagramEncryptor encryptor = encryptor(start, Keys.FIRST, Keys.SECOND);
			for (int i = 0; i < 166_667; i++) {
				encryptor.next();
				for (int copy = 0; copy < 2; copy++) {
					encryptor.encrypt(copy, PACKET, 0, 1, target);
					pairs.add(PlainBytes.of(target));
				}
			}
		}
		assertThat(pairs).hasSize(3 * 166_667 * 2);
	}

	/** The 18 plain bytes after the mark: the key id, the session and the number. */
	private record PlainBytes(long first, long second, short third) {

		static PlainBytes of(byte[] datagram) {
			java.nio.ByteBuffer bytes = java.nio.ByteBuffer.wrap(datagram, 1, DatagramEncryptor.HEADER_BYTES - 1);
			return new PlainBytes(bytes.getLong(), bytes.getLong(), bytes.getShort());
		}

	}

	@Tag("slow")
	@Test
	void aChangedDatagramIsNeverDecrypted() {
		decryptChanged(100_000);
	}

	@Test
	@Tag("scale")
	void noneOfTenMillionChangedDatagramsIsDecrypted() {
		decryptChanged(10_000_000);
	}

	private void decryptChanged(int count) {
		SplittableRandom random = new SplittableRandom(7);
		DatagramEncryptor encryptor = encryptor(1, Keys.FIRST, Keys.SECOND);
		DatagramDecryptor decryptor = decryptor(100, Keys.FIRST, Keys.SECOND);
		byte[] genuine = next(encryptor);
		byte[] buffer = new byte[genuine.length + 8];
		long heapBytes = 0;
		for (int i = 0; i < count; i++) {
			if (i == count / 10) {
				heapBytes = Heap.liveBytes();
			}
			if (i % 1000 == 0) {
				genuine = next(encryptor);
			}
			System.arraycopy(genuine, 0, buffer, 0, genuine.length);
			int length = genuine.length;
			if (random.nextInt(4) == 0) {
				length = random.nextInt(buffer.length);
			}
			int changes = (length == genuine.length) ? 1 + random.nextInt(3) : random.nextInt(3);
			for (int change = 0; change < changes; change++) {
				// Add a number, so that two changes of one byte do not cancel each other.
				buffer[random.nextInt(genuine.length)] += (byte) (1 + random.nextInt(80));
			}
			assertThat(decryptor.decrypt(buffer, 0, length, this.decrypted)).isNotIn(DecryptResult.DECRYPTED,
					DecryptResult.SECOND_COPY);
		}
		assertThat(Heap.liveBytes() - heapBytes).as("refused datagrams leave nothing in the memory")
			.isLessThan(1_000_000);
		assertThat(decryptor.sessions()).isZero();
		assertThat(decrypt(decryptor, genuine)).isEqualTo(DecryptResult.DECRYPTED);
	}

}
