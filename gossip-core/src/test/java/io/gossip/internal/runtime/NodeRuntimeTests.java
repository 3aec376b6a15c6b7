package io.gossip.internal.runtime;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

import io.gossip.ClusterView;
import io.gossip.Codec;
import io.gossip.GossipCluster;
import io.gossip.GossipException;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.NodeEvent;
import io.gossip.NodePhase;
import io.gossip.Topic;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.SeedProvider;
import io.gossip.config.Settings;
import io.gossip.diagnostics.NodeStatus;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.node.GossipNode;
import io.gossip.simulator.internal.world.Node;
import io.gossip.testing.CapturedLog;
import io.gossip.testing.Eventually;
import io.gossip.testing.TestNodes;
import io.gossip.testing.VirtualTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.gossip.internal.runtime.SimulatedHosts.named;
import static io.gossip.internal.runtime.SimulatedHosts.through;
import static io.gossip.testing.TestNodes.addressOf;
import static io.gossip.testing.TestNodes.dropsOf;
import static io.gossip.testing.TestNodes.isOneView;
import static io.gossip.testing.TestNodes.warningsOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/** How a runtime finds its cluster, and what it reports if something is wrong. */
class NodeRuntimeTests {

	private final SimulatedHosts hosts = new SimulatedHosts();

	/** A host on which no node runs at first. */
	private final Node spare = this.hosts.host();

	private void awaitOneView(GossipNode... all) {
		this.hosts.until("one view", () -> isOneView(all));
	}

	private String awaitWarning(GossipNode node) {
		this.hosts.until("a warning", () -> !warningsOf(node).isEmpty());
		assertThat(warningsOf(node)).hasSize(1);
		return warningsOf(node).get(0);
	}

	private static NodeStatus statusOf(GossipNode node) {
		return node.diagnostics().status();
	}

	@Test
	void aSlowChangeOfTheMetadataBlocksNoOtherAndOverwritesNothing() {
		try (GossipNode node = GossipNode.builder().standalone().build()) {
			GossipCluster cluster = node.cluster();
			cluster.updateMetadata((labels) -> {
				if (labels.isEmpty()) {
					assertThat(CompletableFuture.runAsync(() -> cluster.putMetadata("quick", "1")))
						.succeedsWithin(Eventually.LIMIT);
				}
				labels.put("slow", "1");
			});
			assertThat(node.services().labels()).containsOnlyKeys("quick", "slow");
		}
	}

	@Test
	void aNodeWithoutANameHasANewIdAtEachStart() {
		GossipNode node = this.hosts.started(named(null), null);
		Member before = node.cluster().localMember();
		node.halt();
		node.start();
		assertThat(node.cluster().localMember().id()).isNotEqualTo(before.id());
		assertThat(before.name()).isEqualTo("virtual@" + before.address());
		assertThat(before).hasToString(before.name());
	}

	@Test
	void aProcessWithoutANameReplacesItsPredecessorAtTheSameAddress() {
		GossipNode first = this.hosts.first("first");
		GossipNode before = this.hosts.started(this.spare, named(null).set(Settings.PORT, 7946), through(first));
		awaitOneView(first, before);
		before.halt();
		this.hosts.until("failed", () -> first.cluster().view().count(MemberState.FAILED) == 1);
		awaitOneView(first, this.hosts.started(this.spare, named(null).set(Settings.PORT, 7946), through(first)));
		ClusterView view = first.cluster().view();
		assertThat(view.count(MemberState.FAILED)).isZero();
		assertThat(view.all()).hasSize(2);
		assertThat(view.find(before.cluster().localMember().id())).as("the old process is still known").isPresent();
	}

	@Test
	void aNodeIsInItsViewAsSoonAsItIsStarted() {
		GossipNode node = this.hosts.started(named("first"), through(this.spare));
		assertThat(node.cluster().view().members()).extracting(Member::name).containsExactly("first");
		assertThat(node).hasToString(node.cluster().localMember() + " of cluster 'virtual': joining, 1 members");
	}

	@Test
	void aNodeThatLeavesDuringItsFirstLookupNeverJoins() {
		GossipNode first = this.hosts.first("first");
		AtomicReference<GossipNode> self = new AtomicReference<>();
		self.set(this.hosts.node(named("second"), () -> {
			self.get().leave();
			Thread.interrupted();
			return through(first).seeds();
		}));
		GossipNode second = self.get();
		second.start();
		this.hosts.run(Duration.ofMinutes(1));
		assertThat(second.phase()).isEqualTo(NodePhase.LEFT);
		assertThatExceptionOfType(GossipException.class).isThrownBy(() -> second.awaitJoined(Duration.ZERO));
		assertThatIllegalStateException().isThrownBy(() -> second.cluster().values().put("a", "1"))
			.withMessageContaining("has left");
		assertThat(first.cluster().view().all()).hasSize(1);
	}

	@Test
	void clustersWithDifferentNamesDoNotMergeAndTheJoinerWarns() {
		GossipNode other = this.hosts.started(named("seed").set(Settings.CLUSTER, "blue"), null);
		GossipNode node = this.hosts.started(named("first"), through(other));
		assertThat(awaitWarning(node)).contains(addressOf(other).toString(), "belongs to another cluster",
				"gossip.cluster is 'virtual'");
		this.hosts.run(Duration.ofMinutes(1));
		assertThat(dropsOf(other, "wrong-cluster")).isGreaterThanOrEqualTo(3);
		assertThat(other.cluster().view().all()).hasSize(1);
		assertThat(node.cluster().view().all()).hasSize(1);
		assertThat(statusOf(node).isolated()).isTrue();
	}

	@Test
	void aSeedThatDoesNotAnswerCausesAWarningUntilAnotherMemberJoins() {
		GossipNode node = this.hosts.started(named("first"), through(this.spare));
		assertThat(awaitWarning(node)).contains(this.spare.address() + " refused the connection");
		this.hosts.joined("second", node);
		this.hosts.run(Duration.ofSeconds(1));
		assertThat(warningsOf(node)).isEmpty();
	}

	@Test
	void aNodeWithANameInUseCannotJoin() {
		GossipNode first = this.hosts.first("first");
		GossipNode second = this.hosts.joined("second", first);
		GossipNode impostor = this.hosts.started(named("second"), through(first));
		assertThatExceptionOfType(GossipException.NameConflict.class)
			.isThrownBy(() -> impostor.awaitJoined(Duration.ofMinutes(1)))
			.withMessageContainingAll("'second'", addressOf(second).toString());
		assertThat(impostor.phase()).isEqualTo(NodePhase.CONFLICT);
		impostor.close();
		this.hosts.run(Duration.ofMinutes(1));
		assertThat(isOneView(first, second)).as("the others still agree").isTrue();
	}

	@Test
	void aNodeThatMustJoinKeepsTryingAndJoinsLater() {
		GossipNode second = this.hosts.started(named("second").set(Settings.JOIN_REQUIRED, true), through(this.spare));
		assertThat(second.awaitJoined(Duration.ofMinutes(5))).isFalse();
		assertThat(statusOf(second).joinAttempts()).isGreaterThanOrEqualTo(3);
		assertThat(second.phase()).isEqualTo(NodePhase.JOINING);
		assertThat(statusOf(second).isolated()).isTrue();
		assertThat(second.cluster().view().size()).isOne();
		GossipNode late = this.hosts.started(this.spare, named("late").set(Settings.PORT, 7946), null);
		assertThat(second.awaitJoined(Duration.ofMinutes(1))).isTrue();
		awaitOneView(second, late);
	}

	@Test
	void aNodeFormsNoClusterOfItsOwnUntilItsSeedFileIsWritten(@TempDir Path directory) throws IOException {
		GossipNode first = this.hosts.first("first");
		Path file = directory.resolve("seeds");
		GossipNode second = this.hosts.started(named("second"), () -> List.of("file:" + file));
		this.hosts.until("attempts", () -> statusOf(second).joinAttempts() >= 2);
		assertThat(second.phase()).isEqualTo(NodePhase.JOINING);
		assertThat(second.awaitJoined(Duration.ZERO)).isFalse();
		Files.writeString(file, "# just written\n" + addressOf(first) + "\n");
		awaitOneView(first, second);
	}

	@Test
	void aSeedProviderThatThrowsIsNamedInAWarningAndAskedAgain() {
		GossipNode first = this.hosts.first("first");
		AtomicReference<SeedProvider> provider = new AtomicReference<>(() -> {
			throw new NoClassDefFoundError("planted");
		});
		GossipNode second = this.hosts.started(named("second"), () -> provider.get().seeds());
		assertThat(awaitWarning(second)).contains("seed provider", "planted");
		provider.set(through(first));
		awaitOneView(first, second);
	}

	@Test
	void aSeedProviderThatReturnsNoSeedsIsAskedAgain() {
		GossipNode first = this.hosts.first("first");
		AtomicReference<List<String>> seeds = new AtomicReference<>(List.of());
		GossipNode second = this.hosts.started(named("second"), seeds::get);
		awaitOneView(second);
		seeds.set(through(first).seeds());
		awaitOneView(first, second);
	}

	@Test
	void aNodeMayHaveItsOwnAddressAmongItsSeeds() {
		awaitOneView(this.hosts.started(this.spare, named("own").set(Settings.PORT, 7946), through(this.spare)));
	}

	@Test
	void metadataThatChangesWhileANodeLeavesDoesNotBringItBack() {
		GossipNode first = this.hosts.first("first");
		GossipNode second = this.hosts.joined("second", first);
		List<NodePhase> changedIn = new ArrayList<>();
		second.cluster().subscribe(NodeEvent.PhaseChanged.class, (change) -> {
			if (change.phase() == NodePhase.LEAVING) {
				second.cluster().putMetadata("role", "reader");
				changedIn.add(second.phase());
			}
		});
		this.hosts.until("it has left", second.leaveAsync().toCompletableFuture()::isDone);
		assertThat(changedIn).containsExactly(NodePhase.LEAVING);
		assertThat(second.cluster().localMember().metadata()).containsKey("role");
		this.hosts.run(Duration.ofMinutes(1));
		assertThat(TestNodes.holds(first, "second", MemberState.LEFT)).isTrue();
	}

	@Test
	void anInternalErrorBreaksTheNodeUntilItIsStartedAgain() {
		GossipNode node = new VirtualTime().standalone(named("first").build(), GossipEngine::new);
		Counters.of(node.diagnostics()).addListener(new Counters.Listener() {

			@Override
			public void onFirstDrop(DropReason reason) {
				throw new ArithmeticException("planted");
			}

		});
		List<Object> heard = new ArrayList<>();
		node.start();
		node.cluster().subscribe(heard::add);
		Topic<String> topic = node.cluster().topic("prices", Codec.string());
		assertThatRuntimeException().isThrownBy(() -> topic.send(Member.of("stranger", "127.0.0.1:1"), "a"));
		assertThatIllegalStateException().isThrownBy(() -> topic.publish("a")).withMessageContaining("BROKEN");
		assertThat(statusOf(node).failure()).hasMessage("planted");
		assertThat(node.cluster().ownership().owns("key")).isFalse();
		assertThat(heard).containsExactly(new NodeEvent.PhaseChanged(NodePhase.JOINED, NodePhase.BROKEN));
		node.start();
		assertThat(node.phase()).isEqualTo(NodePhase.JOINED);
		assertThat(statusOf(node).failure()).isNull();
	}

	@Test
	void anErrorBreaksTheNodeAlthoughItCannotBeLogged() {
		VirtualTime time = new VirtualTime();
		NodeRuntime node = new NodeRuntime(named("first").build(), null, time.newScheduler(), new StandaloneTransport(),
				GossipEngine::new, new Counters());
		List<Object> heard = new ArrayList<>();
		node.start();
		time.runDue();
		node.cluster().subscribe(heard::add);
		node.tell((engine, nowNanos) -> {
			throw new OutOfMemoryError("planted");
		});
		PrintStream systemErr = System.err;
		System.setErr(new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8) {

			@Override
			public void flush() {
				throw new InternalError("thrown by the logger");
			}

		});
		try {
			time.runDue();
		}
		finally {
			System.setErr(systemErr);
		}
		assertThat(node.diagnostics().status().phase()).isEqualTo(NodePhase.BROKEN);
		assertThat(node.diagnostics().status().failure()).hasMessage("planted");
		assertThat(heard).containsExactly(new NodeEvent.PhaseChanged(NodePhase.JOINED, NodePhase.BROKEN));
	}

	@Test
	void eventsAboveTheQueueLimitAreMergedAndCounted() {
		int maxEvents = 17;
		GossipNode limited = this.hosts.started(named("limited").set(AdvancedSettings.MAX_QUEUED_EVENTS, maxEvents),
				null);
		GossipNode changing = this.hosts.node(named("changing"), through(limited));
		List<MemberEvent> events = new ArrayList<>();
		List<NodeStatus> statuses = new ArrayList<>();
		limited.cluster().subscribe(MemberEvent.class, (event) -> {
			events.add(event);
			for (int change = 1; events.size() == 1 && change <= maxEvents + 1; change++) {
				this.hosts.run(Duration.ofSeconds(1));
				changing.cluster().putMetadata("change", "" + change);
				this.hosts.run(Duration.ofSeconds(1));
				statuses.add(statusOf(limited));
			}
		});
		try (CapturedLog log = new CapturedLog()) {
			changing.start();
			this.hosts.until("the listener catches up", () -> events.size() == 3);
			assertThat(log.linesWith("max-queued-events")).hasSize(1);
			assertThat(log.linesWith("has been running for")).hasSize(1);
		}
		assertThat(statuses).extracting((status) -> status.eventsQueued() + " queued, " + status.eventsCoalesced())
			.endsWith(maxEvents + " queued, 0", "2 queued, " + (maxEvents - 1));
		assertThat(events.get(2).member().metadata()).containsEntry("change", "" + (maxEvents + 1));
	}

}
