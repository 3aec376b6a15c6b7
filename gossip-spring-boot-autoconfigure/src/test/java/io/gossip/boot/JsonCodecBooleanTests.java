package io.gossip.boot;

import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonAlias;
import io.gossip.Codec;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonNaming;
import tools.jackson.databind.annotation.JsonPOJOBuilder;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** The classes have the members that Lombok generates. */
class JsonCodecBooleanTests {

	static Stream<Object> payloads() {
		Getter getter = new Getter();
		getter.isActive = true;
		Getter child = new Child();
		child.isActive = true;
		Data data = new Data();
		data.setActive(true);
		return Stream.of(new Value(true, 1), new Jacksonized.Builder().isActive(true).build(), getter, child, data,
				new Wrapper(true, 1), new Component(true), new Both(true, false), new Snake(true, 1),
				new Prefixed(true));
	}

	@ParameterizedTest
	@MethodSource("payloads")
	@SuppressWarnings("unchecked")
	<T> void aBooleanArrivesAsTrueInTheJsonThatJacksonWrites(T payload) {
		Codec<T> codec = JsonCodec.of((Class<T>) payload.getClass());
		byte[] sent = codec.encode(payload);
		assertThat(new String(sent, StandardCharsets.UTF_8)).isEqualTo(JsonMapper.shared().writeValueAsString(payload));
		assertThat(codec.decode(sent)).usingRecursiveComparison().isEqualTo(payload);
	}

	public static final class Value {

		private final boolean isActive;

		private final int id;

		public Value(boolean isActive, int id) {
			this.isActive = isActive;
			this.id = id;
		}

		public boolean isActive() {
			return this.isActive;
		}

		public int getId() {
			return this.id;
		}

	}

	@JsonDeserialize(builder = Jacksonized.Builder.class)
	static final class Jacksonized {

		private final boolean isActive;

		Jacksonized(boolean isActive) {
			this.isActive = isActive;
		}

		public boolean isActive() {
			return this.isActive;
		}

		@JsonPOJOBuilder(withPrefix = "")
		static class Builder {

			private boolean isActive;

			public Builder isActive(boolean isActive) {
				this.isActive = isActive;
				return this;
			}

			public Jacksonized build() {
				return new Jacksonized(this.isActive);
			}

		}

	}

	@JsonDeserialize(builder = Prefixed.Builder.class)
	static final class Prefixed {

		private final boolean isActive;

		Prefixed(boolean isActive) {
			this.isActive = isActive;
		}

		public boolean isActive() {
			return this.isActive;
		}

		@JsonPOJOBuilder(withPrefix = "with")
		static class Builder {

			private boolean isActive;

			public Builder withIsActive(boolean isActive) {
				this.isActive = isActive;
				return this;
			}

			public Prefixed build() {
				return new Prefixed(this.isActive);
			}

		}

	}

	static class Getter {

		private boolean isActive;

		public boolean isActive() {
			return this.isActive;
		}

	}

	static class Child extends Getter {

	}

	static class Data {

		private boolean isActive;

		public boolean isActive() {
			return this.isActive;
		}

		public void setActive(boolean isActive) {
			this.isActive = isActive;
		}

	}

	public static final class Wrapper {

		private final Boolean isActive;

		private final int id;

		public Wrapper(Boolean isActive, int id) {
			this.isActive = isActive;
			this.id = id;
		}

		public Boolean getIsActive() {
			return this.isActive;
		}

		public int getId() {
			return this.id;
		}

	}

	record Component(boolean isActive) {
	}

	/** Lombok generates one getter for the two fields. */
	public static final class Both {

		private final boolean active;

		final boolean isActive;

		public Both(boolean active, boolean isActive) {
			this.active = active;
			this.isActive = isActive;
		}

		public boolean isActive() {
			return this.active;
		}

	}

	@JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
	public static final class Snake {

		private final boolean isOnSale;

		private final int id;

		public Snake(@JsonAlias("reduced") boolean isOnSale, int id) {
			this.isOnSale = isOnSale;
			this.id = id;
		}

		public boolean isOnSale() {
			return this.isOnSale;
		}

		public int getId() {
			return this.id;
		}

	}

}
