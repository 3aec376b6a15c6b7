package io.gossip.internal.crypto;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class StreamSealTests {

	private final SplittableRandom random = new SplittableRandom(1);

	private final byte[] opened = new byte[256];

	private StreamSeal opener;

	private StreamSeal acceptor;

	StreamSealTests() {
		connect();
	}

	private void connect() {
		List<ClusterKey> keys = List.of(Keys.FIRST);
		byte[] first = StreamHello.of(keys, this.random);
		byte[] second = StreamHello.of(keys, this.random);
		this.opener = Objects.requireNonNull(StreamHello.agree(keys, first, second, true));
		this.acceptor = Objects.requireNonNull(StreamHello.agree(keys, first, second, false));
	}

	private static byte[] seal(StreamSeal side, String text) {
		byte[] target = new byte[256];
		return Arrays.copyOf(target, side.seal(text.getBytes(StandardCharsets.US_ASCII), 0, text.length(), target));
	}

	private String open(StreamSeal side, byte[] frame) {
		int length = side.open(frame, 0, frame.length, this.opened);
		return (length < 0) ? "refused" : new String(this.opened, 0, length, StandardCharsets.US_ASCII);
	}

	@Test
	void bothSidesReadEachOthersFramesInOrder() {
		for (int i = 0; i < 10; i++) {
			assertThat(open(this.acceptor, seal(this.opener, "question " + i))).isEqualTo("question " + i);
			assertThat(open(this.opener, seal(this.acceptor, "answer " + i))).isEqualTo("answer " + i);
		}
	}

	@Test
	void aFrameIsRefusedTwiceOrOutOfOrderOrReflectedOrOnAnotherStreamOrChanged() {
		byte[] first = seal(this.opener, "first");
		assertThat(open(this.acceptor, first)).isEqualTo("first");
		assertThat(open(this.acceptor, first)).isEqualTo("refused");
		connect();
		seal(this.opener, "first");
		assertThat(open(this.acceptor, seal(this.opener, "second"))).isEqualTo("refused");
		connect();
		assertThat(open(this.opener, seal(this.opener, "first"))).isEqualTo("refused");
		connect();
		assertThat(open(this.acceptor, first)).isEqualTo("refused");
		connect();
		byte[] changed = seal(this.opener, "first");
		changed[0]++;
		assertThat(open(this.acceptor, changed)).isEqualTo("refused");
		connect();
		assertThat(open(this.acceptor, new byte[StreamSeal.OVERHEAD_BYTES])).isEqualTo("refused");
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
		byte[] first = StreamHello.of(openers, this.random);
		byte[] second = StreamHello.of(acceptors, this.random);
		StreamSeal one = StreamHello.agree(openers, first, second, true);
		StreamSeal other = StreamHello.agree(acceptors, first, second, false);
		assertThat(one == null).isEqualTo(other == null);
		return one != null && other != null && open(other, seal(one, "x")).equals("x");
	}

}
