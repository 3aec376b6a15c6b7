package io.gossip.internal.feature.values;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.Settings;
import io.gossip.config.ValueStorage;
import io.gossip.node.GossipNode;
import io.gossip.testing.CapturedLog;
import io.gossip.testing.Eventually;
import io.gossip.testing.SlowMachine;
import io.gossip.testing.TemporaryHome;
import io.gossip.testing.TestKeys;
import io.gossip.testing.TestNodes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.gossip.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Real nodes that save the cluster values in files. */
class SavedValuesIT {

	private final Path home = TemporaryHome.path();

	private final Path directory = this.home.resolve("state");

	@AutoClose
	private final TestNodes nodes = new TestNodes();

	private static GossipConfig.Builder unnamed() {
		return TestNodes.patient("shop", "n").set(Settings.NODE_NAME, null).set(Settings.VALUES_STORE, null);
	}

	private GossipConfig.Builder inDirectory() {
		return unnamed().set(Settings.STATE_DIRECTORY, this.directory);
	}

	private GossipNode start(GossipConfig.Builder config, GossipNode... seeds) {
		return joined(this.nodes.node(config, seeds));
	}

	private GossipNode standalone(GossipConfig.Builder config) {
		return joined(this.nodes.node(config, GossipNode.Builder::standalone));
	}

	private static GossipNode joined(GossipNode node) {
		node.start();
		assertThat(node.awaitJoined(Eventually.LIMIT)).isTrue();
		return node;
	}

	private static Map<String, String> valuesOf(GossipNode node) {
		return node.cluster().values().all();
	}

	private static List<String> warningsOf(GossipNode node) {
		return SlowMachine.unexplained(node.diagnostics().status().warnings());
	}

	/** Repeats a change that a busy machine could not save in time. */
	private static void save(GossipNode node, String key, String value) {
		eventually("the change is saved", () -> node.services().changeValue(key, value, null).unsaved() == null);
	}

	private static List<Path> filesIn(Path folder) throws IOException {
		try (Stream<Path> files = Files.list(folder)) {
			return files.toList();
		}
	}

	@Test
	void aSavedChangeIsThereForTheNextProcessAndItsLogSaysSo() {
		GossipNode first = start(unnamed());
		save(first, "sms", "off");
		save(first, "mail", "on");
		save(first, "push", "on");
		save(first, "push", null);
		try (CapturedLog log = new CapturedLog()) {
			assertThat(valuesOf(start(unnamed()))).isEqualTo(Map.of("sms", "off", "mail", "on"));
			assertThat(log.text()).contains("Restored 2 cluster values from " + this.home.resolve(".gossip"))
				.containsPattern("values, saved at 2\\d{3}-")
				.doesNotContain("was set to");
		}
	}

	@Test
	void aFileThatAnotherUserIdHasSetAsideIsStillRestoredByItsOwner() throws IOException {
		GossipNode first = start(inDirectory());
		save(first, "sms", "off");
		first.close();
		for (Path file : filesIn(this.directory)) {
			Files.move(file, Path.of(file + ".unreadable-2"));
		}
		assertThat(valuesOf(start(inDirectory()))).isEqualTo(Map.of("sms", "off"));
	}

	@Test
	void withoutValuesOrWithMemoryNothingIsCreated() throws IOException {
		start(unnamed()).close();
		start(inDirectory()).close();
		GossipNode forgetful = start(inDirectory().set(Settings.VALUES_STORE, ValueStorage.MEMORY));
		assertThat(forgetful.services().changeValue("sms", "off", null).unsaved()).isNull();
		assertThat(warningsOf(forgetful)).isEmpty();
		forgetful.close();
		assertThat(this.home.resolve(".gossip").toFile().list()).containsExactly("secret");
		assertThat(this.directory).isEmptyDirectory();
	}

	@Tag("system") // Windows lacks POSIX permissions
	@Test
	void onlyTheOwnerCanReadTheValuesInTheHome() throws IOException {
		save(start(unnamed()), "sms", "off");
		Path folder = this.home.resolve(".gossip");
		assertThat(Files.getPosixFilePermissions(folder)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
		assertThat(filesIn(folder)).isNotEmpty()
			.allSatisfy((file) -> assertThat(Files.getPosixFilePermissions(file))
				.isEqualTo(PosixFilePermissions.fromString("rw-------")));
	}

	@Test
	void anotherClusterServiceOrPortHasItsOwnValuesButOtherSeedsOrANameDoNot() {
		save(standalone(unnamed()), "sms", "off");
		List<UnaryOperator<GossipConfig.Builder>> others = List.of((config) -> config.set(Settings.CLUSTER, "Shop"),
				(config) -> config.set(Settings.SERVICE, "mail"), (config) -> config.set(Settings.PORT, 7000));
		others.forEach((other) -> assertThat(valuesOf(standalone(other.apply(unnamed())))).isEmpty());
		GossipNode seed = start(unnamed().set(Settings.VALUES_STORE, ValueStorage.MEMORY));
		assertThat(valuesOf(start(unnamed().set(Settings.NODE_NAME, "n"), seed))).containsEntry("sms", "off");
	}

	@Test
	void aStandaloneNodeSavesItsValuesInItsStateDirectory() {
		save(standalone(inDirectory()), "sms", "off");
		assertThat(valuesOf(start(inDirectory()))).containsEntry("sms", "off");
		assertThat(this.home.resolve(".gossip").toFile().list()).containsExactly("secret");
	}

	@Test
	void anUnnamedNodeSavesNeitherVersionsNorTheRecordsOfJobs() throws Exception {
		GossipNode node = start(inDirectory());
		CompletableFuture<Void> hasRun = new CompletableFuture<>();
		node.cluster()
			.jobs()
			.schedule("job", (time) -> time.plus(Duration.ofMillis(50)), (time) -> hasRun.complete(null));
		Eventually.result(hasRun);
		node.close();
		assertThat(this.directory).isEmptyDirectory();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void anInstanceWithOlderValuesDoesNotOverwriteNewerOnesInASharedDirectory(boolean isNamed) {
		GossipNode newer = start(inDirectory().set(Settings.NODE_NAME, isNamed ? "pod-1" : null));
		save(newer, "sms", "on");
		save(newer, "push", "on");
		GossipNode older = start(inDirectory().set(Settings.NODE_NAME, isNamed ? "pod-2" : null));
		save(newer, "sms", "off");
		save(newer, "push", null);
		newer.close();
		save(older, "mail", "on");
		older.close();
		assertThat(valuesOf(start(inDirectory().set(Settings.NODE_NAME, isNamed ? "pod-3" : null))))
			.isEqualTo(Map.of("sms", "off", "mail", "on"));
	}

	@Test
	void instancesThatWriteToOneFileAtOnceLoseNothing() {
		List<GossipNode> all = IntStream.range(0, 4).mapToObj((i) -> standalone(inDirectory())).toList();
		List<String> keys = new ArrayList<>();
		for (int i = 0; i < 100; i++) {
			keys.add("key-" + i);
			all.get(i % all.size()).cluster().values().put("key-" + i, "on");
		}
		all.forEach((node) -> save(node, "key-0", "on"));
		assertThat(valuesOf(standalone(inDirectory()))).containsOnlyKeys(keys);
	}

	@Test
	void aHostThatWasAwayServesWhatItKnewAndThenNeitherUndoesAChangeNorRevivesAFlag() {
		GossipNode stayer = start(unnamed());
		GossipNode away = start(inDirectory(), stayer);
		save(stayer, "sms", "on");
		save(stayer, "push", "on");
		eventually("both have the values", () -> valuesOf(away).size() == 2);
		away.close();
		save(stayer, "sms", "off");
		save(stayer, "push", null);
		stayer.close();

		GossipNode back = start(inDirectory());
		assertThat(valuesOf(back)).isEqualTo(Map.of("sms", "on", "push", "on"));
		GossipNode restarted = start(unnamed(), back);
		eventually("the newer values win", () -> valuesOf(back).equals(Map.of("sms", "off")));
		assertThat(valuesOf(restarted)).isEqualTo(Map.of("sms", "off"));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void anUnusableHomeMattersOnlyToANodeThatChangesAValue(boolean exists) throws IOException {
		Files.writeString(this.home.resolve(".gossip"), "a file in the place of the directory");
		System.setProperty("user.home", (exists ? this.home : this.home.resolve("missing")).toString());
		GossipNode writer = start(unnamed());
		GossipNode reader = start(unnamed(), writer);
		assertThat(warningsOf(writer)).isEmpty();
		eventually("the save has failed",
				() -> String.valueOf(writer.services().changeValue("sms", "off", null).unsaved())
					.contains(exists ? "FileAlreadyExists" : "the home directory does not exist"));
		assertThat(warningsOf(writer)).singleElement().asString().contains("unsaved", "state-directory", "memory");
		eventually("the change has spread", () -> valuesOf(reader).containsKey("sms"));
		assertThat(warningsOf(reader)).isEmpty();
		assertThat(this.home.resolve("missing")).doesNotExist();
	}

	@Test
	void aFileOfANewerFormatIsSetAsideAndNamed() throws IOException {
		save(start(inDirectory()), "sms", "off");
		Path file = filesIn(this.directory).stream()
			.filter((each) -> each.toString().endsWith(".values"))
			.findAny()
			.orElseThrow();
		this.nodes.close();
		Files.writeString(file, "gossip cluster values 2\nprecious");
		GossipNode node = start(inDirectory());
		save(node, "mail", "on");
		assertThat(warningsOf(node)).singleElement().asString().contains("a newer version", ".values.newer");
		assertThat(Path.of(file + ".newer")).content().endsWith("precious");
	}

	@Test
	void theDatabaseNeedsTheStarter() {
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> this.nodes.node(unnamed().set(Settings.VALUES_STORE, ValueStorage.JDBC)))
			.withMessageContaining("must be file or memory");
	}

	private static GossipConfig.Builder withKey(String key) {
		return unnamed().set(Settings.KEY, key);
	}

	@Test
	void theValuesOfOneKeyReachNeitherAnotherKeyNorARunWithoutOne() {
		save(standalone(withKey(TestKeys.KEY)), "sandbox", "true");
		assertThat(valuesOf(standalone(withKey(TestKeys.OTHER_KEY)))).isEmpty();
		GossipNode laptop = standalone(unnamed());
		assertThat(valuesOf(laptop)).isEmpty();
		save(laptop, "debug", "true");
		assertThat(valuesOf(standalone(withKey(TestKeys.KEY)))).containsOnlyKeys("sandbox");
		assertThat(valuesOf(standalone(withKey(TestKeys.OTHER_KEY).set(Settings.ACCEPT_PLAINTEXT, true))))
			.containsOnlyKeys("debug");
	}

	@Test
	void aRotationOfTheKeyKeepsTheValuesAlsoIfItIsRolledBackAndRepeated() {
		save(standalone(withKey(TestKeys.KEY)), "sms", "off");
		GossipConfig.Builder rotating = withKey(TestKeys.OTHER_KEY).set(Settings.PREVIOUS_KEY, TestKeys.KEY);
		standalone(rotating).close();
		GossipNode rolledBack = standalone(withKey(TestKeys.KEY));
		assertThat(valuesOf(rolledBack)).containsOnlyKeys("sms");
		save(rolledBack, "mail", "off");
		standalone(rotating).close();
		assertThat(valuesOf(standalone(withKey(TestKeys.OTHER_KEY)))).containsOnlyKeys("sms", "mail");
	}

	/** Two writes can have the same time in a file system. */
	private void ageTheFilesInTheHome() throws IOException {
		for (Path file : filesIn(this.home.resolve(".gossip"))) {
			Files.setLastModifiedTime(file,
					FileTime.from(Files.getLastModifiedTime(file).toInstant().minusSeconds(60)));
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aRollbackOfTheKeyWarnsOnlyIfTheOtherKeyHasLaterChanges(boolean isChanged) throws IOException {
		save(standalone(withKey(TestKeys.KEY)), "sms", "on");
		this.nodes.close();
		ageTheFilesInTheHome();
		try (GossipNode rotated = standalone(withKey(TestKeys.OTHER_KEY).set(Settings.PREVIOUS_KEY, TestKeys.KEY))) {
			if (isChanged) {
				save(rotated, "sms", "off");
			}
		}
		try (GossipNode current = standalone(withKey(TestKeys.OTHER_KEY))) {
			assertThat(warningsOf(current)).isEmpty();
		}
		try (GossipNode rolledBack = standalone(withKey(TestKeys.KEY))) {
			assertThat(warningsOf(rolledBack)).hasSize(isChanged ? 1 : 0).allMatch((text) -> text.contains("outdated"));
		}
		assertThat(valuesOf(standalone(withKey(TestKeys.OTHER_KEY)))).containsEntry("sms", isChanged ? "off" : "on");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@SuppressWarnings("try") // one node stops early
	void anIgnoredFileInTheHomeCausesAWarningOnlyIfItDiffersFromTheStore(boolean hasPause) {
		try (GossipNode moved = start(inDirectory()); GossipNode staying = start(unnamed(), moved)) {
			save(moved, "sms", "off");
			eventually("the value arrives", () -> !valuesOf(staying).isEmpty());
			moved.close();
			if (hasPause) {
				staying.cluster().jobs().scheduleAtFixedRate("job", Duration.ofSeconds(60), (_) -> {
				});
				staying.services().setJobPaused("job", true, null);
			}
		}
		assertThat(warningsOf(start(inDirectory()))).hasSize(hasPause ? 1 : 0)
			.allMatch((text) -> text.contains("differ from those in"));
	}

	@Test
	void theLogNamesTheFileOfAnotherKeyAndTheNameThatMakesItCount() throws IOException {
		save(standalone(withKey(TestKeys.KEY)), "sms", "off");
		this.nodes.close();
		Pattern advice = Pattern.compile("cluster values in (\\S+) in .* rename that file to (\\S+)");
		try (CapturedLog log = new CapturedLog()) {
			standalone(withKey(TestKeys.OTHER_KEY)).close();
			MatchResult names = advice.matcher(log.text()).results().findFirst().orElseThrow();
			Path folder = this.home.resolve(".gossip");
			Files.move(folder.resolve(names.group(1)), folder.resolve(names.group(2)));
			assertThat(valuesOf(standalone(withKey(TestKeys.OTHER_KEY)))).containsEntry("sms", "off");
			assertThat(advice.matcher(log.text()).results()).hasSize(1);
		}
	}

}
