package io.gossip.boot;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.DeserializationProblemHandler;

/**
 * Keeps the codec for one subtype of a sealed type from reading the others. It would
 * ignore their names as an unknown property, and make up a payload of nulls and zeros.
 */
final class SiblingCheck extends DeserializationProblemHandler {

	private final Class<?> payload;

	private final Set<Class<?>> family = new HashSet<>();

	SiblingCheck(Class<?> payload) {
		this.payload = payload;
		add(payload);
	}

	private void add(Class<?> type) {
		if (this.family.add(type)) {
			Stream.concat(Stream.of(type.getInterfaces()), Stream.ofNullable(type.getSuperclass()))
				.filter(Class::isSealed)
				.forEach(this::add);
			Stream.ofNullable(type.getPermittedSubclasses()).flatMap(Stream::of).forEach(this::add);
		}
	}

	@Override
	public boolean handleUnknownProperty(DeserializationContext context, JsonParser parser,
			ValueDeserializer<?> deserializer, Object beanOrClass, String property) {
		if (property.equals(JsonTypeInfo.Id.SIMPLE_NAME.getDefaultPropertyName())
				&& this.payload == ((beanOrClass instanceof Class) ? beanOrClass : beanOrClass.getClass())
				&& isSibling(parser.getValueAsString(""))) {
			return context.reportInputMismatch(this.payload,
					"Cannot read a %s as a %s. Declare the topic with their sealed type instead",
					parser.getValueAsString(), this.payload.getSimpleName());
		}
		return false;
	}

	private boolean isSibling(String name) {
		return !name.equals(nameOf(this.payload))
				&& this.family.stream().map(SiblingCheck::nameOf).anyMatch(name::equals);
	}

	private static String nameOf(Class<?> type) {
		JsonTypeName name = type.getAnnotation(JsonTypeName.class);
		return (name != null && !name.value().isEmpty()) ? name.value() : type.getSimpleName();
	}

}
