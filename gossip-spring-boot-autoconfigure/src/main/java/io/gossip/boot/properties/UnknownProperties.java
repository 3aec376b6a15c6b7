package io.gossip.boot.properties;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToIntBiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.gossip.Internal;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.Setting;
import io.gossip.config.Settings;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.origin.Origin;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.ObjectUtils;

/**
 * Detects unknown {@code gossip.*} properties, such as {@code gossip.seed} or the
 * environment variable {@code GOSSIP_SEED}, which Spring Boot would ignore silently, as
 * it does a variable in a file. Each warning suggests the property that was probably
 * meant.
 *
 * @hidden
 */
@Internal
public final class UnknownProperties {

	private static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of("gossip");

	/** The valid properties that are neither settings nor {@code GossipProperties}. */
	private static final List<String> OTHERS = List.of("gossip.test.isolated", "gossip.test.seed-beans");

	/**
	 * A property is suggested only if it differs from the unknown one in at most this
	 * many letters.
	 */
	private static final int MAX_DISTANCE = 4;

	/**
	 * What other membership libraries call a setting, as a pattern for the end of a name
	 * in lower case and without separators. Spelling alone would not find these.
	 */
	private static final List<Synonym> SYNONYMS = List.of(
			new Synonym("cluster(name|id)|namespace|syncgroup", Settings.CLUSTER),
			new Synonym("(?<!eager)fanout|gossipnodes", AdvancedSettings.GOSSIP_FANOUT),
			new Synonym("(suspicion|suspect|failure|detection)(timeout|mult|multiplier)|acceptableheartbeatpause",
					Settings.TOLERATED_PAUSE),
			new Synonym("(ping|heartbeat)interval|protocolperiod", Settings.PROBE_INTERVAL),
			new Synonym("pingtimeout", AdvancedSettings.PROBE_TIMEOUT),
			new Synonym("indirectchecks|pingreqmembers", AdvancedSettings.INDIRECT_PROBES),
			new Synonym("(sync|pushpull)interval", AdvancedSettings.ANTI_ENTROPY_INTERVAL),
			new Synonym("retransmitmult|repeatmult", AdvancedSettings.MAX_SENDS),
			new Synonym("(node|member|instance)(name|id)", Settings.NODE_NAME),
			new Synonym("servicename", Settings.SERVICE), new Synonym("bindport", Settings.PORT),
			new Synonym("secret|(secret|encryption|cluster|shared)key|encrypt", Settings.KEY),
			new Synonym("tags|labels", Settings.METADATA), new Synonym("bind(addr|host|ip)", Settings.BIND_ADDRESS),
			new Synonym("advertised?(addr|host|ip)", Settings.ADVERTISE_ADDRESS),
			new Synonym(
					"seeds?(nodes?|members|hosts?|address(es)?|list|dns)?|peers|contactpoints|initialhosts|retryjoin",
					"seeds"));

	/**
	 * The variables that Kubernetes injects for a service, as {@code property=value}:
	 * {@code GOSSIP_SERVICE_HOST}, {@code GOSSIP_PORT_7946_TCP} and their relatives.
	 */
	private static final Pattern SERVICE_LINK = Pattern
		.compile("\\.service\\.(host|port)\\b|\\.port(\\[\\d+]\\.|=(tcp|udp|sctp)://)");

	private final List<String> warnings;

	/**
	 * Searches an environment.
	 * @param properties the record whose components are known besides the settings
	 */
	public UnknownProperties(ConfigurableEnvironment environment, Class<?> properties) {
		Map<String, String> found = new TreeMap<>();
		List<Known> known = known(properties);
		for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
			if (source instanceof IterableConfigurationPropertySource iterable) {
				boolean isVariable = source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource;
				iterable.stream()
					.filter(ROOT::isAncestorOf)
					.filter((name) -> known.stream().noneMatch((each) -> each.accepts(name, isVariable)))
					.flatMap((name) -> Stream.ofNullable(source.getConfigurationProperty(name)))
					.filter((unknown) -> !(isVariable && isServiceLink(unknown)) && !isEmptyGroup(unknown, known))
					.filter((unknown) -> !isUsedInPlaceholder(unknown.getName().toString(), environment))
					.forEach((unknown) -> found.computeIfAbsent(unknown.getName().toString(),
							(name) -> isVariable ? variableWarning(unknown, known) : propertyWarning(unknown, known)));
			}
		}
		for (PropertySource<?> source : environment.getPropertySources()) {
			if (source instanceof EnumerablePropertySource<?> enumerable) {
				for (String name : enumerable.getPropertyNames()) {
					findPropertyOfVariable(name, known)
						.filter((_) -> !isVariable(name, environment) && !isUsedInPlaceholder(name, environment))
						.ifPresent((meant) -> found.putIfAbsent(name,
								name + " (" + source.getName()
										+ ") has no effect, because only an environment variable can have this form."
										+ " Write it as '" + meant + "'."));
				}
			}
		}
		this.warnings = List.copyOf(found.values());
	}

	/** Returns a warning for each unknown property. */
	public List<String> warnings() {
		return this.warnings;
	}

	private static String propertyWarning(ConfigurationProperty property, List<Known> known) {
		String name = property.getName().toString();
		Optional<String> meant = findSynonym(name, ".*")
			.or(() -> findNearest(name, known, UnknownProperties::distance, MAX_DISTANCE));
		return warning(property, meant.orElse(null));
	}

	/** Other programs own variables too, so one must closely resemble a property. */
	private static @Nullable String variableWarning(ConfigurationProperty variable, List<Known> known) {
		String name = variable.getName().toString();
		int maxTypos = Math.min(2, letters(name).length() / 3);
		return findSynonym(name, "(gossip|advanced|cluster|discovery|failure|detection|node|security|transport)*")
			.or(() -> findNearest(name, known, UnknownProperties::typos, maxTypos))
			.map((meant) -> warning(variable, meant) + " Its environment variable is "
					+ meant.replace('.', '_').replace("-", "").toUpperCase(Locale.ROOT) + ".")
			.orElse(null);
	}

	/** Returns the property that a name would set as an environment variable. */
	private static Optional<String> findPropertyOfVariable(String name, List<Known> known) {
		String lowerCase = name.toLowerCase(Locale.ROOT);
		// The first name in a file may begin with a byte order mark.
		if (!lowerCase.matches("\\W*gossip_.*")) {
			return Optional.empty();
		}
		return known.stream()
			.map((each) -> each.suggestionFor(lowerCase.replace('_', '.')))
			.filter((property) -> uniform(name).matches(uniform(property) + "\\d*"))
			.findFirst();
	}

	private static boolean isVariable(String name, ConfigurableEnvironment environment) {
		return environment.getPropertySources()
			.stream()
			.anyMatch((source) -> source instanceof SystemEnvironmentPropertySource && source.containsProperty(name));
	}

	/** YAML turns a group whose entries are commented out into an empty property. */
	private static boolean isEmptyGroup(ConfigurationProperty property, List<Known> known) {
		return ObjectUtils.isEmpty(property.getValue())
				&& known.stream().anyMatch((each) -> property.getName().isAncestorOf(each.name));
	}

	private static boolean isServiceLink(ConfigurationProperty variable) {
		return SERVICE_LINK.matcher(variable.getName() + "=" + variable.getValue()).find();
	}

	private static String warning(ConfigurationProperty property, @Nullable String meant) {
		Origin origin = property.getOrigin();
		return "The property '" + property.getName() + "'" + ((origin != null) ? " (" + origin + ")" : "")
				+ " does not exist and has no effect." + ((meant != null) ? " Did you mean '" + meant + "'?" : "");
	}

	private static boolean isUsedInPlaceholder(String name, ConfigurableEnvironment environment) {
		return environment.getPropertySources()
			.stream()
			.flatMap((source) -> (source instanceof EnumerablePropertySource<?> enumerable)
					? Stream.of(enumerable.getPropertyNames()).map(source::getProperty) : Stream.empty())
			.flatMap((value) -> (value instanceof String text) ? PropertyCheck.placeholdersIn(text) : Stream.empty())
			.anyMatch((used) -> uniform(used).equals(uniform(name)));
	}

	/**
	 * Finds a synonym at the end of a name.
	 * @param lead a pattern for the letters that may precede it
	 */
	private static Optional<String> findSynonym(String name, String lead) {
		return SYNONYMS.stream()
			.filter((synonym) -> uniform(name).matches(lead + "(" + synonym.pattern + ")\\d*"))
			.map((synonym) -> ROOT + "." + synonym.property)
			.findFirst();
	}

	private static Optional<String> findNearest(String name, List<Known> known,
			ToIntBiFunction<String, String> distance, int maxDistance) {
		return known.stream()
			.map((each) -> each.suggestionFor(name))
			// Only the failed start, which explains the risk, names this setting.
			.filter((candidate) -> !candidate.equals(ROOT + "." + Settings.ALLOW_UNENCRYPTED))
			.min(Comparator.<String>comparingInt((candidate) -> distance.applyAsInt(name, candidate))
				.thenComparingInt((candidate) -> EditDistance.between(name, candidate)))
			.filter((nearest) -> distance.applyAsInt(name, nearest) <= maxDistance);
	}

	/**
	 * Returns how many letters of a variable differ from a property. Separators do not
	 * count, nor do leading groups that the variable omits, as in {@code GOSSIP_ZONE}.
	 */
	private static int typos(String variable, String candidate) {
		int typos = EditDistance.between(letters(variable), letters(candidate));
		String rest = candidate.substring(candidate.indexOf('.') + 1);
		return rest.contains(".") ? Math.min(typos, typos(variable, rest)) : typos;
	}

	/** Returns the letters after the first dot, without a leading {@code advanced}. */
	private static String letters(String name) {
		return uniform(name.substring(name.indexOf('.') + 1)).replaceAll("^advanced|\\d", "");
	}

	private static String uniform(String name) {
		return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
	}

	/**
	 * Returns how many letters must be changed to turn one name into the other. If the
	 * names differ only before their last dot, as in {@code gossip.port} and
	 * {@code gossip.transport.port}, this counts as one letter, and a missing or
	 * superfluous {@code advanced} counts as none.
	 */
	private static int distance(String name, String candidate) {
		int grouped = 1 + EditDistance.between(lastPart(name), lastPart(candidate));
		int moved = EditDistance.between(name.replace(".advanced.", "."), candidate.replace(".advanced.", "."));
		return Math.min(EditDistance.between(name, candidate), Math.min(moved, grouped));
	}

	private static String lastPart(String name) {
		return name.substring(name.lastIndexOf('.') + 1);
	}

	/** Of two equally good suggestions the first wins, and the node's matter more. */
	private static List<Known> known(Class<?> properties) {
		List<Known> known = new ArrayList<>();
		Setting.all().forEach((setting) -> known.add(new Known(ROOT.append(setting.name()), setting.type())));
		known(ROOT, properties).forEach(known::add);
		OTHERS.forEach((name) -> known.add(new Known(ConfigurationPropertyName.of(name), Boolean.class)));
		return known;
	}

	private static Stream<Known> known(ConfigurationPropertyName prefix, Class<?> group) {
		return Stream.of(group.getRecordComponents()).flatMap((component) -> known(prefix, component));
	}

	private static Stream<Known> known(ConfigurationPropertyName prefix, RecordComponent component) {
		ConfigurationPropertyName name = prefix.append(DataObjectPropertyName.toDashedForm(component.getName()));
		if (component.getType().isRecord()) {
			return known(name, component.getType());
		}
		return Stream.of(new Known(name, component.getType()));
	}

	private record Synonym(String pattern, String property) {

		Synonym(String pattern, Setting<?> setting) {
			this(pattern, setting.name());
		}

	}

	/** A property that exists. The names below a map or a list are valid as well. */
	private record Known(ConfigurationPropertyName name, Class<?> type) {

		/**
		 * Returns this name, followed by the key if the other name is an entry of this
		 * map.
		 */
		String suggestionFor(String other) {
			String own = this.name.toString();
			String marker = "." + lastPart(own) + ".";
			int at = (this.type == Map.class) ? other.indexOf(marker) : -1;
			return (at >= 0) ? own + "." + other.substring(at + marker.length()) : own;
		}

		/** A variable either drops all dashes, or has an underscore for each of them. */
		boolean accepts(ConfigurationPropertyName other, boolean isVariable) {
			boolean hasElements = this.type == Map.class
					|| (this.type == List.class && other.isNumericIndex(other.getNumberOfElements() - 1));
			Predicate<ConfigurationPropertyName> matches = (own) -> own.equals(other)
					|| (hasElements && own.isAncestorOf(other));
			return matches.test(this.name) || (isVariable
					&& matches.test(ConfigurationPropertyName.of(this.name.toString().replace('-', '.'))));
		}

	}

}
