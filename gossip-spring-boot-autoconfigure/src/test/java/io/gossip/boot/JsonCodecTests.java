package io.gossip.boot;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

import io.gossip.Codec;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

class JsonCodecTests {

	private final Codec<Price> codec = JsonCodec.of(Price.class);

	private Price decode(String json) {
		return this.codec.decode(json.getBytes(StandardCharsets.UTF_8));
	}

	@Test
	void aPayloadIsPlainJson() {
		byte[] bytes = this.codec.encode(new Price("tea", 3, true));
		assertThat(bytes).asString(StandardCharsets.UTF_8)
			.isEqualTo("{\"item\":\"tea\",\"netCents\":3,\"onSale\":true}");
		assertThat(this.codec.decode(bytes)).isEqualTo(new Price("tea", 3, true));
	}

	@Test
	void thePropertiesOfANewerVersionAreIgnored() {
		assertThat(decode("{\"item\":\"tea\",\"netCents\":3,\"onSale\":true,\"currency\":\"EUR\"}"))
			.isEqualTo(new Price("tea", 3, true));
	}

	@Test
	void thePropertiesThatAnOlderVersionLacksAreNullZeroOrFalse() {
		assertThat(decode("{}")).isEqualTo(new Price(null, 0, false));
	}

	@Test
	void aGivenMapperDecidesTheFormat() {
		Codec<Price> own = JsonCodec.of(Price.class,
				JsonMapper.builder().propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE).build());
		byte[] bytes = own.encode(new Price("tea", 3, true));
		assertThat(bytes).asString(StandardCharsets.UTF_8).contains("\"net_cents\":3");
		assertThat(own.decode(bytes)).isEqualTo(new Price("tea", 3, true));
	}

	@Test
	void withoutJacksonTheErrorNamesTheStarterToAdd() throws Exception {
		URL[] classPath = Stream.of(JsonCodec.class, Codec.class, Assert.class)
			.map((type) -> type.getProtectionDomain().getCodeSource().getLocation())
			.toArray(URL[]::new);
		try (URLClassLoader loader = new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader())) {
			// Unlike reflection, a method handle links only this method, as a call does.
			MethodHandle of = MethodHandles.publicLookup()
				.findStatic(loader.loadClass(JsonCodec.class.getName()), "of",
						MethodType.methodType(loader.loadClass(Codec.class.getName()), Class.class));
			assertThatIllegalStateException().isThrownBy(() -> of.invoke(String.class))
				.withMessageContaining("add org.springframework.boot:spring-boot-starter-jackson");
		}
	}

	record Price(@Nullable String item, int netCents, boolean onSale) {
	}

}
