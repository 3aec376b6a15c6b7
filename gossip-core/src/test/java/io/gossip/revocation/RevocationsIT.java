package io.gossip.revocation;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.gossip.GossipCluster;
import io.gossip.config.GossipConfig;
import io.gossip.GossipException;
import io.gossip.internal.runtime.LocalGossipCluster;
import io.gossip.Member;
import io.gossip.config.NodeSettings;
import io.gossip.internal.runtime.NettyGossipCluster;
import io.gossip.internal.runtime.TestNodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.gossip.internal.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests who changes the list of revocations, and what follows. */
class RevocationsIT {

	/** An interval that ends after the test, so that only hints and reports count. */
	private static final RevocationSettings RARELY = new RevocationSettings(Duration.ofHours(1), Duration.ofHours(2),
			WhenUnconfirmed.SERVE);

	private static final Duration OFTEN = Duration.ofMillis(100);

	private final InMemoryStore store = new InMemoryStore(false);

	private final List<AutoCloseable> open = new ArrayList<>();

	@TempDir
	private Path folder;

	@AfterEach
	void closeAll() throws Exception {
		for (AutoCloseable each : this.open) {
			each.close();
		}
	}

	private Revocations started(String name, RevocationSettings settings) {
		return started(new LocalGossipCluster(GossipConfig.defaults()), name, settings);
	}

	private Revocations started(GossipCluster cluster, String name, RevocationSettings settings) {
		NodeSettings node = NodeSettings.DEFAULTS.withName(name).withStateDirectory(this.folder);
		Revocations revocations = new Revocations(cluster, node, this.store, settings);
		this.open.add(revocations);
		revocations.start();
		return revocations;
	}

	@Test
	void whoRevokesANodeEnforcesItAtOnceAndReinstatesIt() {
		Revocations one = started("one", RARELY);
		one.revoke("two", "key leaked", "Ann");
		assertThat(this.store.list().isRevoked("two")).isTrue();
		assertThat(one.isRevoked("two")).isTrue();
		assertThat(one.mayCall(Member.of("two", "10.0.0.2:7946"))).isFalse();
		assertThat(one.isRefusing()).isFalse();
		one.reinstate("two");
		assertThat(one.isRevoked("two")).isFalse();
		assertThat(this.store.list().version()).isEqualTo(2);
	}

	@Test
	void aNodeThatStartsKnowsItsRevocationBeforeItServes() {
		started("one", RARELY).revoke("two", "");
		assertThat(started("two", RARELY).isRefusing()).isTrue();
	}

	@Test
	void membersReadAfterAHintAndNobodyElseMustTellThem() {
		try (TestNodes nodes = new TestNodes()) {
			NettyGossipCluster[] both = pair(nodes);
			Revocations one = started(both[0], "one", RARELY);
			Revocations two = started(both[1], "two", RARELY);
			one.revoke("three", "");
			eventually("a hint makes the other member read", () -> two.isRevoked("three"));
		}
	}

	@Test
	void aHintThatCannotBeSentIsSentASecondLater() {
		try (TestNodes nodes = new TestNodes()) {
			NettyGossipCluster[] both = pair(nodes);
			Revocations one = started(both[0], "one", RARELY);
			Revocations two = started(both[1], "two", RARELY);
			for (int i = 0; i < 1000; i++) {
				both[0].broadcast("more than a node may send", new byte[0]);
			}
			one.revoke("three", "");
			eventually("the other member gets a hint", () -> two.isRevoked("three"));
		}
	}

	@Test
	void aForgedHintChangesNothingAndTheNextRealOneWorks() {
		try (TestNodes nodes = new TestNodes()) {
			NettyGossipCluster[] both = pair(nodes);
			Revocations one = started(both[0], "one", RARELY);
			Revocations two = started(both[1], "two", RARELY);
			int before = this.store.reads();
			both[0].broadcast(Revocations.TOPIC, ByteBuffer.allocate(8).putLong(Long.MAX_VALUE).array());
			both[0].broadcast(Revocations.TOPIC, new byte[] { 1 });
			eventually("the hint makes the other member read", () -> this.store.reads() > before);
			assertThat(two.status().list()).isEqualTo(RevocationList.NONE);
			one.revoke("three", "");
			eventually("the next hint is heard", () -> two.isRevoked("three"));
		}
	}

	private static NettyGossipCluster[] pair(TestNodes nodes) {
		NettyGossipCluster one = nodes.node("revocations", "one");
		one.start();
		NettyGossipCluster two = nodes.node("revocations", "two", one);
		two.start();
		eventually("both see each other", () -> TestNodes.isOneView(one, two));
		return new NettyGossipCluster[] { one, two };
	}

	@Test
	void aReportOfTheStoreBringsTheNextReadForward() {
		InMemoryStore reporting = new InMemoryStore(true);
		GossipCluster cluster = new LocalGossipCluster(GossipConfig.defaults());
		NodeSettings node = NodeSettings.DEFAULTS.withName("one");
		try (Revocations revocations = new Revocations(cluster, node, reporting, RARELY)) {
			revocations.start();
			RevocationList next = RevocationList.NONE.with(new Revocation("two", null, "", ""));
			assertThat(reporting.list()).isEqualTo(RevocationList.NONE);
			assertThatReplaced(reporting, next);
			eventually("the node reads", () -> revocations.isRevoked("two"));
		}
	}

	private static void assertThatReplaced(InMemoryStore store, RevocationList next) {
		try {
			assertThat(store.replace(store.list(), next)).isTrue();
		}
		catch (Exception ex) {
			throw new AssertionError(ex);
		}
	}

	@Test
	void withoutAnyHintTheNextReadFindsTheRevocation() {
		Revocations one = started("one", new RevocationSettings(OFTEN, Duration.ofHours(1), WhenUnconfirmed.SERVE));
		this.store.restore(RevocationList.NONE.with(new Revocation("two", null, "", "")));
		eventually("the next read finds it", () -> one.isRevoked("two"));
	}

	@Test
	void aListThatIsTooOldIsUnconfirmedAndStillApplies() {
		Revocations one = started("one", new RevocationSettings(OFTEN, Duration.ofMillis(300), WhenUnconfirmed.SERVE));
		Queue<RevocationEvent> events = new ConcurrentLinkedQueue<>();
		one.subscribe(events::add);
		one.revoke("two", "");
		this.store.setDown(true);
		eventually("it is unconfirmed", () -> !one.status().confirmed());
		assertThat(one.isRevoked("two")).isTrue();
		assertThat(one.isRefusing()).as("the policy is to serve").isFalse();
		eventually("an event says so", () -> events.contains(new RevocationEvent.Unconfirmed()));
		assertThat(one.status().failure()).contains("the store is down");
		this.store.setDown(false);
		eventually("an event says that it is confirmed", () -> events.contains(new RevocationEvent.Confirmed()));
		assertThat(one.status().failure()).isNull();
	}

	@Test
	void ifItMustRefuseANodeWithAnOldListBehavesAsIfItWereRevoked() {
		this.store.setDown(true);
		Revocations one = started("one", new RevocationSettings(OFTEN, Duration.ofMillis(300), WhenUnconfirmed.REFUSE));
		assertThat(one.isRefusing()).as("before the first read").isTrue();
		this.store.setDown(false);
		eventually("it serves after the first read", () -> !one.isRefusing());
		this.store.setDown(true);
		eventually("it refuses when the list is too old", one::isRefusing);
	}

	@Test
	void aReadThatFailsAfterADecisionIsRepeatedSoon() {
		Revocations one = started("one", RARELY);
		this.store.setDown(true);
		assertThatExceptionOfType(GossipException.class).isThrownBy(() -> one.revoke("two", ""));
		this.store.restore(RevocationList.NONE.with(new Revocation("three", null, "", "")));
		this.store.setDown(false);
		eventually("the node reads long before the interval ends", () -> one.isRevoked("three"));
	}

	@Test
	void afterARestartTheListenersLearnThatTheListIsTooOld() {
		Revocations one = started("one", new RevocationSettings(OFTEN, Duration.ofMillis(300), WhenUnconfirmed.SERVE));
		Queue<RevocationEvent> events = new ConcurrentLinkedQueue<>();
		Queue<Boolean> confirmed = new ConcurrentLinkedQueue<>();
		one.subscribe(events::add);
		one.observe(() -> confirmed.add(one.status().confirmed()));
		one.revoke("two", "");
		this.store.setDown(true);
		eventually("a read fails", () -> one.status().failure() != null);
		one.stop();
		eventually("the list is too old", () -> confirmed.contains(false));
		one.start();
		eventually("the listener learns it", () -> events.contains(new RevocationEvent.Unconfirmed()));
		assertThat(events).as("it knows the revocation already").hasSize(2);
	}

	@Test
	void theObserversAreCalledWhenTheListIsTooOld() {
		Revocations one = started("one", new RevocationSettings(OFTEN, Duration.ofMillis(300), WhenUnconfirmed.REFUSE));
		Queue<Boolean> seen = new ConcurrentLinkedQueue<>();
		one.observe(() -> seen.add(one.isRefusing()));
		this.store.setDown(true);
		eventually("an observer sees that the node refuses", () -> seen.contains(true));
	}

	@Test
	void theStoreIsRightEvenIfItHasLostDecisions() {
		Revocations one = started("one", new RevocationSettings(OFTEN, Duration.ofHours(1), WhenUnconfirmed.SERVE));
		one.revoke("two", "");
		RevocationList backup = this.store.list();
		one.revoke("three", "");
		this.store.restore(backup);
		eventually("the node follows the store", () -> !one.isRevoked("three"));
		assertThat(one.isRevoked("two")).isTrue();
		assertThat(one.status().lost()).containsExactly("three");
		one.revoke("three", "again");
		assertThat(one.status().lost()).isEmpty();
	}

	@Test
	void aRevokedNodeThatRestartsDuringAnOutageIsStillRevoked() {
		Revocations one = started("one", RARELY);
		one.revoke("one", "");
		eventually("the file is written",
				() -> this.folder.toFile().list((directory, name) -> name.endsWith(".revocations")).length == 1);
		one.close();
		this.store.setDown(true);
		Revocations again = started("one", RARELY);
		assertThat(again.isRefusing()).isTrue();
		assertThat(again.status().confirmed()).isFalse();
	}

	@Test
	void aDecisionThatTheStoreDoesNotConfirmThrowsAnException() {
		Revocations one = started("one", RARELY);
		this.store.setReadOnly(true);
		assertThatExceptionOfType(GossipException.class).isThrownBy(() -> one.revoke("two", ""))
			.withMessageContaining("may have been made or not");
		this.store.setDown(true);
		assertThatExceptionOfType(GossipException.class).isThrownBy(() -> one.revoke("two", ""))
			.withMessageContaining("Nothing was decided");
		assertThat(one.isRevoked("two")).isFalse();
		one.stop();
		assertThatExceptionOfType(GossipException.class).isThrownBy(() -> one.revoke("two", ""))
			.withMessageContaining("before this node starts");
	}

	@Test
	void nodesThatDecideAtTheSameTimeLoseNoDecision() throws Exception {
		List<Thread> threads = new ArrayList<>();
		for (int i = 0; i < 4; i++) {
			Revocations node = started("node-" + i, RARELY);
			String prefix = i + "-";
			threads.add(new Thread(() -> {
				for (int j = 0; j < 25; j++) {
					node.revoke(prefix + j, "");
				}
			}));
		}
		threads.forEach(Thread::start);
		for (Thread thread : threads) {
			thread.join();
		}
		assertThat(this.store.list().revocations()).hasSize(100);
		assertThat(this.store.list().version()).isEqualTo(100);
	}

	@Test
	void aNodeThatIsSlowToEnforceTheListStillChangesIt() {
		Revocations slow = started("slow", RARELY);
		Revocations quick = started("quick", RARELY);
		AtomicInteger count = new AtomicInteger();
		slow.observe(() -> quick.revoke("node-" + count.incrementAndGet(), "decided while the other node enforces"));
		quick.revoke("node-0", "");
		slow.revoke("two", "");
		assertThat(this.store.list().isRevoked("two")).isTrue();
	}

	@Test
	void aSlowListenerDelaysNoReadAndLearnsTheResult() throws Exception {
		Revocations one = started("one", RARELY);
		CountDownLatch entered = new CountDownLatch(1);
		CountDownLatch released = new CountDownLatch(1);
		Queue<RevocationEvent> events = new ConcurrentLinkedQueue<>();
		one.subscribe((event) -> {
			events.add(event);
			entered.countDown();
			try {
				released.await();
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
			throw new IllegalStateException("a listener that fails");
		});
		one.revoke("two", "");
		assertThat(entered.await(30, TimeUnit.SECONDS)).isTrue();
		one.revoke("one", "");
		one.reinstate("two");
		assertThat(one.isRefusing()).isTrue();
		released.countDown();
		eventually("the listener learns the rest", () -> events.size() == 3);
		assertThat(events).last().isEqualTo(new RevocationEvent.Reinstated("two", false));
	}

	@Test
	void aNodeWithoutANameCannotBeRevoked() {
		GossipCluster cluster = new LocalGossipCluster(GossipConfig.defaults());
		assertThatExceptionOfType(GossipException.InvalidSetting.class)
			.isThrownBy(() -> new Revocations(cluster, NodeSettings.DEFAULTS, this.store, RARELY))
			.withMessageContainingAll("node.name", "escape by a restart");
	}

	@Test
	void theMaximumAgeIsLongerThanTheInterval() {
		assertThatExceptionOfType(GossipException.InvalidSetting.class)
			.isThrownBy(() -> new RevocationSettings(OFTEN, OFTEN, WhenUnconfirmed.SERVE))
			.withMessageContaining("revocation.max-age");
		assertThatExceptionOfType(GossipException.InvalidSetting.class)
			.isThrownBy(() -> new RevocationSettings(Duration.ofMillis(99), OFTEN, WhenUnconfirmed.SERVE))
			.withMessageContaining("revocation.interval");
	}

}
