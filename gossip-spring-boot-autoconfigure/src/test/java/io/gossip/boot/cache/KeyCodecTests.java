package io.gossip.boot.cache;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.cache.interceptor.SimpleKey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class KeyCodecTests {

	private final KeyCodec codec = new KeyCodec(getClass().getClassLoader());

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
	void aRecordThatThisInstanceHasNeverUsedIsNotCreated() {
		assertThat(this.codec.decode(KeyCodec.encode(new Item("tea", 2, null)))).isNull();
	}

	@Test
	void aClassThatThisVersionLacksIsAnError() {
		KeyCodec older = new KeyCodec(ClassLoader.getPlatformClassLoader());
		assertThatIllegalArgumentException().isThrownBy(() -> older.decode(KeyCodec.encode(Size.SMALL)));
	}

	@Test
	void otherKeysAreRefusedWithTheReason() {
		assertThatIllegalArgumentException().isThrownBy(() -> KeyCodec.encode(new SimpleKey(1, new int[0])))
			.withMessageContaining("int[] is not supported");
		assertThatIllegalArgumentException().isThrownBy(() -> KeyCodec.encode("x".repeat(70_000)))
			.withMessageContaining("more than 4096 bytes");
	}

	private enum Size {

		SMALL, LARGE {
		}

	}

	private record Item(String name, int count, Size size) {
	}

}
