package io.gossip.boot;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonValue;
import io.gossip.Codec;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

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

	private static <T> String roundTrip(Class<T> type, T payload) {
		byte[] bytes = JsonCodec.of(type).encode(payload);
		assertThat(JsonCodec.of(type).decode(bytes)).usingRecursiveComparison()
			.withStrictTypeChecking()
			.isEqualTo(payload);
		return new String(bytes, StandardCharsets.UTF_8);
	}

	@Test
	void aSealedPayloadTravelsByTheSimpleNamesOfItsSubtypes() {
		assertThat(roundTrip(BidEvent.class, new Placed(5, new Automatic())))
			.isEqualTo("{\"@type\":\"Placed\",\"cents\":5,\"reason\":{\"@type\":\"Automatic\"}}");
		assertThat(roundTrip(BidEvent.class, new Closed())).isEqualTo("{\"@type\":\"Closed\"}");
		assertThat(roundTrip(BidEvent.class, Notice.SOLD)).isEqualTo("[\"Notice\",\"SOLD\"]");
		assertThat(roundTrip(Shape.class, new Circle("c"))).contains("Circle");
	}

	@Test
	void theCodecOfOneSubtypeReadsItsOwnMessagesButNotThoseOfItsSiblings() {
		Codec<BidEvent> family = JsonCodec.of(BidEvent.class);
		Codec<Placed> subtype = JsonCodec.of(Placed.class);
		Placed placed = new Placed(5, new Automatic());
		assertThat(subtype.decode(family.encode(placed))).isEqualTo(placed);
		assertThatRuntimeException().isThrownBy(() -> subtype.decode(family.encode(new Closed())))
			.withMessageContainingAll("Closed", "Placed");
		assertThatRuntimeException().isThrownBy(() -> JsonCodec.of(Closed.class).decode(family.encode(placed)));
		byte[] renamed = JsonCodec.of(Renamed.class).encode(new Renamed.One(1));
		assertThatRuntimeException().isThrownBy(() -> JsonCodec.of(Renamed.Two.class).decode(renamed));
		assertThat(decode("{\"@type\":\"price\",\"item\":\"tea\"}").item()).as("of no family").isEqualTo("tea");
	}

	@Test
	void aTypePropertyThatNamesNoSiblingIsStillIgnored() {
		assertThat(roundTrip(Visible.class, new Visible.One(1))).contains("\"@type\":\"first\"");
		byte[] bytes = JsonCodec.of(Renamed.class).encode(new Renamed.One(1));
		assertThat(JsonCodec.of(Renamed.One.class).decode(bytes)).isEqualTo(new Renamed.One(1));
	}

	@Test
	void aSealedComponentTravelsWhereverItIsNested() {
		Placed placed = new Placed(5, new Manual("kim"));
		Log log = new Log(List.of(placed, new Closed()), Map.of("a", Notice.UNSOLD), Optional.of(new Automatic()),
				placed);
		assertThat(JsonCodec.of(Log.class).decode(JsonCodec.of(Log.class).encode(log))).isEqualTo(log);
		assertThat(roundTrip(Parcel.class, new Parcel(new Box<>(new Automatic())))).contains("Box", "Automatic");
		assertThat(roundTrip(Named.class, new Named.Two(new Automatic()))).contains("kind", "Automatic");
	}

	@Test
	void whatJacksonReadsByItselfKeepsItsBytes() {
		Readable all = new Readable(ZoneId.of("Europe/Berlin"), ByteBuffer.wrap(new byte[] { 1 }), new Created.One(1),
				new Aliased.One(2), new Named.One(3), new Manual("kim"), List.of(new Closed()));
		Map.of(Readable.class, all, ZoneId.class, all.zone(), ByteBuffer.class, all.bytes(), Created.class,
				all.created(), Aliased.class, all.aliased(), Named.class, all.named(), Closed.class, new Closed(),
				Object.class, "text", List.class, List.of(1))
			.forEach(JsonCodecTests::assertThatItKeepsItsBytes);
	}

	private static <T> void assertThatItKeepsItsBytes(Class<T> type, Object payload) {
		byte[] plain = JsonMapper.shared().writerFor(type).writeValueAsBytes(payload);
		assertThat(JsonCodec.of(type).encode(type.cast(payload))).asString()
			.isEqualTo(new String(plain, StandardCharsets.UTF_8));
		assertThat(JsonCodec.of(type).decode(plain)).isEqualTo(payload);
	}

	@Test
	void aTypeThatPropertiesHandleThemselvesKeepsItsBytes() {
		assertThatItKeepsItsBytes(Annotated.class,
				new Annotated(new Twins.Left.Same(), List.of(new Manual("kim")), null));
	}

	@Test
	void theClassOfAListOrOfKeysDoesNotKeepTheElementsFromTravelling() {
		assertThat(roundTrip(Linked.class, new Linked(new ArrayDeque<>(List.of(new Automatic())), null)))
			.contains("Automatic");
	}

	@Test
	void aSealedTypeWithAValueOfItsOwnCanBePublishedAsThatValue() {
		assertThat(JsonCodec.of(Money.class).encode(new Money.Euros("E3"))).asString().isEqualTo("\"E3\"");
	}

	@Test
	void anInterfaceWithGettersCanBePublished() {
		assertThat(JsonCodec.of(Priced.class).encode(() -> 3)).asString().isEqualTo("{\"cents\":3}");
	}

	@ParameterizedTest
	@ValueSource(classes = { Marker.class, Twins.class, Cradle.class })
	void aTypeWhoseMessagesCouldNotBeToldApartIsRefused(Class<?> type) {
		assertThatIllegalArgumentException().isThrownBy(() -> JsonCodec.of(type))
			.withMessageContainingAll("@JsonTypeInfo", (type == Marker.class) ? "Marker" : "'Same'");
	}

	@Test
	void aTimeKeepsItsOffsetButNotTheNameOfItsZone() {
		OffsetDateTime time = OffsetDateTime.parse("2027-03-01T00:30+01:00");
		Codec<Due> dues = JsonCodec.of(Due.class);
		assertThat(dues.decode(dues.encode(new Due(time, time.atZoneSameInstant(ZoneId.of("Europe/Berlin"))))))
			.isEqualTo(new Due(time, time.toZonedDateTime()));
	}

	@Test
	void aGivenMapperNamesNoSubtypes() {
		assertThat(JsonCodec.of(BidEvent.class, JsonMapper.shared()).encode(new Closed())).asString().isEqualTo("{}");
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

	sealed interface BidEvent {

	}

	record Placed(int cents, Reason reason) implements BidEvent {
	}

	sealed interface Ended extends BidEvent {

	}

	record Closed() implements Ended {
	}

	enum Notice implements Ended {

		SOLD {
		},
		UNSOLD {
		}

	}

	sealed interface Reason {

	}

	record Manual(String user) implements Reason {
	}

	record Automatic() implements Reason {
	}

	record Box<T>(T content) implements Wrapper<T> {
	}

	sealed interface Wrapper<T> {

	}

	record Log(List<BidEvent> all, Map<String, Ended> ends, Optional<Reason> reason, Placed first) {
	}

	record Parcel(Wrapper<Reason> wrapper) {
	}

	abstract static sealed class Shape {

		private final String name;

		Shape(String name) {
			this.name = name;
		}

		public String getName() {
			return this.name;
		}

	}

	static final class Circle extends Shape {

		@JsonCreator
		Circle(@JsonProperty("name") String name) {
			super(name);
		}

	}

	sealed interface Created {

		@JsonCreator
		static Created of(@JsonProperty("id") int id) {
			return new One(id);
		}

		@JsonProperty
		int id();

		record One(int id) implements Created {
		}

	}

	@JsonDeserialize(as = Aliased.One.class)
	sealed interface Aliased {

		@JsonProperty
		int id();

		record One(int id) implements Aliased {
		}

	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, visible = true)
	sealed interface Visible {

		@JsonTypeName("first")
		record One(int id) implements Visible {
		}

	}

	sealed interface Renamed {

		@JsonTypeName("first")
		record One(int id) implements Renamed {
		}

		record Two() implements Renamed {
		}

	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
	sealed interface Named {

		@JsonTypeName("one")
		record One(int id) implements Named {
		}

		record Two(Reason reason) implements Named {
		}

	}

	record Readable(ZoneId zone, ByteBuffer bytes, Created created, Aliased aliased, Named named,
			@JsonDeserialize(as = Manual.class) Reason reason,
			@JsonDeserialize(contentAs = Closed.class) List<Ended> ends) {
	}

	record Annotated(@JsonTypeInfo(use = JsonTypeInfo.Id.MINIMAL_CLASS) Twins twin,
			@JsonDeserialize(contentAs = Manual.class) List<Reason> reasons, Reason absent) {
	}

	record Linked(@JsonDeserialize(as = ArrayDeque.class) Collection<Reason> reasons,
			@JsonDeserialize(keyAs = String.class) Map<Object, Reason> byKey) {
	}

	sealed interface Money {

		@JsonValue
		String text();

		record Euros(String text) implements Money {
		}

	}

	interface Marker {

	}

	interface Priced {

		int getCents();

	}

	sealed interface Twins {

		interface Left {

			record Same() implements Twins {
			}

		}

		record Same() implements Twins {
		}

	}

	record Cradle(List<Twins> twins) {
	}

	record Due(OffsetDateTime time, ZonedDateTime zoned) {
	}

}
