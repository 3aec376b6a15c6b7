package io.gossip.boot.cache;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class EvictionTests {

	private static List<Object> sent(List<byte[]> messages) {
		List<Object> keys = new ArrayList<>();
		messages.forEach((message) -> keys.addAll(Eviction.decode(message).keys()));
		return keys;
	}

	@Test
	void keysOfCommonTypesArriveUnchangedInSmallMessages() {
		List<Object> keys = new ArrayList<>(List.of("ä", "", 7, 7L, -1, Long.MIN_VALUE, new UUID(1, 2)));
		IntStream.range(0, 60).forEach((i) -> keys.add("key-" + i));
		List<byte[]> messages = Eviction.encode("prices", keys, 2);
		assertThat(messages).hasSize(2).allMatch((message) -> message.length <= Eviction.BYTES_MAX);
		assertThat(messages).allMatch((message) -> Eviction.decode(message).cache().equals("prices"));
		assertThat(sent(messages)).isEqualTo(keys);
	}

	@Test
	void otherKeysAndTooManyKeysBecomeOneClear() {
		List<Object> many = new ArrayList<>(IntStream.range(0, 100).mapToObj((i) -> "key-" + i).toList());
		Eviction clear = new Eviction("prices", List.of());
		for (List<Object> keys : List.of(List.<Object>of("a", 1.5), List.<Object>of("x".repeat(201)), many)) {
			assertThat(Eviction.encode("prices", keys, 2)).extracting(Eviction::decode).containsExactly(clear);
		}
	}

	@Test
	void aMessageThatCannotBeReadClearsAllCaches() {
		for (byte[] message : List.of(new byte[0], new byte[] { 5, 'a' }, new byte[] { 1, 'a', 2, 'X', 0 },
				new byte[] { 1, 'a', 0, 'S' }, new byte[] { 1, 'a', 5, 'I', 0 })) {
			assertThat(Eviction.decode(message)).isEqualTo(Eviction.ALL);
		}
	}

}
