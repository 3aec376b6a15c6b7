package io.gossip.boot.autoconfigure;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Preset;
import io.gossip.config.Setting;
import io.gossip.config.Settings;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.Assert;
import org.springframework.util.ObjectUtils;
import org.springframework.util.unit.DataSize;

/**
 * Generates what is derived from the settings of the core: their configuration metadata,
 * which the annotation processor cannot see, and the tables in {@code settings.md}. The
 * paths are relative to the directory of this module.
 */
final class PropertyTable {

	/** The metadata that the annotation processor merges into its own. */
	static final Path METADATA = Path.of("src/main/resources/META-INF/additional-spring-configuration-metadata.json");

	static final Path DOCUMENT = Path.of("../gossip-spring-boot-starter/docs/settings.md");

	private static final Path CORE_SOURCES = Path.of("../gossip-core/src/main/java");

	private static final List<Class<?>> CORE = List.of(Settings.class, AdvancedSettings.class);

	/** Matches the Javadoc, the name and the initializer of a constant. */
	private static final Pattern CONSTANT = Pattern
		.compile("/\\*\\*((?:[^*]|\\*(?!/))*+)\\*/\\s*public static final Setting<[^=]+> (\\w+) =([^;]+);");

	private static final String ADVANCED = "gossip.advanced.";

	/**
	 * The headings of the ordinary properties, each with the prefixes of its names in
	 * their order.
	 */
	private static final List<List<String>> GROUPS = List.of(List.of("Cluster and node", "gossip.enabled",
			"gossip.preset", "gossip.cluster", "gossip.seeds", "gossip.jdbc-seeds.", "gossip.node."),
			List.of("Network", "gossip.transport."),
			List.of("Joining, failure detection and leaving", "gossip.join.", "gossip.failure-detection.",
					"gossip.leave."),
			List.of("Ownership", "gossip.ownership."), List.of("Security", "gossip.security."),
			List.of("Discovery, caches, flags and gauges", "gossip.discovery.", "gossip.cache.", "gossip.values.store",
					"gossip.values.", "gossip.gauges."),
			List.of("Revocation", "gossip.revocation.store", "gossip.revocation."),
			List.of("Health and endpoints", "gossip.health.", "gossip.sentinels", "gossip.endpoint.", "management."),
			List.of("Tests", "gossip.test."));

	private PropertyTable() {
	}

	public static void main(String[] args) throws IOException {
		Files.writeString(METADATA, metadata(Files.readString(METADATA)));
		Files.writeString(DOCUMENT, document(Files.readString(DOCUMENT)));
		// The annotation processor merges the metadata only if a source has changed.
		Files.setLastModifiedTime(Path.of("src/main/java/io/gossip/boot/autoconfigure/GossipProperties.java"),
				FileTime.from(Instant.now()));
	}

	/**
	 * Returns the metadata with new entries for the settings of the core. The
	 * hand-written ones are kept.
	 */
	static String metadata(String json) {
		ObjectNode root = (ObjectNode) JsonMapper.shared().readTree(json);
		List<JsonNode> handWritten = handWritten(root);
		root.putArray("properties").addAll(handWritten).addAll(settings());
		DefaultIndenter indenter = new DefaultIndenter("  ", "\n");
		DefaultPrettyPrinter printer = new DefaultPrettyPrinter(Separators.createDefaultInstance()
			.withObjectNameValueSpacing(Separators.Spacing.AFTER)
			.withArrayEmptySeparator("")).withArrayIndenter(indenter).withObjectIndenter(indenter);
		return JsonMapper.shared().writer().with(printer).writeValueAsString(root) + "\n";
	}

	/** Returns the entries without a source type, which every generated one has. */
	private static List<JsonNode> handWritten(JsonNode metadata) {
		return metadata.get("properties").valueStream().filter((entry) -> !entry.has("sourceType")).toList();
	}

	/** Returns the entries of the core's settings, in the order of their declaration. */
	private static List<JsonNode> settings() {
		List<JsonNode> entries = new ArrayList<>();
		for (Class<?> type : CORE) {
			Matcher constant = CONSTANT.matcher(read(CORE_SOURCES.resolve(type.getName().replace('.', '/') + ".java")));
			while (constant.find()) {
				Setting<?> setting = (Setting<?>) ReflectionTestUtils.getField(type, constant.group(2));
				ObjectNode entry = JsonMapper.shared()
					.createObjectNode()
					.put("name", "gossip." + setting.name())
					.put("type", typeOf(setting))
					.put("description", constant.group(1).replaceAll("\\s*\\n\\s*\\*?\\s*", " ").strip())
					.put("sourceType", type.getName());
				Object value = valueOf(setting, GossipConfig.defaults());
				if (value != null && !constant.group(3).contains(".derived(")) {
					entry.set("defaultValue", JsonMapper.shared().valueToTree(value));
				}
				entries.add(entry);
			}
		}
		return entries;
	}

	private static String typeOf(Setting<?> setting) {
		if (setting.type() == List.class) {
			return "java.util.List<java.lang.String>";
		}
		if (setting.type() == Map.class) {
			return "java.util.Map<java.lang.String,java.lang.String>";
		}
		return (setting.isSize() ? DataSize.class : setting.type()).getName();
	}

	/** Returns a value as users write it, or null if it is absent or empty. */
	static @Nullable Object valueOf(Setting<?> setting, GossipConfig config) {
		Object value = config.find(setting).orElse(null);
		if (value instanceof Duration duration) {
			return withUnit(duration.toMillis(), Map.of(1L, "ms", 1000L, "s", 60_000L, "m", 3_600_000L, "h"));
		}
		if (value instanceof Integer bytes && setting.isSize()) {
			return withUnit(bytes, Map.of(1L, "B", 1L << 10, "KB", 1L << 20, "MB"));
		}
		if (value instanceof Enum<?> constant) {
			return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
		}
		return ObjectUtils.isEmpty(value) ? null : value;
	}

	private static String withUnit(long amount, Map<Long, String> units) {
		long largest = units.keySet().stream().filter((unit) -> amount % unit == 0).max(Long::compare).orElseThrow();
		return amount / largest + units.get(largest);
	}

	/** Returns the document with new tables. */
	static String document(String text) {
		List<Property> left = new ArrayList<>(properties());
		List<String> tables = new ArrayList<>();
		for (List<String> group : GROUPS) {
			tables.add("### " + group.get(0) + "\n\n" + table(take(left, group.subList(1, group.size()))));
		}
		String advanced = table(take(left, List.of(ADVANCED)));
		Assert.state(left.isEmpty(), () -> "Add these properties to GROUPS: " + left);
		text = replaced(text, "settings", String.join("\n", tables));
		return replaced(replaced(text, "presets", presets()), "advanced", advanced);
	}

	/** Removes the properties with the given prefixes from a list, and returns them. */
	private static List<Property> take(List<Property> properties, List<String> prefixes) {
		List<Property> taken = new ArrayList<>();
		for (String prefix : prefixes) {
			properties.stream().filter((property) -> property.name().startsWith(prefix)).forEach(taken::add);
			properties.removeAll(taken);
		}
		return taken;
	}

	private static String table(List<Property> properties) {
		StringBuilder table = new StringBuilder("| Property | Type | Default | Description |\n|---|---|---|---|\n");
		for (Property property : properties) {
			table.append("| `").append(property.name()).append("` | `").append(property.type()).append("` | ");
			table.append(property.defaultValue().isEmpty() ? "" : "`" + property.defaultValue() + "`");
			table.append(" | ").append(property.description()).append(" |\n");
		}
		return table.toString();
	}

	/** Returns a table of the settings whose values depend on the preset. */
	private static String presets() {
		List<GossipConfig> configs = Stream.of(Preset.values())
			.map((preset) -> GossipConfig.builder().set(Settings.PRESET, preset).build())
			.toList();
		StringBuilder table = new StringBuilder();
		for (Setting<?> setting : Setting.all()) {
			List<String> values = configs.stream().map((config) -> "`" + valueOf(setting, config) + "`").toList();
			if (setting.equals(Settings.PRESET)) {
				table.insert(0, "| Property | " + String.join(" | ", values) + " |\n|---|"
						+ "---|".repeat(values.size()) + "\n");
			}
			else if (Set.copyOf(values).size() > 1) {
				table.append("| `gossip.")
					.append(setting.name())
					.append("` | ")
					.append(String.join(" | ", values))
					.append(" |\n");
			}
		}
		return table.toString();
	}

	/** Returns the text with a new table between the marks of the given name. */
	static String replaced(String text, String name, String table) {
		String beginMark = "<!-- " + name + ": generated by PropertyTable -->";
		String endMark = "<!-- /" + name + " -->";
		int begin = text.indexOf(beginMark);
		int end = text.indexOf(endMark);
		if (begin < 0 || end < begin) {
			throw new IllegalArgumentException("The text lacks the lines " + beginMark + " and " + endMark);
		}
		// Markdown needs empty lines between a table and HTML.
		return text.substring(0, begin) + beginMark + "\n\n" + table + "\n" + text.substring(end);
	}

	/**
	 * Returns all properties of this module. Only those of its own classes come from the
	 * annotation processor, whose copy of the others may be stale.
	 */
	static List<Property> properties() {
		return Stream
			.of(settings().stream(),
					processed().filter((entry) -> entry.path("sourceType").asString("").startsWith("io.gossip.boot.")),
					handWritten(JsonMapper.shared().readTree(read(METADATA))).stream())
			.flatMap(Function.identity())
			.map(Property::of)
			.toList();
	}

	/** Returns the entries that the annotation processor has written for the jar. */
	static Stream<JsonNode> processed() {
		// The tests have such a file as well, and the class path may have it first.
		URL classes = GossipProperties.class.getProtectionDomain().getCodeSource().getLocation();
		Path file = Path.of(URI.create(classes + "META-INF/spring-configuration-metadata.json"));
		return JsonMapper.shared().readTree(read(file)).get("properties").valueStream();
	}

	private static String read(Path file) {
		try {
			return Files.readString(file);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** A row of a table, in which a missing default or description is empty. */
	record Property(String name, String type, String defaultValue, String description) {

		static Property of(JsonNode entry) {
			String simpleType = entry.get("type").asString().replaceAll("[a-z]+\\.|\\w+\\$", "").replace(",", ", ");
			return new Property(entry.get("name").asString(), simpleType, entry.path("defaultValue").asString(""),
					entry.path("description").asString(""));
		}

	}

}
