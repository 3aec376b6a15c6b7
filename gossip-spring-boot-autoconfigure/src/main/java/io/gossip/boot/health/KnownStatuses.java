package io.gossip.boot.health;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

import io.gossip.config.InvalidSettingException;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.health.contributor.Status;
import org.springframework.core.env.Environment;

/**
 * The health statuses that the application knows: Spring's four, and those in a
 * configured status order. Spring ignores any other when it aggregates health.
 */
final class KnownStatuses {

	private static final String HEALTH = "management.endpoint.health.";

	private final List<String> codes = new ArrayList<>(
			Stream.of(Status.UP, Status.DOWN, Status.OUT_OF_SERVICE, Status.UNKNOWN).map(Status::getCode).toList());

	KnownStatuses(Environment environment) {
		Binder binder = Binder.get(environment);
		addOrder(binder, HEALTH);
		binder.bind(HEALTH + "group", Bindable.mapOf(String.class, Object.class))
			.orElseGet(Map::of)
			.keySet()
			.forEach(
					(group) -> addOrder(binder, HEALTH + "group." + ConfigurationPropertyName.adapt(group, '.') + "."));
	}

	private void addOrder(Binder binder, String prefix) {
		binder.bind(prefix + "status.order", Bindable.listOf(String.class)).ifBound(this.codes::addAll);
	}

	/**
	 * Returns the status that a property names. Like Spring, it ignores case and
	 * separators.
	 * @param property the name without the prefix {@code gossip.}
	 * @throws InvalidSettingException if there is no such status
	 */
	Status find(String property, String code) {
		return this.codes.stream()
			.filter((known) -> uniform(known).equals(uniform(code)))
			.findFirst()
			.map(Status::new)
			.orElseThrow(() -> new InvalidSettingException(property, "'" + code + "'",
					"must be one of the health statuses " + this.codes.stream().distinct().toList()
							+ ". To use another, add it to " + HEALTH + "status.order"));
	}

	private static String uniform(String code) {
		return code.replaceAll("[^\\p{L}\\p{N}]", "").toLowerCase(Locale.ROOT);
	}

}
