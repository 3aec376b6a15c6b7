package io.gossip.internal.security;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import io.gossip.GossipException;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.diagnostics.SecurityStatus;
import io.gossip.node.GossipNode;
import io.gossip.testing.ChildProcess;
import io.gossip.testing.Eventually;
import io.gossip.testing.TemporaryHome;
import io.gossip.testing.TestNodes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.gossip.testing.Eventually.eventually;
import static io.gossip.testing.TestNodes.relevantWarningsOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Nodes in protected mode, which share a secret if they share a home directory. */
class LocalSecretIT {

	private static final String KEY = "q3Jk0b5m8VnXc2PzR7tYw1LsD9fGh4AeU6iO0xNvBjM=";

	private static final String KEY_ID = "key [0-9a-f]{4}";

	private final Path home = TemporaryHome.path();

	private final Path file = this.home.resolve(".gossip/secret");

	@AutoClose
	private final TestNodes nodes = new TestNodes();

	/** Joins the seed in the first argument, or else waits as the first member. */
	public static void main(String[] arguments) throws InterruptedException {
		GossipNode node = GossipNode.builder().config(named("p" + arguments.length).build()).seeds(arguments).build();
		node.start();
		try {
			System.out.println("Result: " + (node.awaitJoined(Eventually.LIMIT) ? TestNodes.addressOf(node) : null));
		}
		catch (GossipException ex) {
			System.out.println("Result: " + ex.getMessage());
		}
		Thread.currentThread().join();
	}

	private static GossipConfig.Builder named(String name) {
		return TestNodes.patient("shop", name);
	}

	private GossipNode start(GossipConfig.Builder config, GossipNode... seeds) {
		GossipNode node = this.nodes.node(config, seeds);
		node.start();
		return node;
	}

	private GossipNode joined(GossipConfig.Builder config, GossipNode... seeds) {
		GossipNode node = start(config, seeds);
		assertThat(node.awaitJoined(Eventually.LIMIT)).isTrue();
		return node;
	}

	private String refusalOf(GossipConfig.Builder config, GossipNode seed) {
		GossipNode node = start(config, seed);
		String message = assertThatExceptionOfType(GossipException.NotTrusted.class)
			.isThrownBy(() -> node.awaitJoined(Eventually.LIMIT))
			.actual()
			.getMessage();
		assertThat(node.cluster().values().all()).isEmpty();
		assertThat(seed.cluster().view().size()).isOne();
		return message;
	}

	private void becomeAnotherUser() throws IOException {
		System.setProperty("user.home", Files.createDirectory(this.home.resolve("other")).toString());
	}

	@Test
	void theNodesOfOneUserNeedNoSettingAndShowNoKey() {
		GossipNode second = joined(named("b"), joined(named("a")));
		SecurityStatus status = second.diagnostics().security();
		assertThat(status.encrypted()).isTrue();
		assertThat(status.key()).isNull();
		assertThat(second.config().find(Settings.KEY)).isEmpty();
		assertThat(relevantWarningsOf(second)).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void anotherUserStaysOutAndIsToldBothWays(boolean isUnencrypted) throws IOException {
		GossipNode first = joined(named("a"));
		first.cluster().values().put("sms", "off");
		becomeAnotherUser();
		assertThat(refusalOf(named("b").set(Settings.ALLOW_UNENCRYPTED, isUnencrypted), first))
			.contains("another gossip.transport.port", "the same gossip.security.key", "bind-address to 127.0.0.1")
			.doesNotContainPattern(KEY_ID);
		assertThat(relevantWarningsOf(first)).isEmpty();
	}

	@Test
	void aSeedThatDoesNotEncryptIsNotJoined() {
		assertThat(refusalOf(named("b"), joined(named("a").set(Settings.ALLOW_UNENCRYPTED, true))))
			.contains("it does not encrypt", "another gossip.transport.port")
			.doesNotContainPattern(KEY_ID);
	}

	@Test
	void aNodeWithAKeyIsToldThatItsSeedHasNone() {
		assertThat(refusalOf(named("b").set(Settings.KEY, KEY), joined(named("a"))))
			.contains("has no key, but this node has key");
	}

	@Test
	void twoProjectsOfOneUserAreToldThatTheirClustersDiffer() {
		GossipNode other = start(TestNodes.patient("mail", "b"), joined(named("a")));
		assertThat(other.services().start().awaitJoinAttempt()).isFalse();
		eventually("the diagnosis", () -> relevantWarningsOf(other).toString().contains("belongs to another cluster"));
	}

	@Test
	void firstStartsThatRaceEndUpWithOneSecret() throws Exception {
		CyclicBarrier start = new CyclicBarrier(8);
		Callable<LocalSecret> first = () -> {
			start.await();
			return LocalSecret.obtain();
		};
		ExecutorService threads = Executors.newFixedThreadPool(8);
		try {
			for (Future<LocalSecret> each : threads.invokeAll(Collections.nCopies(8, first))) {
				assertThat(each.get().problem()).isNull();
				assertThat(each.get().key().id()).isEqualTo(LocalSecret.obtain().key().id());
			}
		}
		finally {
			threads.shutdown();
		}
		assertThat(this.file.getParent().toFile().list()).containsExactly("secret");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "c2hvcnQ=", "not Base64" })
	void aDamagedSecretStopsTheStartAndIsKept(String content) throws IOException {
		LocalSecret.obtain();
		Files.writeString(this.file, content);
		assertThatExceptionOfType(GossipException.class).isThrownBy(() -> start(named("a")))
			.withMessageContainingAll(this.file.toString(), "it is damaged");
		assertThat(this.file).hasContent(content);
	}

	@Test
	void nodesThatHaveAKeyOrNoSocketsCreateNoSecret() {
		joined(named("a").set(Settings.KEY, KEY).set(Settings.ACCEPT_PLAINTEXT, true));
		this.nodes.node(named("b"), GossipNode.Builder::standalone).start();
		assertThat(this.home).isEmptyDirectory();
	}

	@Test
	void aClusterGetsItsFirstKeyInTheDocumentedTwoSteps() {
		GossipNode old = joined(named("old"));
		GossipNode between = joined(named("between").set(Settings.KEY, KEY).set(Settings.ACCEPT_PLAINTEXT, true), old);
		GossipNode restarted = joined(named("restarted"), between);
		assertThat(between.diagnostics().security().previousKey()).isNull();
		eventually("both are pending",
				() -> between.diagnostics().security().pendingMembers().equals(List.of("old", "restarted")));
		old.cluster().values().put("sms", "off");
		eventually("the value arrives", () -> between.cluster().values().all().containsKey("sms"));
		old.close();
		restarted.close();
		eventually("none is pending", () -> between.diagnostics().security().pendingMembers().isEmpty());

		GossipNode last = joined(named("last").set(Settings.KEY, KEY), between);
		assertThat(last.cluster().values().all()).containsKey("sms");
		assertThat(relevantWarningsOf(last)).isEmpty();
	}

	/** Without these capabilities, permissions bind root like anybody. */
	private static ChildProcess process(String... seeds) {
		return ChildProcess.java(LocalSecretIT.class.getName())
			.arguments(seeds)
			.through("setpriv", "--bounding-set=-dac_override,-dac_read_search,-fowner")
			.start();
	}

	private static String resultOf(ChildProcess process) {
		process.awaitOutput("Result: ");
		return process.output().replaceFirst("(?s).*Result: ([^\n]*).*", "$1");
	}

	private static void chmod(Path path, String permissions) throws IOException {
		Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
	}

	@Tag("system")
	@Test
	void onlyItsOwnerCanReadTheSecretEvenOnAVolumeOfAGroup() throws IOException {
		LocalSecret.obtain();
		assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(this.file.getParent())))
			.isEqualTo("rwx------");
		assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(this.file))).isEqualTo("rw-------");
		chmod(this.file, "rw-rw----");
		LocalSecret.obtain();
		assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(this.file))).isEqualTo("rw-------");
	}

	@Tag("system")
	@ParameterizedTest
	@CsvSource({ "root,rw-r--r--", "nobody,rw-------" })
	void aSecretThatAnotherUserMayKnowStopsTheStart(String owner, String permissions) throws IOException {
		LocalSecret.obtain();
		chmod(this.file, permissions);
		Files.setOwner(this.file,
				this.file.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(owner));
		assertThatExceptionOfType(GossipException.class).isThrownBy(() -> start(named("a")))
			.withMessageContainingAll(this.file.toString(), "another user");
	}

	@Tag("system")
	@Test
	void aSecretInAReadOnlyHomeIsUsed() throws IOException {
		GossipNode first = joined(named("a"));
		chmod(this.file, "r--------");
		chmod(this.file.getParent(), "r-x------");
		try (ChildProcess second = process(TestNodes.addressOf(first).toString())) {
			assertThat(resultOf(second)).startsWith("127.0.0.1:");
		}
	}

	@Tag("system")
	@Test
	void withoutAWritableHomeOneProcessStartsAndASecondIsToldWhyItIsRefused() throws IOException {
		chmod(this.home, "r-x------");
		try (ChildProcess first = process(); ChildProcess second = process(resultOf(first))) {
			assertThat(resultOf(second)).contains("cannot create " + this.file, "Make the home writable");
		}
	}

	@Tag("system")
	@Test
	void anUnreadableSecretStopsTheStart() throws IOException {
		LocalSecret.obtain();
		chmod(this.file, "---------");
		try (ChildProcess process = process()) {
			process.awaitOutput("Cannot use " + this.file);
			assertThat(process.output()).contains("this process cannot read it");
		}
	}

}
