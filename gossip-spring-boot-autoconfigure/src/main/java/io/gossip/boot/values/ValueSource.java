package io.gossip.boot.values;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;

/**
 * Offers cluster values to one run of a binder. The names of components are relaxed as
 * usual, but the keys of a map are taken exactly, because Spring Boot would give the
 * value of the tenant {@code org:42} or {@code Org-42} to {@code org42}.
 */
final class ValueSource implements IterableConfigurationPropertySource {

	private static final Pattern ELEMENT = Pattern.compile("\\[[^\\]]*]|[^.\\[]+");

	/** An element that Spring Boot leaves as it is, even without brackets. */
	private static final Pattern PLAIN = Pattern.compile("\\[.*|[A-Za-z0-9][\\w-]*");

	private final List<ConfigurationPropertyName> names = new ArrayList<>();

	/** The values whose keys are spellings of one name. */
	private final Map<ConfigurationPropertyName, List<Literal>> spellings = new HashMap<>();

	private final Set<ConfigurationPropertyName> ancestors = new HashSet<>();

	/** The maps that the binder has met, and whether their keys may contain dots. */
	private final Map<ConfigurationPropertyName, Boolean> maps = new HashMap<>();

	/** Those of the maps whose keys are constants, which have several spellings. */
	private final Set<ConfigurationPropertyName> enumMaps = new HashSet<>();

	ValueSource(Map<String, String> values) {
		new TreeMap<>(values).forEach((key, text) -> {
			ConfigurationPropertyName name = nameOf(key);
			this.names.add(name);
			this.spellings.computeIfAbsent(name, (same) -> new ArrayList<>(1)).add(new Literal(key, name, text));
			for (int size = name.getNumberOfElements() - 1; size >= 0; size--) {
				this.ancestors.add(name.chop(size));
			}
		});
	}

	static ConfigurationPropertyName nameOf(String key) {
		return ConfigurationPropertyName.adapt(
				ELEMENT.matcher(key)
					.replaceAll((element) -> Matcher.quoteReplacement(
							PLAIN.matcher(element.group()).matches() ? element.group() : "[" + element.group() + "]")),
				'.');
	}

	/** Takes note of a map, before its entries are bound. */
	void expectMap(ConfigurationPropertyName name, Class<?> keys, boolean hasPlainValues) {
		this.maps.put(name, hasPlainValues);
		Object[] constants = keys.getEnumConstants();
		if (constants != null && Stream.of(constants)
			.map((each) -> Spelling.lettersOf(((Enum<?>) each).name()))
			.distinct()
			.count() == constants.length) {
			this.enumMaps.add(name);
		}
	}

	/** Returns the maps with plain values that the binder has met. */
	Set<ConfigurationPropertyName> plainMaps() {
		Set<ConfigurationPropertyName> plain = new HashSet<>(this.maps.keySet());
		plain.removeIf((name) -> Boolean.FALSE.equals(this.maps.get(name)));
		return plain;
	}

	@Override
	public @Nullable ConfigurationProperty getConfigurationProperty(ConfigurationPropertyName name) {
		// The spelling of a constant by which the binder has found its entry comes first.
		Literal found = find(name, Set.of());
		found = (found != null) ? found : find(name, this.enumMaps);
		return (found != null) ? new ConfigurationProperty(name, found, null) : null;
	}

	private @Nullable Literal find(ConfigurationPropertyName name, Set<ConfigurationPropertyName> relaxedMaps) {
		Literal found = null;
		for (Literal literal : this.spellings.getOrDefault(name, List.of())) {
			// Of several spellings, the canonical one wins.
			if (hasSameMapKeys(literal.name, name, relaxedMaps)
					&& (found == null || literal.key.equals(name.toString()))) {
				found = literal;
			}
		}
		return found;
	}

	/** Returns whether a key is a spelling of a name that the binder has met. */
	boolean isSpellingOf(String key, ConfigurationPropertyName name) {
		return isAtOrBelow(key, name) && nameOf(key).getNumberOfElements() == name.getNumberOfElements();
	}

	/** Returns whether a key begins with a spelling of a name that the binder has met. */
	boolean isAtOrBelow(String key, ConfigurationPropertyName name) {
		ConfigurationPropertyName start = nameOf(key).chop(name.getNumberOfElements());
		return start.equals(name) && hasSameMapKeys(start, name, this.enumMaps);
	}

	private boolean hasSameMapKeys(ConfigurationPropertyName one, ConfigurationPropertyName other,
			Set<ConfigurationPropertyName> relaxedMaps) {
		boolean isInPlainMap = false;
		for (int i = 1; i < one.getNumberOfElements() && !this.maps.isEmpty(); i++) {
			Boolean hasPlainValues = this.maps.get(other.chop(i));
			isInPlainMap |= Boolean.TRUE.equals(hasPlainValues);
			if ((hasPlainValues != null || isInPlainMap) && !relaxedMaps.contains(other.chop(i))
					&& !one.getElement(i, Form.ORIGINAL).equals(other.getElement(i, Form.ORIGINAL))) {
				return false;
			}
		}
		return true;
	}

	@Override
	public ConfigurationPropertyState containsDescendantOf(ConfigurationPropertyName name) {
		return this.ancestors.contains(name) ? ConfigurationPropertyState.PRESENT : ConfigurationPropertyState.ABSENT;
	}

	@Override
	public Stream<ConfigurationPropertyName> stream() {
		return this.names.stream();
	}

	/** A cluster value, which is hidden from the resolver of placeholders. */
	record Literal(String key, ConfigurationPropertyName name, String text) {
	}

}
