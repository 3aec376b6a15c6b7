package io.gossip.boot.values;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;

import io.gossip.spi.Formats;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.bind.Name;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

/** Lists the keys of a bound record, each with its value as an operator would set it. */
final class RecordKeys {

	/** Ends the walk through a type that contains itself. */
	private static final int MAX_DEPTH = 8;

	private static final String MASK = "******";

	private final SortedMap<String, @Nullable String> texts = new TreeMap<>();

	/** The types of the absent objects that are being listed. */
	private final List<Class<?>> absent = new ArrayList<>();

	private final RecordBinder.Bound<?> bound;

	private final Converters converters;

	/** Whether a converted object is listed by its fields instead of its text. */
	private final boolean isByParts;

	private RecordKeys(RecordBinder.Bound<?> bound, Converters converters, boolean isByParts) {
		this.isByParts = isByParts;
		this.bound = bound;
		this.converters = converters;
	}

	static SortedMap<String, @Nullable String> of(String prefix, RecordBinder.Bound<?> bound, Converters converters) {
		return new RecordKeys(bound, converters, /* isByParts= */ false).list(prefix);
	}

	/** Lists the keys, and masks each converted text that has a secret part. */
	static SortedMap<String, @Nullable String> of(String prefix, RecordBinder.Bound<?> bound, Converters converters,
			BiPredicate<String, String> isSecret) {
		SortedMap<String, @Nullable String> keys = of(prefix, bound, converters);
		new RecordKeys(bound, converters, /* isByParts= */ true).list(prefix).forEach((part, value) -> {
			if (value != null && !value.equals(keys.get(part)) && isSecret.test(part, value)) {
				keys.replaceAll((key, text) -> (text != null && isAtOrBelow(part, key)) ? MASK : text);
			}
		});
		return keys;
	}

	private static boolean isAtOrBelow(String part, String key) {
		return part.equals(key) || part.startsWith(key + ".") || part.startsWith(key + "[");
	}

	private SortedMap<String, @Nullable String> list(String prefix) {
		add(prefix, this.bound.settings().getClass(), this.bound.settings(), 0);
		return this.texts;
	}

	/** Returns whether a type has no keys of its own, unless it is a map or a list. */
	static boolean isPlain(Class<?> type) {
		return BeanUtils.isSimpleValueType(type) || type.getName().startsWith("java.")
				|| type.getName().startsWith("org.springframework.util.");
	}

	private void add(String key, Class<?> declared, @Nullable Object value, int depth) {
		if (depth > MAX_DEPTH) {
			return;
		}
		Class<?> type = (value != null) ? value.getClass() : declared;
		if (!this.isByParts && this.bound.texts().containsKey(value)) {
			this.texts.put(key, this.bound.texts().get(value));
		}
		else if (value instanceof Optional<?> optional) {
			add(key, Object.class, optional.orElse(null), depth);
		}
		else if (value instanceof Map<?, ?> map && !map.isEmpty()) {
			map.forEach((name, entry) -> add(key + elementOf(name, entry), Object.class, entry, depth + 1));
		}
		else if (value instanceof Collection<?> || (value != null && type.isArray())) {
			addAll(key, (value instanceof Collection<?> all) ? all.toArray() : ObjectUtils.toObjectArray(value), depth);
		}
		else if (isPlain(type) || type.isArray() || value instanceof Map) {
			this.texts.put(key, (value == null || value instanceof Map) ? null : Formats.settingValue(value));
		}
		else if (!this.isByParts && depth > 0 && !this.bound.results().contains(value)
				&& (this.converters.creates(declared) || this.converters.creates(type))) {
			// The value is absent, or the record's constructor has made it without a
			// text.
			this.texts.put(key, null);
		}
		else if (value != null) {
			addFields(key, type, value, depth);
		}
		else if (!this.absent.contains(type)) {
			this.absent.add(type);
			addFields(key, type, null, depth);
			this.absent.remove(type);
		}
	}

	/**
	 * Spring takes the whole rest of a key as that of a map only if its values are enums
	 * or of the package {@code java.lang}.
	 */
	private String elementOf(Object name, @Nullable Object entry) {
		String text = textOf(name);
		boolean isSingle = entry == null || entry instanceof Enum
				|| entry.getClass().getName().startsWith("java.lang.");
		return (text.contains(".") && !isSingle) ? "[" + text + "]" : "." + text;
	}

	private String textOf(Object value) {
		String text = this.bound.texts().get(value);
		return (text != null) ? text : Formats.settingValue(value);
	}

	/** Returns whether an element can be written in a comma-separated list. */
	private boolean fitsInLine(Object element) {
		String text = this.isByParts ? null : this.bound.texts().get(element);
		return (text != null) ? !text.contains(",") : isPlain(element.getClass()) && !(element instanceof Map);
	}

	private void addAll(String key, @Nullable Object[] elements, int depth) {
		List<Object> present = Arrays.stream(elements).filter(Objects::nonNull).toList();
		if (present.stream().allMatch(this::fitsInLine)) {
			this.texts.put(key, Formats.settingValue(present.stream().map(this::textOf).toList()));
			return;
		}
		for (int i = 0; i < elements.length; i++) {
			add(key + "[" + i + "]", Object.class, elements[i], depth + 1);
		}
	}

	/** An object's own text is never used, because it may contain a secret. */
	private void addFields(String key, Class<?> type, @Nullable Object value, int depth) {
		ReflectionUtils.doWithFields(type,
				(field) -> add(key + "." + nameOf(field), field.getType(),
						(value != null) ? ReflectionUtils.getField(field, value) : null, depth + 1),
				(field) -> !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic()
						&& field.trySetAccessible());
	}

	static String nameOf(Field field) {
		Name name = field.getAnnotation(Name.class);
		return DataObjectPropertyName.toDashedForm((name != null) ? name.value() : field.getName());
	}

}
