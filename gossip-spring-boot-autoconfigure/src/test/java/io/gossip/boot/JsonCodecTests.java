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
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonValue;
import io.gossip.Codec;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.NamedType;

import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

class JsonCodecTests {

	private final Codec<Price> codec = JsonCodec.of(Price.class);

	private Price decode(String json) {
		return decode(Price.class, json);
	}

	private static <T> T decode(Class<T> type, String json) {
		return JsonCodec.of(type).decode(json.getBytes(StandardCharsets.UTF_8));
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
	}

	@ParameterizedTest
	@ValueSource(classes = { Price.class, Placed.class, Order.class, Tolerant.class, Built.class })
	void aSubtypeThatTheReceiverLacksIsUndecodable(Class<?> type) {
		assertThatRuntimeException().isThrownBy(() -> decode(type, "{\"@type\":\"Refunded\",\"cents\":5}"))
			.withMessageContainingAll("Refunded", type.getSimpleName());
	}

	@ParameterizedTest
	@ValueSource(classes = { Placed.class, Tolerant.class, Built.class })
	void aNestedObjectIsReadOnlyUnderItsOwnName(Class<?> type) {
		String json = "[{\"@type\":\"%s\",\"cents\":5}]";
		assertThat((Object[]) decode(type.arrayType(), json.formatted(type.getSimpleName()))).singleElement()
			.hasFieldOrPropertyWithValue("cents", 5);
		assertThatRuntimeException().isThrownBy(() -> decode(type.arrayType(), json.formatted("Refunded")))
			.withMessageContaining("Refunded");
	}

	@ParameterizedTest
	@ValueSource(classes = { Person.class, Extensible.class, Typed.class, Map.class, JsonNode.class, Object.class })
	void aPayloadThatWritesTheTypePropertyItselfReadsItAlsoFromANewerVersion(Class<?> type) {
		for (String json : List.of("{\"@type\":\"person\",\"id\":1}", "{\"@type\":\"person\",\"id\":1,\"age\":2}")) {
			assertThat(JsonMapper.shared().writeValueAsString(decode(type, json))).contains("\"@type\":\"person\"",
					"\"id\":1");
		}
	}

	@Test
	void aPayloadCanIgnoreTheTypePropertyByName() {
		assertThat(decode(Untyped.class, "{\"@type\":\"person\",\"id\":1}")).isEqualTo(new Untyped(1));
	}

	@Test
	void finalFieldsArriveInTheJsonOfEarlierVersions() {
		Order order = new Order();
		order.getItems().add("tea");
		assertThat(roundTrip(Order.class, order))
			.isEqualTo("{\"id\":\"%s\",\"items\":[\"tea\"],\"traces\":[\"%s\"],\"version\":1}".formatted(order.getId(),
					order.traces.getFirst()));
		assertThat(roundTrip(Shipment.class, new Shipment(order))).startsWith("{\"order\":{");
	}

	@Test
	void aFinalCollectionOfASealedTypeNeedsNoAnnotation() {
		Audit audit = new Audit();
		audit.reasons.add(new Manual("kim"));
		assertThat(roundTrip(Audit.class, audit)).contains("Manual");
	}

	@Test
	void aSubtypeIsInspectedOnceAndNotForEachMessage() {
		AtomicInteger inspections = new AtomicInteger();
		JsonMapper mapper = JsonMapper.builder().annotationIntrospector(new JacksonAnnotationIntrospector() {
			@Override
			public List<NamedType> findSubtypes(MapperConfig<?> config,
					tools.jackson.databind.introspect.Annotated annotated) {
				inspections.incrementAndGet();
				return super.findSubtypes(config, annotated);
			}
		}).build();
		Codec<Renamed.One> ones = JsonCodec.of(Renamed.One.class, SealedTypes.addTo(mapper, Renamed.One.class));
		byte[] bytes = JsonCodec.of(Renamed.class).encode(new Renamed.One(1));
		ones.decode(bytes);
		assertThat(inspections.getAndSet(0)).isPositive();
		assertThat(ones.decode(bytes)).isEqualTo(new Renamed.One(1));
		assertThat(inspections).hasValue(0);
	}

	@Test
	void aFinalFieldThatTheClassDerivesCanBeMarkedReadOnly() {
		assertThat(roundTrip(Derived.class, new Derived(3))).isEqualTo("{\"cents\":3,\"reason\":{},\"total\":6}");
	}

	@Test
	void aFinalFieldThatCannotBeRestoredMakesTheMessageUndecodable() {
		Codec<Basket> baskets = JsonCodec.of(Basket.class);
		Basket basket = new Basket();
		basket.items.add(() -> 3);
		byte[] bytes = baskets.encode(basket);
		assertThatRuntimeException().isThrownBy(() -> baskets.decode(bytes)).withMessageContaining("Priced");
	}

	@Test
	void aSubtypeIsReadUnderTheNameThatAnAnnotationGivesIt() {
		assertThat(JsonCodec.of(Listed.One.class).decode(JsonCodec.of(Listed.class).encode(new Listed.One(1))))
			.isEqualTo(new Listed.One(1));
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

	@JsonSubTypes(@JsonSubTypes.Type(value = Listed.One.class, name = "first"))
	sealed interface Listed {

		record One(int id) implements Listed {
		}

	}

	@JsonIgnoreProperties(ignoreUnknown = true)
	record Tolerant(int cents) {
	}

	@JsonIgnoreProperties("@type")
	record Untyped(int id) {
	}

	/** Like a class with Lombok's {@code @Jacksonized}. */
	@JsonDeserialize(builder = Built.Builder.class)
	record Built(int cents) {

		static final class Builder {

			@JsonProperty
			int cents;

			Built build() {
				return new Built(this.cents);
			}

		}

	}

	record Person(int id) {

		@JsonProperty("@type")
		String type() {
			return "person";
		}

	}

	record Extensible(int id) {

		@JsonAnyGetter
		Map<String, String> extensions() {
			return Map.of("@type", "person");
		}

	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, visible = true)
	@JsonTypeName("person")
	record Typed(int id) {
	}

	static final class Order {

		public final List<UUID> traces = List.of(UUID.randomUUID());

		public final int version = 1;

		private final UUID id = UUID.randomUUID();

		private final List<String> items = new ArrayList<>();

		public UUID getId() {
			return this.id;
		}

		public List<String> getItems() {
			return this.items;
		}

	}

	static final class Shipment {

		public final UUID id = UUID.randomUUID();

		public final Order order;

		@JsonCreator
		Shipment(@JsonProperty("order") Order order) {
			this.order = order;
		}

	}

	static final class Derived {

		public final int cents;

		@JsonProperty(access = JsonProperty.Access.READ_ONLY)
		public final Reason reason = new Automatic();

		/** Like a field with Lombok's {@code @Getter(lazy = true)}. */
		@JsonProperty(access = JsonProperty.Access.READ_ONLY)
		private final AtomicReference<Object> total = new AtomicReference<>();

		@JsonCreator
		Derived(@JsonProperty("cents") int cents) {
			this.cents = cents;
		}

		public long getTotal() {
			this.total.compareAndSet(null, 2L * this.cents);
			return (Long) Objects.requireNonNull(this.total.get());
		}

	}

	static final class Audit {

		public final List<Reason> reasons = new ArrayList<>();

	}

	static final class Basket {

		public final List<Priced> items = new ArrayList<>();

	}

	record Due(OffsetDateTime time, ZonedDateTime zoned) {
	}

}
