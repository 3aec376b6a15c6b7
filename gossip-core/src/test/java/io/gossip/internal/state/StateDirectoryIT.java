package io.gossip.internal.state;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.gossip.GossipException;
import io.gossip.Member;
import io.gossip.NodeId;
import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.Settings;
import io.gossip.internal.feature.jobs.JobRecordTable;
import io.gossip.internal.state.StateFile.Versions;
import io.gossip.node.GossipNode;
import io.gossip.testing.CapturedLog;
import io.gossip.testing.Eventually;
import io.gossip.testing.TestNodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.gossip.testing.Eventually.eventually;
import static io.gossip.testing.TestNodes.addressOf;
import static io.gossip.testing.TestNodes.isOneView;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Nodes on loopback that save their versions in a state directory. */
class StateDirectoryIT {

	private static final String CLUSTER = "state";

	private final TestNodes nodes = new TestNodes();

	private Path directory;

	@BeforeEach
	void createDirectory(@TempDir Path folder) throws IOException {
		this.directory = Files.createDirectory(folder.resolve("state"));
	}

	@AfterEach
	void closeNodes() {
		this.nodes.close();
	}

	private GossipConfig config(String name) {
		return TestNodes.patient(CLUSTER, name)
			.set(Settings.VALUES_STORE, null)
			.set(Settings.STATE_DIRECTORY, this.directory)
			.build();
	}

	private GossipNode node(String name, GossipNode... seeds) {
		return this.nodes.node(config(name).toBuilder(), seeds);
	}

	private StateFile file(String name) {
		return Objects.requireNonNull(StateFile.open(config(name), Assertions::fail));
	}

	private static long incarnationOf(GossipNode node) {
		return node.cluster().view().find(node.cluster().localMember().id()).orElseThrow().incarnation();
	}

	@Test
	void aNewProcessContinuesAboveTheSavedVersions() throws Exception {
		GossipNode first = node("n");
		first.start();
		assertThat(first.awaitJoined(Eventually.LIMIT)).isTrue();
		first.cluster().putMetadata("k", "1");
		first.cluster().putMetadata("k", "2");
		eventually("the content version is raised", () -> first.cluster().localMember().contentVersion() >= 3);
		long incarnation = incarnationOf(first);
		Member before = first.cluster().localMember();
		first.halt();
		assertThat(file("n").read()).isEqualTo(new Versions((int) incarnation, before.contentVersion()));

		GossipNode second = node("n");
		second.start();
		assertThat(second.awaitJoined(Eventually.LIMIT)).isTrue();
		assertThat(incarnationOf(second)).isEqualTo(incarnation + StateKeeper.SKIP + 1);
		assertThat(second.cluster().localMember().contentVersion())
			.isEqualTo(before.contentVersion() + StateKeeper.SKIP + 1);
		eventually("the new incarnation is saved", () -> readOf("n").incarnation() == incarnationOf(second));
	}

	@Test
	void valuesAndRemovalsSurviveARestartOfAllNodes() throws Exception {
		GossipConfig elsewhere = config("seed").toBuilder()
			.set(Settings.STATE_DIRECTORY, this.directory.resolve("seed"))
			.build();
		GossipNode seed = this.nodes.node(elsewhere.toBuilder());
		seed.start();
		GossipNode other = node("n", seed);
		other.start();
		eventually("both nodes agree", () -> isOneView(seed, other));
		seed.cluster().values().put("old", "1");
		eventually("both have it", () -> other.cluster().values().get("old").isPresent());
		other.close();
		seed.cluster().values().put("checkout", "off");
		seed.cluster().values().remove("old");
		seed.close();

		GossipNode first = node("n");
		first.start();
		assertThat(first.awaitJoined(Eventually.LIMIT)).isTrue();
		assertThat(first.cluster().values().all()).isEqualTo(Map.of("old", "1"));
		GossipNode second = this.nodes.node(elsewhere.toBuilder(), first);
		second.start();
		eventually("both have the last state",
				() -> List.of(first, second)
					.stream()
					.allMatch((node) -> node.cluster().values().all().equals(Map.of("checkout", "off"))));
		assertThat(first.cluster().values().entries().get("checkout").writer()).isEqualTo("seed");
	}

	@Test
	void theOthersAcceptTheSavedIncarnation() throws Exception {
		GossipNode seed = this.nodes.node(CLUSTER, "seed");
		seed.start();
		GossipNode first = node("n", seed);
		first.start();
		eventually("both nodes agree", () -> isOneView(seed, first));
		first.halt();
		GossipNode second = node("n", seed);
		second.start();
		eventually("both nodes agree again", () -> isOneView(seed, second));
		assertThat(TestNodes.statusOf(seed, "n").incarnation()).isEqualTo(incarnationOf(second))
			.isGreaterThan(StateKeeper.SKIP);
	}

	@Test
	void aSecondRunningProcessWithTheSameStateFileIsRefused() throws Exception {
		GossipNode seed = this.nodes.node(CLUSTER, "seed");
		seed.start();
		GossipNode first = node("n", seed);
		first.start();
		eventually("both nodes agree", () -> isOneView(seed, first));
		eventually("the versions are saved", () -> readOf("n").incarnation() > 0);
		GossipNode second = node("n", seed);
		second.start();
		assertThatThrownBy(() -> second.awaitJoined(Eventually.LIMIT)).isInstanceOf(GossipException.NameConflict.class);
		assertThat(TestNodes.statusOf(seed, "n").member().address()).isEqualTo(addressOf(first));
	}

	@Test
	void anInvalidStateFileCausesOneWarningAndAFreshStart() throws Exception {
		StateFile file = file("n");
		Files.writeString(file.path(), "nonsense");
		GossipNode node = node("n");
		String log = logOf(() -> {
			node.start();
			assertThat(node.awaitJoined(Eventually.LIMIT)).isTrue();
		});
		assertThat(log.lines().filter((line) -> line.contains(".state"))).singleElement()
			.asString()
			.contains("WARN")
			.contains(file.path().toString())
			.contains("its checksum is wrong")
			.contains("renamed to " + file.path().getFileName() + ".damaged");
		assertThat(incarnationOf(node)).isOne();
		eventually("the file is replaced", () -> readOf("n").equals(new Versions(1, 1)));
	}

	@Test
	void aDirectoryThatCannotBeWrittenFailsTheStart() throws Exception {
		Path occupied = Files.writeString(this.directory.resolve("file"), "");
		GossipConfig config = TestNodes.patient(CLUSTER, "n").set(Settings.STATE_DIRECTORY, occupied).build();
		GossipNode node = this.nodes.node(config.toBuilder());
		assertThatExceptionOfType(InvalidSettingException.class).isThrownBy(node::start)
			.matches((ex) -> ex.setting().equals("node.state-directory"));
	}

	@Tag("system") // Windows cannot move a directory with an open file
	@Test
	void aWriteThatFailsLaterCausesOneWarningAndTheNodeRunsOn() throws Exception {
		GossipNode node = node("n");
		String log = logOf(() -> {
			node.start();
			assertThat(node.awaitJoined(Eventually.LIMIT)).isTrue();
			eventually("the versions are saved", () -> readOf("n").incarnation() == 1);
			// Unlike deleting the files one by one, a move cannot race with a write.
			Files.move(this.directory, this.directory.resolveSibling("moved"));
			Files.writeString(this.directory, "a file in its place");
			for (int i = 0; i < 20; i++) {
				node.cluster().putMetadata("k", "" + i);
			}
			eventually("counted", () -> node.diagnostics().status().drops().containsKey("state-write-failed"));
		});
		assertThat(log.lines().filter((line) -> line.contains(".state"))).singleElement()
			.asString()
			.contains("WARN")
			.contains(this.directory.toString())
			.contains("keeps running");
		assertThat(node.diagnostics().status().drops().get("state-write-failed")).isBetween(1L, 2L);
		eventually("the node runs on", () -> node.cluster().localMember().metadata().get("k").equals("19"));
	}

	@Tag("system") // Windows cannot move a directory with an open file
	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aDeletedDirectoryGetsTheWholeStateAgainAtTheNextChangeOrAtTheStop(boolean isChanged) throws Exception {
		GossipNode first = node("n");
		first.start();
		assertThat(first.awaitJoined(Eventually.LIMIT)).isTrue();
		first.cluster().values().put("checkout", "off");
		// A rarer job would add its last run to the values.
		first.cluster().jobs().schedule("job", (time) -> time.plus(Duration.ofMinutes(4)), (time) -> {
		});
		StateFile file = file("n");
		StateFile.Entries values = StateFile.Entries.ofValues(this.directory,
				StateFile.fileName("cluster", NodeId.ofName(first.config().get(Settings.CLUSTER), "")));
		List<Path> paths = List.of(file.path(), values.file().path(),
				file.jobs(JobRecordTable::isRestorable).file().path());
		eventually("all is saved", () -> paths.stream().allMatch(Files::exists));
		Files.move(this.directory, this.directory.resolveSibling("moved"));
		if (isChanged) {
			first.cluster().putMetadata("k", "1");
			eventually("all is saved again", () -> paths.stream().allMatch(Files::exists));
		}
		first.halt();
		assertThat(file.read().incarnation()).isPositive();
		assertThat(values.read()).hasSize(1);
		assertThat(file.jobs(JobRecordTable::isRestorable).read()).hasSize(1);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 500 })
	void theLastVersionsAreWrittenAtTheStop(int changes) throws Exception {
		GossipNode node = node("n");
		node.start();
		assertThat(node.awaitJoined(Eventually.LIMIT)).isTrue();
		for (int i = 1; i <= changes; i++) {
			node.cluster().putMetadata("k", "" + i);
		}
		eventually("all changes are applied", () -> node.cluster().localMember().contentVersion() == changes + 1);
		node.halt();
		assertThat(file("n").read().contentVersion()).isEqualTo(changes + 1);
	}

	private Versions readOf(String name) {
		try {
			return file(name).read();
		}
		catch (IOException ex) {
			return Versions.NONE;
		}
	}

	/** Returns what is logged during a step, with one line for each message. */
	private static String logOf(Step step) throws Exception {
		try (CapturedLog log = new CapturedLog()) {
			step.run();
			return log.text();
		}
	}

	/** A part of a test. */
	@FunctionalInterface
	private interface Step {

		void run() throws Exception;

	}

}
