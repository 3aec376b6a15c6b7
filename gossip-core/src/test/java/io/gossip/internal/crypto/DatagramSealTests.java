package io.gossip.internal.crypto;

import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class DatagramSealTests {

	private static final byte[] PACKET = "a packet that is not very long".getBytes(StandardCharsets.US_ASCII);

	private final byte[] opened = new byte[256];

	private static DatagramSealer sealer(int seed, ClusterKey... keys) {
		return new DatagramSealer(List.of(keys), new SplittableRandom(seed));
	}

	private static DatagramOpener opener(int sessionsMax, ClusterKey... keys) {
		return new DatagramOpener(List.of(keys), sessionsMax);
	}

	/** Seals the next datagram under the first key. */
	private static byte[] next(DatagramSealer sealer) {
		sealer.next();
		return copy(sealer, 0);
	}

	private static byte[] copy(DatagramSealer sealer, int copy) {
		byte[] target = new byte[256];
		return Arrays.copyOf(target, sealer.seal(copy, PACKET, 0, PACKET.length, target));
	}

	private Opening open(DatagramOpener opener, byte[] datagram) {
		return opener.open(datagram, 0, datagram.length, this.opened);
	}

	@Test
	void aSealedPacketIsOpenedOnceByEverybodyWithTheKey() {
		byte[] datagram = next(sealer(1, Keys.FIRST));
		assertThat(datagram).hasSize(PACKET.length + DatagramSealer.OVERHEAD_BYTES);
		for (int node = 0; node < 3; node++) {
			DatagramOpener opener = opener(10, Keys.SECOND, Keys.FIRST);
			assertThat(open(opener, datagram)).isEqualTo(Opening.OPENED);
			assertThat(Arrays.copyOf(this.opened, opener.length())).isEqualTo(PACKET);
			assertThat(open(opener, datagram)).isEqualTo(Opening.REPLAYED);
		}
	}

	@Test
	void whatIsNotGenuineIsRefusedForItsReason() {
		DatagramOpener opener = opener(10, Keys.FIRST);
		byte[] datagram = next(sealer(1, Keys.FIRST));
		assertThat(open(opener, PACKET)).isEqualTo(Opening.NOT_ENCRYPTED);
		assertThat(open(opener, new byte[0])).isEqualTo(Opening.NOT_ENCRYPTED);
		assertThat(open(opener, Arrays.copyOf(datagram, DatagramSealer.OVERHEAD_BYTES))).isEqualTo(Opening.TRUNCATED);
		assertThat(open(opener, next(sealer(1, Keys.SECOND)))).isEqualTo(Opening.UNKNOWN_KEY);
		assertThat(open(opener, Arrays.copyOf(datagram, datagram.length - 1))).isEqualTo(Opening.FORGED);
		assertThat(opener.sessions()).as("sessions remembered from refused datagrams").isZero();
		assertThat(open(opener, datagram)).isEqualTo(Opening.OPENED);
	}

	@Test
	void aForgedDatagramDoesNotKeepOutTheGenuineOneWithItsNumber() {
		DatagramOpener opener = opener(10, Keys.FIRST);
		DatagramSealer sealer = sealer(1, Keys.FIRST);
		assertThat(open(opener, next(sealer))).isEqualTo(Opening.OPENED);
		byte[] genuine = next(sealer);
		byte[] forged = genuine.clone();
		forged[forged.length - 1] ^= 1;
		assertThat(open(opener, forged)).isEqualTo(Opening.FORGED);
		assertThat(open(opener, genuine)).isEqualTo(Opening.OPENED);
	}

	@Test
	void datagramsMayOvertakeEachOtherByUpTo960() {
		DatagramOpener opener = opener(10, Keys.FIRST);
		DatagramSealer sealer = sealer(1, Keys.FIRST);
		List<byte[]> datagrams = new ArrayList<>();
		for (int i = 0; i < 962; i++) {
			datagrams.add(next(sealer));
		}
		assertThat(open(opener, datagrams.get(961))).isEqualTo(Opening.OPENED);
		assertThat(open(opener, datagrams.get(0))).isEqualTo(Opening.REPLAYED);
		for (int i = 960; i > 0; i--) {
			assertThat(open(opener, datagrams.get(i))).isEqualTo(Opening.OPENED);
			assertThat(open(opener, datagrams.get(i))).isEqualTo(Opening.REPLAYED);
		}
	}

	@Test
	void ofTheCopiesUnderTwoKeysExactlyOneIsOpened() {
		DatagramSealer sealer = sealer(1, Keys.FIRST, Keys.SECOND);
		DatagramOpener old = opener(10, Keys.SECOND);
		DatagramOpener both = opener(10, Keys.FIRST, Keys.SECOND);
		for (int i = 0; i < 100; i++) {
			sealer.next();
			byte[] first = copy(sealer, 0);
			byte[] second = copy(sealer, 1);
			assertThat(open(old, first)).isEqualTo(Opening.UNKNOWN_KEY);
			assertThat(open(old, second)).isEqualTo(Opening.OPENED);
			boolean isReordered = i % 3 == 0;
			assertThat(open(both, isReordered ? second : first)).isEqualTo(Opening.OPENED);
			assertThat(open(both, isReordered ? first : second)).isEqualTo(Opening.SECOND_COPY);
		}
	}

	@Test
	void theSessionThatIsIdleForLongestIsForgotten() {
		DatagramOpener opener = opener(3, Keys.FIRST);
		DatagramSealer busy = sealer(0, Keys.FIRST);
		for (int seed = 1; seed < 100; seed++) {
			byte[] datagram = next(busy);
			assertThat(open(opener, datagram)).isEqualTo(Opening.OPENED);
			assertThat(open(opener, next(sealer(seed, Keys.FIRST)))).isEqualTo(Opening.OPENED);
			assertThat(open(opener, datagram)).isEqualTo(Opening.REPLAYED);
			assertThat(opener.sessions()).isLessThanOrEqualTo(3);
		}
	}

	@Test
	void afterTheHighestNumberANewSessionBegins() {
		DatagramSealer sealer = new DatagramSealer(List.of(Keys.FIRST), new SplittableRandom(1),
				DatagramSealer.COUNTER_MAX - 1);
		DatagramOpener opener = opener(10, Keys.FIRST);
		assertThat(open(opener, next(sealer))).isEqualTo(Opening.OPENED);
		assertThat(opener.sessions()).isEqualTo(1);
		assertThat(open(opener, next(sealer))).isEqualTo(Opening.OPENED);
		assertThat(opener.sessions()).isEqualTo(2);
	}

	/**
	 * The nonce is the number of the datagram, and the key depends on the session and the
	 * key id. So a pair repeats only if all three do.
	 */
	@Test
	void amongAMillionDatagramsOfThreeStartsNoKeyHasTheSameNonceTwice() {
		Set<PlainBytes> pairs = new HashSet<>(1 << 21);
		byte[] target = new byte[64];
		for (int start = 0; start < 3; start++) {
			DatagramSealer sealer = sealer(start, Keys.FIRST, Keys.SECOND);
			for (int i = 0; i < 166_667; i++) {
				sealer.next();
				for (int copy = 0; copy < 2; copy++) {
					sealer.seal(copy, PACKET, 0, 1, target);
					pairs.add(PlainBytes.of(target));
				}
			}
		}
		assertThat(pairs).hasSize(3 * 166_667 * 2);
	}

	/** The 18 plain bytes after the mark: the key id, the session and the number. */
	private record PlainBytes(long first, long second, short third) {

		static PlainBytes of(byte[] datagram) {
			java.nio.ByteBuffer bytes = java.nio.ByteBuffer.wrap(datagram, 1, DatagramSealer.HEADER_BYTES - 1);
			return new PlainBytes(bytes.getLong(), bytes.getLong(), bytes.getShort());
		}

	}

	@Test
	void aChangedDatagramIsNeverOpened() {
		openChanged(100_000);
	}

	@Test
	@Tag("slow")
	void noneOfTenMillionChangedDatagramsIsOpened() {
		openChanged(10_000_000);
	}

	private void openChanged(int count) {
		SplittableRandom random = new SplittableRandom(7);
		DatagramSealer sealer = sealer(1, Keys.FIRST, Keys.SECOND);
		DatagramOpener opener = opener(100, Keys.FIRST, Keys.SECOND);
		byte[] genuine = next(sealer);
		byte[] buffer = new byte[genuine.length + 8];
		long heapBytes = 0;
		for (int i = 0; i < count; i++) {
			if (i == count / 10) {
				heapBytes = heapBytes();
			}
			if (i % 1000 == 0) {
				genuine = next(sealer);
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
			assertThat(opener.open(buffer, 0, length, this.opened)).isNotIn(Opening.OPENED, Opening.SECOND_COPY);
		}
		assertThat(heapBytes() - heapBytes).as("refused datagrams leave nothing in the memory").isLessThan(1_000_000);
		assertThat(opener.sessions()).isZero();
		assertThat(open(opener, genuine)).isEqualTo(Opening.OPENED);
	}

	/** Returns the size of all objects that are in use. */
	private static long heapBytes() {
		System.gc();
		return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
	}

}
