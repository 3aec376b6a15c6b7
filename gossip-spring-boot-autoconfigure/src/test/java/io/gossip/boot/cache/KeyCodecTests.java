package io.gossip.boot.cache;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import io.gossip.testing.Fuzz;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.cache.interceptor.SimpleKey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class KeyCodecTests {

	private final KeyCodec codec = new KeyCodec();

	static Stream<Object> keys() {
		return Stream.of("ä\0\ud800", "", 7, 7L, (short) 7, 1.5, 'c', true, new BigDecimal("1.50"), new UUID(1, 2),
				LocalDate.of(2026, 1, 2), Size.LARGE, new Item("tea", 2, Size.SMALL), new Item(null, 0, null),
				SimpleKey.EMPTY, new SimpleKey("a", null, 1L, new Item("tea", 2, Size.LARGE)), List.of(1, Size.SMALL));
	}

	@ParameterizedTest
	@MethodSource("keys")
	void aKeyArrivesAsAnEqualOne(Object key) {
		this.codec.use(key);
		assertThat(this.codec.decode(KeyCodec.encode(key))).isEqualTo(key).hasSameHashCodeAs(key);
	}

	@Test
	void aClassThatThisInstanceHasNotUsedIsNotLookedUp() {
		this.codec.use("text");
		for (Object key : List.of(new Item("tea", 2, null), Size.SMALL)) {
			assertThatIllegalArgumentException().isThrownBy(() -> this.codec.decode(KeyCodec.encode(key)))
				.withMessageContaining("has not used its class");
		}
	}

	@Test
	void aRecordWhoseComponentsADeploymentHasSwappedIsUnknown() {
		record Route(String from, String to) {
		}
		this.codec.use(new Route("a", "b"));
		String sent = new String(KeyCodec.encode(new Route("a", "b")).array(), StandardCharsets.ISO_8859_1);
		ByteBuffer swapped = StandardCharsets.ISO_8859_1.encode(sent.replace("from,to", "to,from"));
		assertThatIllegalArgumentException().isThrownBy(() -> this.codec.decode(swapped));
	}

	@Test
	void otherKeysAreRefusedWithTheReason() {
		assertThatIllegalArgumentException().isThrownBy(() -> KeyCodec.encode(new SimpleKey(1, new int[0])))
			.withMessageContaining("int[] is not supported");
		assertThatIllegalArgumentException().isThrownBy(() -> KeyCodec.encode("x".repeat(70_000)))
			.withMessageContaining("more than 4096 bytes");
	}

	@Test
	void aReceivedKeyHasTheSameLimitAsASentOne() {
		Invalidation longest = new Invalidation(null, List.of(KeyCodec.encode("x".repeat(4093))));
		assertThat(Invalidation.CODEC.decode(Invalidation.CODEC.encode(longest))).isEqualTo(longest);
		byte[] longer = Invalidation.CODEC.encode(new Invalidation(null, List.of(ByteBuffer.allocate(4097))));
		assertThatIllegalArgumentException().isThrownBy(() -> Invalidation.CODEC.decode(longer));
	}

	@Test
	void everySavedInputOfTheFuzzerIsRefusedOrValid() throws IOException {
		Fuzz.replay("cache", FuzzedInvalidations::fuzzerTestOneInput);
	}

	private enum Size {

		SMALL, LARGE {
		}

	}

	private record Item(String name, int count, Size size) {
	}

}
