package io.gossip.internal.protocol.broadcast;

import java.util.List;
import java.util.stream.LongStream;

import io.gossip.internal.protocol.wire.WireReader;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class SeenBroadcastsTests {

	private final SeenBroadcasts heard = new SeenBroadcasts(3, 1000);

	@Test
	void broadcastsDifferByOriginInstanceNumberAndContent() {
		assertThat(List.of(key(1, 1, 1, 1), key(2, 1, 1, 1), key(1, 2, 1, 1), key(1, 1, 2, 1), key(1, 1, 1, 2)))
			.doesNotHaveDuplicates()
			.contains(key(1, 1, 1, 1));
	}

	@Test
	void aBroadcastIsRememberedForTheRetentionTime() {
		this.heard.add(0, 1);
		this.heard.add(999, 2);
		assertThat(this.heard.contains(1)).isTrue();
		this.heard.add(1000, 3);
		assertThat(this.heard.contains(1)).isFalse();
	}

	@Test
	void aFullSetForgetsItsOldestBroadcast() {
		LongStream.rangeClosed(1, 4).forEach((key) -> this.heard.add(0, key));
		assertThat(LongStream.rangeClosed(1, 4).filter(this.heard::contains)).containsExactly(2L, 3L, 4L);
	}

	private static long key(long origin, int startId, int number, int content) {
		return SeenBroadcasts.keyOf(origin, startId, number,
				new WireReader().wrap(new byte[] { (byte) content }, 0, 1));
	}

}
