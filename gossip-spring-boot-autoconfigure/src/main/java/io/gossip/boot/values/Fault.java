package io.gossip.boot.values;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.validation.BindValidationException;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.convert.ConversionException;
import org.springframework.validation.FieldError;
import org.springframework.validation.ObjectError;

/**
 * What the failure of a binding says about its keys.
 *
 * @param keys keys of which at least one is invalid
 * @param reason why
 */
record Fault(Set<String> keys, String reason) {

	/** Returns those of some keys to which a failure points, in independent groups. */
	static List<Fault> allOf(RuntimeException failure, Set<String> keys) {
		if (!(failure instanceof BindException bind)) {
			return List.of();
		}
		ConfigurationProperty property = bind.getProperty();
		if (bind.getCause() instanceof ConversionException && property != null
				&& property.getValue() instanceof ValueSource.Literal literal && keys.contains(literal.key())) {
			return List.of(new Fault(Set.of(literal.key()), reasonOf(failure)));
		}
		Map<ConfigurationPropertyName, String> places = new TreeMap<>();
		if (bind.getCause() instanceof BindValidationException invalid) {
			for (ObjectError error : invalid.getValidationErrors()) {
				places.merge(placeOf(error), describe(error),
						(first, second) -> Stream.of(first, second).sorted().collect(Collectors.joining(", ")));
			}
		}
		else {
			places.put(bind.getName(), reasonOf(failure));
		}
		Map<String, ConfigurationPropertyName> names = new TreeMap<>();
		keys.forEach((key) -> names.put(key, ValueSource.nameOf(key)));
		List<Fault> faults = new ArrayList<>();
		places.forEach((place, reason) -> {
			Set<String> below = new TreeSet<>();
			names.forEach((key, name) -> {
				if (place.equals(name) || place.isAncestorOf(name)) {
					below.add(key);
				}
			});
			if (!below.isEmpty()) {
				faults.add(new Fault(below, reason));
			}
		});
		return faults;
	}

	private static String describe(ObjectError error) {
		return ((error instanceof FieldError field) ? field.getField() + " " : "") + error.getDefaultMessage();
	}

	static String reasonOf(RuntimeException failure) {
		Throwable cause = NestedExceptionUtils.getMostSpecificCause(failure);
		if (cause instanceof BindValidationException invalid) {
			return String.join(", ",
					invalid.getValidationErrors().getAllErrors().stream().map(Fault::describe).sorted().toList());
		}
		return (cause instanceof NumberFormatException) ? "not a valid number"
				: Objects.requireNonNullElse(cause.getMessage(), cause.toString());
	}

	private static ConfigurationPropertyName placeOf(ObjectError error) {
		return ConfigurationPropertyName
			.adapt(error.getObjectName() + ((error instanceof FieldError field) ? "." + field.getField() : ""), '.');
	}

	/**
	 * Returns whether no other key could make up for the failure that one key has caused.
	 * That is unknown for a constructor, and for a constraint on several components.
	 */
	static boolean isOfKeyAlone(RuntimeException failure, String key) {
		if (!(failure instanceof BindException bind)) {
			return false;
		}
		if (!(bind.getCause() instanceof BindValidationException invalid)) {
			return bind.getCause() instanceof ConversionException || bind.getCause() instanceof UnfitValueException;
		}
		// A constraint on the type may report its violation at one of the components.
		List<String> onType = Stream.of(bind.getTarget().getType().toClass().getAnnotations())
			.map((annotation) -> annotation.annotationType().getSimpleName())
			.toList();
		return invalid.getValidationErrors()
			.getAllErrors()
			.stream()
			.filter((error) -> error instanceof FieldError && !onType.contains(error.getCode()))
			.map(Fault::placeOf)
			.anyMatch((place) -> Spelling.lettersOf(place).equals(Spelling.lettersOf(key))
					|| ValueSource.nameOf(key).isAncestorOf(place));
	}

	/** Thrown for a value that can be converted, but must not be used. */
	static final class UnfitValueException extends IllegalArgumentException {

		private static final long serialVersionUID = 1L;

		UnfitValueException(String reason) {
			super(reason);
		}

	}

}
