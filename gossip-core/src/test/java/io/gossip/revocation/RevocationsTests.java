package io.gossip.revocation;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.gossip.Codec;
import io.gossip.GossipException;
import io.gossip.Member;
import io.gossip.NodeId;
import io.gossip.Ownership;
import io.gossip.Subscription;
import io.gossip.Topic;
import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.Settings;
import io.gossip.config.WhenUnconfirmed;
import io.gossip.node.GossipNode;
import io.gossip.simulator.Partition;
import io.gossip.simulator.Simulation;
import io.gossip.testing.CapturedLog;
import io.gossip.testing.Undeclared;
import io.gossip.testing.VirtualTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.gossip.testing.TestNodes.warningsOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Who changes the list of revocations, and what follows, on a simulated cluster. */
class RevocationsTests {

	private static final Duration INTERVAL = Duration.ofSeconds(10);

	private static final Duration MAX_AGE = Duration.ofMinutes(1);

	/**
	 * Even a random part of this interval outlasts a test, so only hints and reports
	 * count.
	 */
	private static final Consumer<GossipConfig.Builder> RARELY = (config) -> config
		.set(Settings.REVOCATION_INTERVAL, Duration.ofDays(100))
		.set(Settings.REVOCATION_MAX_AGE, Duration.ofDays(200));

	private static final Consumer<GossipConfig.Builder> SERVING = (config) -> {
	};

	private static final Consumer<GossipConfig.Builder> REFUSING = (config) -> config.set(Settings.WHEN_UNCONFIRMED,
			WhenUnconfirmed.REFUSE);

	private final List<RevocationEvent> events = new ArrayList<>();

	private InMemoryStore store = new InMemoryStore(false);

	private Simulation world;

	/** Starts a cluster of two, and the revocations of its first node. */
	private Revocations first(Consumer<GossipConfig.Builder> settings) {
		this.world = Simulation.builder().nodes(2).configure((node, config) -> settings.accept(config)).build();
		this.world.startConverged();
		return started(0);
	}

	private Revocations started(int number) {
		Revocations revocations = new Revocations(this.world.node(number).gossipNode(), this.store);
		revocations.start();
		return revocations;
	}

	private void pass(long seconds) {
		this.world.run(Duration.ofSeconds(seconds));
	}

	private static RevocationList listWith(String node) {
		return RevocationList.NONE.with(new Revocation(node, null, "", ""));
	}

	@ParameterizedTest
	@ValueSource(strings = { "node-1 2026-01-31T12:00:00Z Ann", "node-1\\n", "node-0, node-1", "# leaked", "Node-1" })
	void theLogSaysIfNoMemberHasARevokedName(String line) throws IOException {
		first(SERVING);
		try (CapturedLog log = new CapturedLog()) {
			this.store.replace(RevocationList.NONE, RevocationList.parse(1, line + "\nnode-1"));
			pass(11);
			assertThat(log.linesWith(" is revoked")).hasSize(2);
			assertThat(log.linesWith("no member")).singleElement()
				.asString()
				.contains("'" + line + "'", "tabs", "letter case");
		}
	}

	@Test
	void aNodeThatHasNotJoinedDoubtsOnlyANameThatLooksLikeSeveral() throws IOException {
		this.store.replace(RevocationList.NONE, RevocationList.parse(1, "node-1\nnode-2, node-3"));
		this.world = Simulation.builder().nodes(2).build();
		try (CapturedLog log = new CapturedLog()) {
			started(0);
			pass(1);
			assertThat(log.linesWith("no member")).singleElement().asString().contains("'node-2, node-3'");
		}
	}

	@Test
	void whoRevokesANodeEnforcesItAtOnceAndReinstatesIt() {
		Revocations one = first(RARELY);
		pass(90);
		one.revoke("two", "key leaked", "Ann");
		assertThat(this.store.list().revocations().values())
			.containsExactly(new Revocation("two", Instant.parse("2026-01-01T00:01:30Z"), "Ann", "key leaked"));
		assertThat(one.isRevoked("two")).isTrue();
		assertThat(one.mayCall(Member.of("two", "10.0.0.2:7946"))).isFalse();
		assertThat(one.isRefusing()).isFalse();
		one.reinstate("two");
		assertThat(one.isRevoked("two")).isFalse();
		assertThat(this.store.list().version()).isEqualTo(2);
	}

	@Test
	void aNameWithALineBreakIsNeitherRevokedNorReinstated() {
		Revocations one = first(RARELY);
		assertThatIllegalArgumentException().isThrownBy(() -> one.revoke("two\nthree", ""));
		assertThatIllegalArgumentException().isThrownBy(() -> one.reinstate("two\nthree"));
	}

	@Test
	void aRevokedNodeHandsOverItsKeysAndGetsThemBackWhenItIsReinstated() {
		Revocations one = first(RARELY);
		started(1);
		this.world.node(0).cluster().ownership();
		Ownership revoked = this.world.node(1).cluster().ownership();
		pass(12);
		String key = IntStream.range(0, 100)
			.mapToObj((i) -> "key-" + i)
			.filter(revoked::owns)
			.findFirst()
			.orElseThrow();
		one.revoke("node-1", "");
		pass(1);
		assertThat(revoked.owns(key)).isFalse();
		assertThat(this.world.node(0).cluster().ownership().owns(key)).isTrue();
		one.reinstate("node-1");
		pass(6);
		assertThat(revoked.owns(key)).isTrue();
	}

	@Test
	void aNodeThatStartsKnowsItsRevocationBeforeItServes() {
		first(RARELY).revoke("node-1", "");
		assertThat(started(1).isRefusing()).isTrue();
	}

	@Test
	void membersReadAfterAHintAndNobodyElseMustTellThem() {
		Revocations one = first(RARELY);
		Revocations two = started(1);
		one.revoke("three", "");
		pass(1);
		assertThat(two.isRevoked("three")).isTrue();
	}

	@Test
	void membersAlsoReadAfterAHintThatWasLost() {
		Revocations one = first(
				RARELY.andThen((config) -> config.set(Settings.TOLERATED_PAUSE, Duration.ofMinutes(10))));
		Revocations two = started(1);
		one.revoke("two", "");
		pass(10);
		Partition cut = this.world.isolate(this.world.node(1));
		one.revoke("three", "");
		pass(10);
		cut.heal();
		assertThat(two.isRevoked("three")).isFalse();
		pass(10);
		assertThat(two.isRevoked("three")).isTrue();
	}

	@Test
	void aForgedHintChangesNothingAndTheNextRealOneWorks() {
		Revocations one = first(RARELY);
		Revocations two = started(1);
		int before = this.store.reads();
		Topic<byte[]> hints = this.world.node(0)
			.gossipNode()
			.services()
			.reservedTopic("revocations", Codec.bytes(), (member) -> true);
		hints.publish(ByteBuffer.allocate(8).putLong(Long.MAX_VALUE).array());
		hints.publish(new byte[] { 1 });
		pass(1);
		assertThat(this.store.reads()).isGreaterThan(before);
		assertThat(two.status().list()).isEqualTo(RevocationList.NONE);
		one.revoke("three", "");
		pass(1);
		assertThat(two.isRevoked("three")).isTrue();
	}

	@Test
	void aMemberReadsWhenAPartitionHasHealed() {
		Revocations one = first(RARELY);
		Revocations two = started(1);
		Partition cut = this.world.isolate(this.world.node(1));
		// The silent member causes a read after 480 and 960 seconds anyway.
		pass(520);
		one.revoke("three", "");
		pass(120);
		assertThat(two.isRevoked("three")).isFalse();
		cut.heal();
		pass(60);
		assertThat(two.isRevoked("three")).isTrue();
	}

	@Test
	void anUnreachableZoneCausesNoReadUntilItReturns() {
		this.world = Simulation.builder().nodes(18).zones(3).configure((node, config) -> RARELY.accept(config)).build();
		this.world.startConverged();
		started(0);
		pass(40);
		Partition cut = this.world.cutZone(2);
		pass(300);
		assertThat(this.world.node(0).view().unreachableZones()).hasSize(1);
		assertThat(this.store.reads()).isOne();
		cut.heal();
		pass(30);
		assertThat(this.store.reads()).isGreaterThan(1);
	}

	@Test
	void aRevocationDoesNotSynchronizeThePeriodicReads() {
		this.world = Simulation.builder().nodes(60).build();
		this.world.startConverged();
		List<Revocations> all = IntStream.range(0, 60).mapToObj(this::started).toList();
		pass(3);
		all.get(0).revoke("other", "");
		pass(1);
		assertThat(all).allMatch((each) -> each.isRevoked("other"));
		for (int second = 0; second < 25; second++) {
			int before = this.store.reads();
			pass(1);
			assertThat(this.store.reads() - before).as("reads in a second, six on average").isLessThan(25);
			assertThat(all).allSatisfy((each) -> assertThat(each.status().age()).isLessThanOrEqualTo(INTERVAL));
		}
	}

	@Test
	void aReportOfTheStoreBringsTheNextReadForward() throws IOException {
		this.store = new InMemoryStore(true);
		Revocations one = first(RARELY);
		assertThat(this.store.replace(this.store.list(), listWith("two"))).isTrue();
		pass(1);
		assertThat(one.isRevoked("two")).isTrue();
	}

	@Test
	void withoutAnyHintTheNextReadFindsTheRevocation() {
		Revocations one = first(SERVING);
		this.store.restore(listWith("two"));
		this.world.run(INTERVAL.minusMillis(1));
		assertThat(one.isRevoked("two")).isFalse();
		this.world.run(Duration.ofMillis(1));
		assertThat(one.isRevoked("two")).isTrue();
		this.world.run(INTERVAL.multipliedBy(10));
		assertThat(this.store.reads()).isEqualTo(12);
	}

	@Test
	void aListThatIsTooOldIsUnconfirmedAndStillApplies() {
		Revocations one = first(SERVING);
		one.subscribe(this.events::add);
		one.revoke("two", "");
		this.store.setDown(true);
		this.world.run(MAX_AGE.minusMillis(1));
		assertThat(one.status().confirmed()).isTrue();
		this.world.run(Duration.ofMillis(1));
		assertThat(one.status().confirmed()).isFalse();
		assertThat(one.isRevoked("two")).isTrue();
		assertThat(one.isRefusing()).as("the policy is to serve").isFalse();
		assertThat(this.events).endsWith(new RevocationEvent.Unconfirmed());
		assertThat(one.status().failure()).contains("the store is down");
		this.store.setDown(false);
		pass(2);
		assertThat(this.events).endsWith(new RevocationEvent.Confirmed());
		assertThat(one.status().failure()).isNull();
	}

	@Test
	void ifItMustRefuseANodeWithAnOldListBehavesAsIfItWereRevoked() {
		this.store.setDown(true);
		Revocations one = first(REFUSING);
		assertThat(one.isRefusing()).as("before the first read").isTrue();
		this.store.setDown(false);
		pass(2);
		assertThat(one.isRefusing()).isFalse();
		this.store.setDown(true);
		this.world.run(MAX_AGE);
		assertThat(one.isRefusing()).isTrue();
	}

	@Test
	void aReadThatFailsAfterADecisionIsRepeatedSoon() {
		Revocations one = first(RARELY);
		this.store.setDown(true);
		assertThatExceptionOfType(GossipException.class).isThrownBy(() -> one.revoke("two", ""));
		this.store.restore(listWith("three"));
		this.store.setDown(false);
		pass(2);
		assertThat(one.isRevoked("three")).isTrue();
	}

	@Test
	void afterARestartTheListenersLearnThatTheListIsTooOld() {
		Revocations one = first(SERVING);
		List<Boolean> confirmed = new ArrayList<>();
		one.subscribe(this.events::add);
		one.observe(() -> confirmed.add(one.status().confirmed()));
		one.revoke("two", "");
		this.store.setDown(true);
		this.world.run(INTERVAL);
		assertThat(one.status().failure()).isNotNull();
		one.stop();
		this.world.run(MAX_AGE);
		assertThat(confirmed).contains(false);
		one.start();
		pass(1);
		assertThat(this.events).as("it knows the revocation already")
			.hasSize(2)
			.endsWith(new RevocationEvent.Unconfirmed());
	}

	@Test
	void theObserversAreCalledWhenTheListIsTooOld() {
		Revocations one = first(REFUSING);
		List<Boolean> seen = new ArrayList<>();
		one.observe(() -> seen.add(one.isRefusing()));
		this.store.setDown(true);
		this.world.run(MAX_AGE);
		assertThat(seen).endsWith(true);
	}

	@Test
	void theStoreIsRightEvenIfItHasLostDecisions() {
		Revocations one = first(SERVING);
		one.revoke("two", "");
		RevocationList backup = this.store.list();
		one.revoke("three", "");
		one.revoke("four", "");
		this.store.restore(backup);
		this.world.run(INTERVAL);
		assertThat(one.isRevoked("three")).isFalse();
		assertThat(one.isRevoked("two")).isTrue();
		assertThat(one.status().lost()).containsExactly("four", "three");
		one.revoke("five", "unrelated");
		one.revoke("four", "again");
		assertThat(one.status().lost()).containsExactly("three");
		one.revoke("three", "again");
		assertThat(one.status().lost()).isEmpty();
	}

	@Test
	void aRevokedNodeThatRestartsDuringAnOutageIsStillRevoked(@TempDir Path folder) {
		VirtualTime time = new VirtualTime();
		GossipConfig config = GossipConfig.builder()
			.set(Settings.NODE_NAME, "one")
			.set(Settings.STATE_DIRECTORY, folder)
			.build();
		try (Revocations one = new Revocations(time.standalone(config), this.store)) {
			one.start();
			one.revoke("one", "");
		}
		this.store.setDown(true);
		Revocations again = new Revocations(time.standalone(config), this.store);
		again.start();
		assertThat(again.isRefusing()).isTrue();
		assertThat(again.status().confirmed()).isFalse();
	}

	@Test
	void aFileThatCouldNotBeWrittenIsWrittenOnceItCanBe(@TempDir Path folder) throws IOException {
		VirtualTime time = new VirtualTime();
		GossipNode node = time.standalone(
				GossipConfig.builder().set(Settings.NODE_NAME, "one").set(Settings.STATE_DIRECTORY, folder).build());
		RevocationFile file = new RevocationFile(folder, NodeId.ofName("default", "one"));
		try (Revocations one = new Revocations(node, this.store)) {
			one.start();
			Path obstacle = Files.createDirectories(Path.of(file.path() + ".tmp", "obstacle"));
			one.revoke("two", "");
			assertThat(warningsOf(node)).singleElement().asString().contains("cannot be written");
			Files.delete(obstacle);
			time.run(MAX_AGE);
			assertThat(warningsOf(node)).isEmpty();
			assertThat(file.read()).isEqualTo(this.store.list());
		}
	}

	/** The state directory may be on a volume that hangs. */
	@Test
	void readingAnUnchangedListDoesNotLookForTheFileButAChangeRestoresIt(@TempDir Path folder) throws IOException {
		VirtualTime time = new VirtualTime();
		GossipNode node = time.standalone(
				GossipConfig.builder().set(Settings.NODE_NAME, "one").set(Settings.STATE_DIRECTORY, folder).build());
		RevocationFile file = new RevocationFile(folder, NodeId.ofName("default", "one"));
		try (Revocations one = new Revocations(node, this.store)) {
			one.start();
			one.revoke("two", "");
			Files.delete(file.path());
			time.run(MAX_AGE.multipliedBy(2));
			assertThat(one.status().confirmed()).isTrue();
			assertThat(file.path()).doesNotExist();
			one.revoke("three", "");
			assertThat(file.read()).isEqualTo(this.store.list());
		}
	}

	@Test
	void aDecisionThatTheStoreDoesNotConfirmThrowsAnException() {
		Revocations one = first(RARELY);
		this.store.setReadOnly(true);
		assertThatExceptionOfType(GossipException.class).isThrownBy(() -> one.revoke("two", ""))
			.withMessageContaining("may or may not have been made");
		this.store.setDown(true);
		assertThatExceptionOfType(GossipException.class).isThrownBy(() -> one.revoke("two", ""))
			.withMessageContaining("Nothing was changed");
		assertThat(one.isRevoked("two")).isFalse();
		one.stop();
		assertThatIllegalStateException().isThrownBy(() -> one.revoke("two", ""))
			.withMessageContaining("before they are started");
	}

	@Test
	void aNodeThatIsSlowToEnforceTheListStillChangesIt() {
		Revocations slow = first(RARELY);
		Revocations quick = started(1);
		AtomicInteger count = new AtomicInteger();
		slow.observe(() -> quick.revoke("other-" + count.incrementAndGet(), "decided while the other node enforces"));
		quick.revoke("other-0", "");
		slow.revoke("two", "");
		assertThat(count.get()).isPositive();
		assertThat(this.store.list().isRevoked("two")).isTrue();
	}

	@Test
	void listenersAndObserversThatThrowAreCountedAndAffectNoOthers() {
		Revocations one = first(RARELY);
		AtomicInteger calls = new AtomicInteger();
		Runnable observer = calls::incrementAndGet;
		Consumer<RevocationEvent> listener = this.events::add;
		one.observe(() -> Undeclared.raise(new IOException("planted")));
		one.subscribe((event) -> Undeclared.raise(new IOException("planted")));
		List<Subscription> closed = List.of(one.observe(observer), one.subscribe(listener));
		one.observe(observer);
		one.subscribe(listener);
		closed.forEach(Subscription::close);
		closed.forEach(Subscription::close);
		one.revoke("two", "");
		pass(1);
		assertThat(calls).hasValue(1);
		assertThat(this.events).hasSize(1);
		assertThat(this.world.node(0).gossipNode().diagnostics().status().listenerErrors()).isEqualTo(2);
	}

	@Test
	void aNodeWithoutANameCannotBeRevoked() {
		VirtualTime time = new VirtualTime();
		GossipNode node = time.standalone(GossipConfig.defaults());
		assertThatExceptionOfType(InvalidSettingException.class).isThrownBy(() -> new Revocations(node, this.store))
			.withMessageContainingAll("node.name", "escape by a restart");
	}

}
