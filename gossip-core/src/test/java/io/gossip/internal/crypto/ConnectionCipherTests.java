package io.gossip.internal.crypto;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ConnectionCipherTests {

	private final SplittableRandom random = new SplittableRandom(1);

	private final byte[] decrypted = new byte[256];

	private ConnectionCipher opener;

	private ConnectionCipher acceptor;

	ConnectionCipherTests() {
		connect();
	}

	private void connect() {
		List<ClusterKey> keys = List.of(Keys.FIRST);
		byte[] first = ConnectionHello.of(keys, this.random);
		byte[] second = ConnectionHello.of(keys, this.random);
		this.opener = Objects.requireNonNull(ConnectionHello.agree(keys, first, second, true));
		this.acceptor = Objects.requireNonNull(ConnectionHello.agree(keys, first, second, false));
	}

	private static byte[] encrypt(ConnectionCipher side, String text) {
		byte[] target = new byte[256];
		return Arrays.copyOf(target, side.encrypt(text.getBytes(StandardCharsets.US_ASCII), 0, text.length(), target));
	}

	private String decrypt(ConnectionCipher side, byte[] frame) {
		int length = side.decrypt(frame, 0, frame.length, this.decrypted);
		return (length < 0) ? "refused" : new String(this.decrypted, 0, length, StandardCharsets.US_ASCII);
	}

	@Test
	void bothSidesReadEachOthersFramesInOrder() {
		for (int i = 0; i < 10; i++) {
			assertThat(decrypt(this.acceptor, encrypt(this.opener, "question " + i))).isEqualTo("question " + i);
			assertThat(decrypt(this.opener, encrypt(this.acceptor, "answer " + i))).isEqualTo("answer " + i);
		}
	}

	@Test
	void aFrameIsRefusedTwiceOrOutOfOrderOrReflectedOrOnAnotherConnectionOrChanged() {
		byte[] first = encrypt(this.opener, "first");
		assertThat(decrypt(this.acceptor, first)).isEqualTo("first");
		assertThat(decrypt(this.acceptor, first)).isEqualTo("refused");
		connect();
		encrypt(this.opener, "first");
		assertThat(decrypt(this.acceptor, encrypt(this.opener, "second"))).isEqualTo("refused");
		connect();
		assertThat(decrypt(this.opener, encrypt(this.opener, "first"))).isEqualTo("refused");
		connect();
		assertThat(decrypt(this.acceptor, first)).isEqualTo("refused");
		connect();
		byte[] changed = encrypt(this.opener, "first");
		changed[0]++;
		assertThat(decrypt(this.acceptor, changed)).isEqualTo("refused");
		connect();
		assertThat(decrypt(this.acceptor, new byte[ConnectionCipher.OVERHEAD_BYTES])).isEqualTo("refused");
	}

	@Test
	void theSidesAgreeOnAnyKeyThatBothHave() {
		ClusterKey third = Keys.of(5);
		assertThat(agree(List.of(Keys.FIRST), List.of(Keys.FIRST))).isTrue();
		assertThat(agree(List.of(Keys.FIRST), List.of(Keys.SECOND, Keys.FIRST))).isTrue();
		assertThat(agree(List.of(Keys.FIRST, Keys.SECOND), List.of(Keys.SECOND))).isTrue();
		assertThat(agree(List.of(Keys.FIRST, Keys.SECOND), List.of(Keys.SECOND, Keys.FIRST))).isTrue();
		assertThat(agree(List.of(Keys.FIRST, Keys.SECOND), List.of(third, Keys.SECOND))).isTrue();
		assertThat(agree(List.of(Keys.FIRST), List.of(Keys.SECOND))).isFalse();
		assertThat(agree(List.of(Keys.FIRST, Keys.SECOND), List.of(third))).isFalse();
	}

	private boolean agree(List<ClusterKey> openers, List<ClusterKey> acceptors) {
		byte[] first = ConnectionHello.of(openers, this.random);
		byte[] second = ConnectionHello.of(acceptors, this.random);
		ConnectionCipher one = ConnectionHello.agree(openers, first, second, true);
		ConnectionCipher other = ConnectionHello.agree(acceptors, first, second, false);
		assertThat(one == null).isEqualTo(other == null);
		return one != null && other != null && decrypt(other, encrypt(one, "x")).equals("x");
	}

}
