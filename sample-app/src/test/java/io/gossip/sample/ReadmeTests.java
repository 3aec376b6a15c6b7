package io.gossip.sample;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ClassPathResource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that the properties, files, headings and tests that the documents mention exist,
 * and that the index leads to every guide.
 */
class ReadmeTests {

	private static final Path ROOT = Path.of("").toAbsolutePath().resolve("..").normalize();

	private static final Path GUIDES = ROOT.resolve("gossip-spring-boot-starter/docs");

	private static final Path INDEX = GUIDES.resolve("README.md");

	/** Spring Security ignores an unknown id, so a recipe would fail in silence. */
	@Test
	void everyEndpointInARecipeForSecurityExists() throws IOException {
		String known = Files.readString(GUIDES.resolve("settings.md"));
		for (Path document : documents()) {
			for (MatchResult call : matches(document, "EndpointRequest\\.to\\(\"([^)]+)\"\\)")) {
				assertThat(call.group(1).split("\", \"")).allMatch((id) -> id.matches("health|prometheus")
						|| known.contains("management.endpoint." + id + ".access"));
			}
		}
	}

	@Test
	void everyLinkLeadsToAFile() throws IOException {
		for (Path document : documents()) {
			for (MatchResult link : matches(document, "\\]\\(([^)#:]+)(#[^)]*)?\\)")) {
				assertThat(document.resolveSibling(link.group(1))).as("link in " + document.getFileName()).exists();
			}
		}
	}

	@Test
	void everyAnchorLeadsToAHeading() throws IOException {
		List<String> broken = new ArrayList<>();
		for (Path document : documents()) {
			for (MatchResult link : matches(document, "\\]\\(([^)#:]+\\.md)?#([^)]*)\\)")) {
				Path target = (link.group(1) != null) ? document.resolveSibling(link.group(1)) : document;
				if (!Files.exists(target) || !anchorsOf(target).contains(link.group(2))) {
					broken.add(ROOT.relativize(document) + ": " + link.group());
				}
			}
		}
		assertThat(broken).isEmpty();
	}

	@Test
	void theIndexLinksEveryGuide() throws IOException {
		List<Path> linked = matches(INDEX, "(?m)^\\| \\[[^]]+\\]\\(([^)#]+)\\)").stream()
			.map((link) -> GUIDES.resolve(link.group(1)).normalize())
			.toList();
		assertThat(documents()).filteredOn((document) -> document.getParent().endsWith("docs"))
			.filteredOn((guide) -> !guide.equals(INDEX))
			.isNotEmpty()
			.isSubsetOf(linked);
	}

	@ParameterizedTest
	@ValueSource(strings = { "invalidation", "encryption", "split brain", "leader election" })
	void theIndexLeadsToAGuideThatExplainsACommonSearchTerm(String term) throws IOException {
		List<MatchResult> rows = matches(INDEX, "(?im)^\\| \\[[^]]+\\]\\(([^)#]+)\\) \\|.*" + term);
		assertThat(rows).isNotEmpty()
			.allSatisfy((row) -> assertThat(Files.readString(GUIDES.resolve(row.group(1))).replace('\n', ' '))
				.as(row.group(1))
				.containsIgnoringCase(term));
	}

	/**
	 * A guide may name a test in a hidden comment, or in a command that its reader can
	 * run.
	 */
	@Test
	void noGuideNamesATestClassInItsText() throws IOException {
		List<String> named = new ArrayList<>();
		for (Path document : documents()) {
			if (document.getParent().endsWith("docs") || document.endsWith("README.md")) {
				String text = Files.readString(document).replaceAll("(?s)<!--.*?-->|```.*?```|-Dtest=\\S+", "");
				Pattern.compile("\\b(?!(SpringBoot|WebMvc|DataJpa)Test\\b)[A-Z]\\w*[a-z](Tests?|IT|Benchmark)\\b")
					.matcher(text)
					.results()
					.forEach((name) -> named.add(document.getFileName() + ": " + name.group()));
			}
		}
		assertThat(named).isEmpty();
	}

	/**
	 * Meters also begin with {@code gossip.}, so a name may instead be a string literal
	 * of the library. A guide may also name a group of properties.
	 */
	@Test
	void everyGossipNameInAGuideIsAPropertyOrAMeter() throws IOException {
		Set<String> known = knownSettings();
		for (String module : List.of("gossip-core", "gossip-spring-boot-autoconfigure")) {
			try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src/main/java"))) {
				for (Path file : files.filter((path) -> path.toString().endsWith(".java")).toList()) {
					matches(file, "\"(gossip\\.[a-z.-]+)\"").forEach((literal) -> known.add(literal.group(1)));
				}
			}
		}
		List<String> unknown = new ArrayList<>();
		for (Path document : documents()) {
			if (document.startsWith(GUIDES) || document.equals(ROOT.resolve("README.md"))) {
				for (MatchResult match : matches(document, "`(gossip(?:\\.[a-z-]+)+)")) {
					String name = match.group(1);
					if (!name.startsWith("gossip.node.metadata.")
							&& known.stream().noneMatch((each) -> (each + ".").startsWith(name + "."))) {
						unknown.add(document.getFileName() + ": " + name);
					}
				}
			}
		}
		assertThat(unknown).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "application.yml", "application-node1.yml", "application-node2.yml", "application-node3.yml" })
	void everyGossipSettingOfTheSampleExists(String file) throws IOException {
		List<String> names = new ArrayList<>();
		for (PropertySource<?> source : new YamlPropertySourceLoader().load(file, new ClassPathResource(file))) {
			names.addAll(List.of(((EnumerablePropertySource<?>) source).getPropertyNames()));
		}
		Set<String> known = knownSettings();
		assertThat(names).filteredOn((name) -> name.startsWith("gossip."))
			.isNotEmpty()
			.allSatisfy((name) -> assertThat(known)
				.contains(name.startsWith("gossip.node.metadata.") ? "gossip.node.metadata" : name));
	}

	/** PowerShell splits an unquoted option at its first dot, and rejects a comma. */
	@Test
	void everyOptionWithADotOrCommaIsQuoted() throws IOException {
		for (Path document : documents()) {
			assertThat(matches(document, "[ `]-[DP][^\\s`]*[.,][^\\s`]+")).map(MatchResult::group)
				.as(document.toString())
				.isEmpty();
		}
	}

	private static List<Path> documents() throws IOException {
		List<Path> documents = new ArrayList<>();
		for (String folder : List.of("", "gossip-core", "gossip-core/docs", "gossip-spring-boot-starter/docs",
				"sample-app")) {
			try (Stream<Path> files = Files.list(ROOT.resolve(folder))) {
				documents.addAll(files.filter((file) -> file.toString().endsWith(".md")).toList());
			}
		}
		assertThat(documents).hasSizeGreaterThan(10);
		return documents;
	}

	/** Returns the anchors that GitHub generates for the headings of a document. */
	private static List<String> anchorsOf(Path document) throws IOException {
		return Files.readString(document)
			.replaceAll("(?s)```.*?```", "")
			.lines()
			.filter((line) -> line.matches("#+ .*"))
			.map((line) -> line.replaceFirst("#+ ", "").toLowerCase(Locale.ROOT))
			.map((heading) -> heading.replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-'))
			.toList();
	}

	private static List<MatchResult> matches(Path document, String regex) throws IOException {
		return Pattern.compile(regex).matcher(Files.readString(document)).results().toList();
	}

	/** Returns the names of all gossip properties. */
	private static Set<String> knownSettings() throws IOException {
		Set<String> names = new TreeSet<>();
		for (URL url : Collections
			.list(ReadmeTests.class.getClassLoader().getResources("META-INF/spring-configuration-metadata.json"))) {
			try (InputStream json = url.openStream()) {
				for (JsonNode property : JsonMapper.shared().readTree(json).path("properties")) {
					if (property.path("name").asString().startsWith("gossip.")) {
						names.add(property.path("name").asString());
					}
				}
			}
		}
		return names;
	}

	@Test
	void theSecurityGuidesSayWhatACompromisedInstanceCanStillDo() {
		assertThat(GUIDES.resolve("revocation.md")).content(StandardCharsets.UTF_8)
			.contains("needs certificates and a read-only store");
		assertThat(GUIDES.resolve("security.md")).content(StandardCharsets.UTF_8)
			.contains("does not resist invented members");
	}

	/**
	 * A document refers to a test as {@code Class}, {@code Class#method} or
	 * {@code Class#prefix*}.
	 */
	@Test
	void everyTestThatADocumentNamesExists() throws IOException {
		Map<String, String> sources = new TreeMap<>();
		for (String module : List.of("gossip-core", "gossip-spring-boot-autoconfigure", "gossip-spring-boot-starter",
				"sample-app")) {
			try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src"))) {
				for (Path file : files.filter((path) -> path.toString().endsWith(".java")).toList()) {
					sources.merge(file.getFileName().toString(), Files.readString(file), String::concat);
				}
			}
		}
		List<String> missing = new ArrayList<>();
		for (Path document : documents()) {
			for (MatchResult name : matches(document, "`([A-Z]\\w*(?:Tests?|[a-z]IT))(?:#(\\w+)(\\*?))?`")) {
				String source = sources.get(name.group(1) + ".java");
				if (source == null || (name.group(2) != null
						&& !source.contains("void " + name.group(2) + (name.group(3).isEmpty() ? "(" : "")))) {
					missing.add(document.getFileName() + ": " + name.group());
				}
			}
		}
		assertThat(missing).isEmpty();
	}

}
