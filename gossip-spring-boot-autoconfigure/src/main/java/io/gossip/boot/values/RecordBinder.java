package io.gossip.boot.values;

import java.io.File;
import java.io.InputStream;
import java.io.Reader;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PlaceholdersResolver;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.bind.validation.BindValidationException;
import org.springframework.boot.context.properties.bind.validation.ValidationBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.ResolvableType;
import org.springframework.core.convert.ConversionException;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.io.Resource;
import org.springframework.util.ClassUtils;
import org.springframework.validation.FieldError;
import org.springframework.validation.ObjectError;
import org.springframework.validation.Validator;
import org.springframework.validation.beanvalidation.OptionalValidatorFactoryBean;

/** Creates a record from cluster values, which are only data, and the environment. */
final class RecordBinder<T> {

	private static final String SOURCE = "cluster values";

	private static final Pattern SEPARATORS = Pattern.compile("[^\\p{L}\\p{N}]");

	/** With these types, whoever can set a value could load code or read files. */
	private static final List<Class<?>> FORBIDDEN = List.of(Class.class, Resource.class, File.class, Path.class,
			URL.class, InputStream.class, Reader.class);

	private static final boolean VALIDATION = ClassUtils.isPresent("jakarta.validation.Validation",
			RecordBinder.class.getClassLoader());

	private final ConfigurableEnvironment environment;

	private final ConfigurationPropertyName prefix;

	private final Class<T> type;

	private final Validator[] validators;

	RecordBinder(ConfigurableEnvironment environment, String prefix, Class<T> type) {
		this.environment = environment;
		this.prefix = ConfigurationPropertyName.of(prefix);
		this.type = type;
		this.validators = VALIDATION ? new Validator[] { BeanValidation.validator() } : new Validator[0];
	}

	/** Returns whether a key begins with the prefix, however it is spelled. */
	boolean covers(String key) {
		return lettersOf(key).startsWith(lettersOf(this.prefix));
	}

	private static String lettersOf(Object name) {
		return SEPARATORS.matcher(name.toString()).replaceAll("").toLowerCase(Locale.ROOT);
	}

	/** Returns the record, or throws an exception if it would not be valid. */
	Bound<T> bind(Map<String, String> values) {
		Map<String, Object> literals = new TreeMap<>();
		values.forEach((key, value) -> literals.put(key, new Literal(key, value)));
		List<ConfigurationPropertySource> sources = new ArrayList<>();
		ConfigurationPropertySources.from(new MapPropertySource(SOURCE, literals)).forEach(sources::add);
		ConfigurationPropertySources.get(this.environment).forEach(sources::add);
		PlaceholdersResolver placeholders = new PropertySourcesPlaceholdersResolver(this.environment);
		Binder binder = new Binder(sources,
				(value) -> (value instanceof Literal literal) ? literal.text : placeholders.resolvePlaceholders(value));
		DataOnly handler = new DataOnly(values.keySet());
		T settings = binder.bindOrCreate(this.prefix, Bindable.of(this.type), handler);
		Map<String, String> ineffective = new TreeMap<>();
		for (String key : values.keySet()) {
			if (!handler.used.contains(key)) {
				handler.components.stream()
					.filter((component) -> isMeantFor(key, component))
					.forEach((component) -> ineffective.put(key, "it has no effect on '" + component
							+ "', because it does not fit that type or another key takes precedence"));
			}
		}
		return new Bound<>(settings, ineffective);
	}

	private static boolean isMeantFor(String key, ConfigurationPropertyName component) {
		return lettersOf(key).equals(lettersOf(component))
				|| component.isAncestorOf(ConfigurationPropertyName.adapt(key, '.'));
	}

	/** Returns those of some keys to which a failure points, in independent groups. */
	static List<Fault> faultsOf(RuntimeException failure, Set<String> keys) {
		if (!(failure instanceof BindException bind)) {
			return List.of();
		}
		ConfigurationProperty property = bind.getProperty();
		if (bind.getCause() instanceof ConversionException && property != null
				&& property.getOrigin() instanceof PropertySourceOrigin origin
				&& keys.contains(origin.getPropertyName())) {
			return List.of(new Fault(Set.of(origin.getPropertyName()), reasonOf(failure)));
		}
		Map<ConfigurationPropertyName, String> places = new TreeMap<>();
		if (bind.getCause() instanceof BindValidationException invalid) {
			for (ObjectError error : invalid.getValidationErrors()) {
				String field = (error instanceof FieldError known) ? "." + known.getField() : "";
				places.merge(ConfigurationPropertyName.adapt(error.getObjectName() + field, '.'), describe(error),
						(first, second) -> Stream.of(first, second).sorted().collect(Collectors.joining(", ")));
			}
		}
		else {
			places.put(bind.getName(), reasonOf(failure));
		}
		Map<String, ConfigurationPropertyName> names = new TreeMap<>();
		keys.forEach((key) -> names.put(key, ConfigurationPropertyName.adapt(key, '.')));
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
					invalid.getValidationErrors()
						.getAllErrors()
						.stream()
						.map(RecordBinder::describe)
						.sorted()
						.toList());
		}
		return (cause instanceof NumberFormatException) ? "not a valid number"
				: Objects.requireNonNullElse(cause.getMessage(), cause.toString());
	}

	@Override
	public String toString() {
		return "'" + this.prefix + "' (" + this.type.getSimpleName() + ")";
	}

	/**
	 * A valid record.
	 *
	 * @param settings the record
	 * @param ineffective the keys that were meant for a component but have not changed
	 * it, with an explanation
	 */
	record Bound<T>(T settings, Map<String, String> ineffective) {
	}

	/** Keys of which at least one is invalid, for the given reason. */
	record Fault(Set<String> keys, String reason) {
	}

	/** A cluster value, which is hidden from the resolver of placeholders. */
	private record Literal(String key, String text) {
	}

	/** Validates, keeps cluster values from forbidden types, and freezes collections. */
	private final class DataOnly extends AbstractBindHandler {

		private final List<ConfigurationPropertyName> names;

		/** The keys whose values have become part of the record. */
		private final Set<String> used = new HashSet<>();

		private final Set<ConfigurationPropertyName> components = new HashSet<>();

		private DataOnly(Set<String> keys) {
			super(new ValidationBindHandler(RecordBinder.this.validators));
			this.names = keys.stream().map((key) -> ConfigurationPropertyName.adapt(key, '.')).toList();
		}

		@Override
		public <V> @Nullable Bindable<V> onStart(ConfigurationPropertyName name, Bindable<V> target,
				BindContext context) {
			if (isForbidden(target.getType(), 0)
					&& this.names.stream().anyMatch((each) -> name.equals(each) || name.isAncestorOf(each))) {
				throw new IllegalArgumentException("a cluster value cannot set a " + target.getType());
			}
			if (RecordBinder.this.prefix.isParentOf(name)) {
				this.components.add(name);
			}
			return super.onStart(name, target, context);
		}

		/** An empty text would silently turn a number or a duration into null. */
		@Override
		public void onFinish(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
				@Nullable Object result) throws Exception {
			if (result == null && this.names.contains(name)) {
				throw new IllegalArgumentException("not a valid " + target.getType().toClass().getSimpleName());
			}
			super.onFinish(name, target, context, result);
		}

		private static boolean isForbidden(ResolvableType type, int depth) {
			return FORBIDDEN.stream().anyMatch((forbidden) -> forbidden.isAssignableFrom(type.toClass()))
					|| (type.isArray() && isForbidden(type.getComponentType(), depth)) || (depth < 4
							&& Arrays.stream(type.getGenerics()).anyMatch((each) -> isForbidden(each, depth + 1)));
		}

		@Override
		public @Nullable Object onSuccess(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
				Object result) {
			Object bound = super.onSuccess(name, target, context, result);
			ConfigurationProperty property = context.getConfigurationProperty();
			if (property != null && property.getName().equals(name) && property.getValue() instanceof Literal literal) {
				this.used.add(literal.key);
			}
			Class<?> declared = target.getType().toClass();
			if (declared == List.class && bound instanceof List<?> list) {
				return Collections.unmodifiableList(list);
			}
			if (declared == Set.class && bound instanceof Set<?> set) {
				return Collections.unmodifiableSet(set);
			}
			return (declared == Map.class && bound instanceof Map<?, ?> map) ? Collections.unmodifiableMap(map) : bound;
		}

	}

	/** This class is loaded only if the Bean Validation API is present. */
	private static final class BeanValidation {

		private static final OptionalValidatorFactoryBean VALIDATOR = new OptionalValidatorFactoryBean();

		static {
			VALIDATOR.afterPropertiesSet();
		}

		static Validator validator() {
			return VALIDATOR;
		}

	}

}
