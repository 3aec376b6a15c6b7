package io.gossip.boot;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.AbstractDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedConstructor;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotationIntrospectorPair;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.NamedType;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.bean.BeanSerializerBase;
import tools.jackson.databind.ser.impl.UnknownSerializer;
import tools.jackson.databind.util.Converter;

import org.springframework.util.Assert;
import org.springframework.util.StringUtils;

/**
 * Lets the sealed types of a payload travel with the simple names of their subtypes, if
 * Jackson cannot read them otherwise. It finds them by watching which deserializers
 * Jackson builds, so that whatever has a creator, an annotation or a module keeps its
 * JSON.
 */
@SuppressWarnings("serial") // no mapper of a codec is ever serialized
final class SealedTypes {

	private static final JsonTypeInfo.Value BY_NAME = JsonTypeInfo.Value.construct(JsonTypeInfo.Id.SIMPLE_NAME,
			JsonTypeInfo.As.PROPERTY, null, null, false, null);

	/** The abstract types that Jackson cannot read, each with its subtypes. */
	private final Map<Class<?>, Collection<NamedType>> unreadable = new HashMap<>();

	/** The types for which an annotation chooses the JSON, if only in one place. */
	private final Set<Class<?>> customized = new HashSet<>();

	/** Jackson builds the deserializer of a subtype only for the first such message. */
	private final Deque<JavaType> unvisited = new ArrayDeque<>();

	private boolean isSentEmpty;

	private SealedTypes() {
	}

	/**
	 * Returns a mapper like the given one, which also reads the sealed types of a
	 * payload.
	 */
	static JsonMapper addTo(JsonMapper mapper, Class<?> payload) {
		SealedTypes types = new SealedTypes();
		types.inspect(mapper, payload);
		Assert.isTrue(payload.isSealed() || !types.unreadable.containsKey(payload) || !types.isSentEmpty,
				() -> "Every message of the abstract type " + payload.getName() + " would be sent as {}."
						+ " Make it sealed, or annotate it with @JsonTypeInfo(use = NAME) and @JsonSubTypes");
		types.unreadable.keySet().removeIf((type) -> !type.isSealed() || types.customized.contains(type));
		types.unreadable.forEach(SealedTypes::checkNames);
		AnnotationIntrospector names = new NopAnnotationIntrospector() {

			@Override
			public JsonTypeInfo.@Nullable Value findPolymorphicTypeInfo(MapperConfig<?> config, Annotated element) {
				return (element instanceof AnnotatedClass && types.unreadable.containsKey(element.getRawType()))
						? BY_NAME : null;
			}

		};
		JsonMapper.Builder builder = mapper.rebuild();
		return builder.annotationIntrospector(new AnnotationIntrospectorPair(builder.annotationIntrospector(), names) {

			// They are ignored anyway, but SiblingCheck has to see unknown properties.
			@Override
			public JsonIgnoreProperties.Value findPropertyIgnoralByName(MapperConfig<?> config, Annotated element) {
				return super.findPropertyIgnoralByName(config, element).withoutIgnoreUnknown();
			}

		}).addHandler(new SiblingCheck()).build();
	}

	private void inspect(JsonMapper mapper, Class<?> payload) {
		SimpleModule watcher = new SimpleModule().setDeserializerModifier(new ValueDeserializerModifier() {

			@Override
			public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription.Supplier bean,
					ValueDeserializer<?> deserializer) {
				onDeserializer(config, bean, deserializer);
				bean.get().findProperties().forEach((property) -> onProperty(property, payload));
				return deserializer;
			}

		}).setSerializerModifier(new ValueSerializerModifier() {

			@Override
			public ValueSerializer<?> modifySerializer(SerializationConfig config, BeanDescription.Supplier bean,
					ValueSerializer<?> serializer) {
				SealedTypes.this.isSentEmpty |= bean.getBeanClass() == payload
						&& (serializer instanceof UnknownSerializer
								|| (serializer instanceof BeanSerializerBase && !serializer.properties().hasNext()));
				return serializer;
			}

		});
		JsonMapper probe = mapper.rebuild().addModule(watcher).build();
		probe.writerFor(payload);
		Set<JavaType> visited = new HashSet<>();
		for (JavaType type = probe.constructType(payload); type != null; type = this.unvisited.poll()) {
			if (visited.add(type)) {
				probe.readerFor(type);
			}
		}
	}

	private void onDeserializer(DeserializationConfig config, BeanDescription.Supplier bean,
			ValueDeserializer<?> deserializer) {
		boolean isNamed = config.getAnnotationIntrospector()
			.findPolymorphicTypeInfo(config, bean.getClassInfo()) != null;
		if (!isNamed && (!bean.getType().isAbstract() || canCreate(bean, deserializer))) {
			return;
		}
		Collection<NamedType> family = config.getSubtypeResolver()
			.collectAndResolveSubtypesByClass(config, bean.getClassInfo());
		for (NamedType member : family) {
			this.unvisited.add(subtype(config, bean.getType(), member.getType()));
		}
		if (!isNamed) {
			this.unreadable.put(bean.getBeanClass(), family);
		}
		if (bean.get().findJsonValueAccessor() != null || bean.getClassAnnotations().has(JsonSerialize.class)) {
			this.customized.add(bean.getBeanClass());
		}
	}

	private void onProperty(BeanPropertyDefinition property, Class<?> payload) {
		AnnotatedMember member = property.getPrimaryMember();
		if (member == null) {
			return;
		}
		JavaType type = property.getPrimaryType();
		JsonDeserialize custom = member.getAnnotation(JsonDeserialize.class);
		boolean isCustom = custom != null && (!type.hasContentType() || choosesElements(custom));
		while (type.hasContentType()) {
			type = type.getContentType();
		}
		if ((isCustom || member.hasAnnotation(JsonTypeInfo.class)) && !type.hasRawClass(payload)) {
			this.customized.add(type.getRawClass());
		}
	}

	/**
	 * Jackson takes the constructor of an abstract class for a creator, as that of a
	 * sealed one in Kotlin.
	 */
	private static boolean canCreate(BeanDescription.Supplier bean, ValueDeserializer<?> deserializer) {
		return !(deserializer instanceof AbstractDeserializer) && !(deserializer instanceof BeanDeserializerBase plain
				&& plain.getValueInstantiator().getWithArgsCreator() instanceof AnnotatedConstructor creator
				&& creator.getDeclaringClass() == bean.getBeanClass() && bean.get().getFactoryMethods().isEmpty());
	}

	private static boolean choosesElements(JsonDeserialize container) {
		return container.contentAs() != Void.class || container.using() != ValueDeserializer.None.class
				|| container.contentUsing() != ValueDeserializer.None.class
				|| container.converter() != Converter.None.class
				|| container.contentConverter() != Converter.None.class;
	}

	private static JavaType subtype(DeserializationConfig config, JavaType parent, Class<?> subtype) {
		try {
			return config.getTypeFactory().constructSpecializedType(parent, subtype);
		}
		catch (IllegalArgumentException ex) {
			// Its type arguments do not fit, so it cannot occur here.
			return parent;
		}
	}

	private static void checkNames(Class<?> type, Collection<NamedType> family) {
		Map<String, Class<?>> named = new HashMap<>();
		for (NamedType member : family) {
			String name = member.hasName() ? member.getName() : member.getType().getSimpleName();
			Class<?> other = named.put(name, member.getType());
			if (other != null && StringUtils.hasText(name)) {
				throw new IllegalArgumentException("The subtypes " + other.getName() + " and "
						+ member.getType().getName() + " of " + type.getName() + " would both be sent as '" + name
						+ "'. Rename one, or annotate " + type.getSimpleName()
						+ " with @JsonTypeInfo(use = NAME), and each subtype with @JsonTypeName");
			}
		}
	}

}
