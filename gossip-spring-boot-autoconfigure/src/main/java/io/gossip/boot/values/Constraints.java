package io.gossip.boot.values;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.validation.Validator;
import org.springframework.validation.beanvalidation.OptionalValidatorFactoryBean;

/** Bean Validation, of which an application may have nothing, or only the annotations. */
final class Constraints {

	static final String REMEDY = "Add org.springframework.boot:spring-boot-starter-validation";

	private static final boolean HAS_API = ClassUtils.isPresent("jakarta.validation.Validation",
			Constraints.class.getClassLoader());

	private Constraints() {
	}

	static Validator[] validators() {
		return HAS_API ? new Validator[] { Provider.VALIDATOR } : new Validator[0];
	}

	/**
	 * Returns the names at or directly below an object whose constraints nobody checks.
	 */
	static List<ConfigurationPropertyName> findUnchecked(ConfigurationPropertyName name, Class<?> type) {
		List<ConfigurationPropertyName> names = new ArrayList<>();
		if (!HAS_API || Provider.IS_PRESENT || RecordKeys.isPlain(type)) {
			return names;
		}
		if (hasConstraint(type)) {
			names.add(name);
		}
		ReflectionUtils.doWithFields(type, (field) -> names.add(name.append(RecordKeys.nameOf(field))),
				(field) -> (RecordKeys.isPlain(field.getType()) || field.getType().isArray())
						&& (hasConstraint(field) || isConstrained(field.getAnnotatedType())));
		return names;
	}

	private static boolean isConstrained(AnnotatedType type) {
		return hasConstraint(type) || (type instanceof AnnotatedParameterizedType generic
				&& Stream.of(generic.getAnnotatedActualTypeArguments()).anyMatch(Constraints::isConstrained));
	}

	private static boolean hasConstraint(AnnotatedElement element) {
		return MergedAnnotations.from(element.getAnnotations()).isPresent("jakarta.validation.Constraint");
	}

	/** This class is loaded only if the API is present. */
	private static final class Provider {

		private static final OptionalValidatorFactoryBean VALIDATOR = new OptionalValidatorFactoryBean();

		private static final boolean IS_PRESENT;

		static {
			VALIDATOR.afterPropertiesSet();
			IS_PRESENT = VALIDATOR.supports(Object.class);
		}

	}

}
