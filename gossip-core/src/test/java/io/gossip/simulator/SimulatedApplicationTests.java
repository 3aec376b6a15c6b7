package io.gossip.simulator;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.stream.LongStream;

import io.gossip.ClusterValues;
import io.gossip.Codec;
import io.gossip.GossipCluster;
import io.gossip.GossipException;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.MessagesMissed;
import io.gossip.NodeEvent;
import io.gossip.NodePhase;
import io.gossip.OwnerChanged;
import io.gossip.ServiceMetadata;
import io.gossip.SharedGauge;
import io.gossip.Topic;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.Settings;
import io.gossip.internal.protocol.engine.PlantedFaults;
import io.gossip.node.GossipNode;
import io.gossip.simulator.cli.SimulateCommand;
import io.gossip.simulator.cli.scenario.ScenarioRun;
import io.gossip.simulator.cli.scenario.Scenarios;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Invariant;
import io.gossip.simulator.internal.world.Node;
import io.gossip.simulator.internal.world.SimulationFailure;
import io.gossip.simulator.internal.world.World;
import io.gossip.spi.NodeServices;
import io.gossip.testing.CapturedLog;
import io.gossip.testing.Contents;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.gossip.testing.TestNodes.warningsOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

/** Application code on simulated nodes, and how the faults of the simulator affect it. */
class SimulatedApplicationTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private SimulatedCluster world = SimulatedCluster.builder().nodes(4).build();

	private final Node node = this.world.node(3);

	private final List<Object> heard = new ArrayList<>();

	private static Topic<String> topicOf(Node node) {
		return node.cluster().topic("prices", Codec.string());
	}

	/** Returns the state in which node 0 sees the node under test. */
	private MemberState state() {
		return this.world.node(0).stateOf(this.node);
	}

	/** Gives every node an application that uses all features, and logs what it sees. */
	private static List<String> deploy(SimulatedCluster world) {
		List<String> history = new ArrayList<>();
		for (Node node : world.nodes()) {
			GossipCluster cluster = node.cluster();
			NodeServices services = node.gossipNode().services();
			Consumer<Object> log = (event) -> history.add(world.now() + " " + node + " " + Contents.of(event));
			cluster.subscribe(log);
			cluster.values().subscribe(log);
			cluster.ownership().watch("job", log);
			cluster.gauges().share(SharedGauge.of("load", () -> services.random().nextInt(100)));
			topicOf(node).onMissed(log);
			topicOf(node).subscribe(log);
			topicOf(node).subscribe((message) -> {
				if (!message.isDirect()) {
					log.accept(catchThrowable(() -> topicOf(node).send(message.sender(), "thanks")));
				}
			});
			repeat(services.newTaskQueue(), () -> {
				log.accept(cluster.gauges().readings("load").sum());
				topicOf(node).publishAsync("tea");
				cluster.values().putAsync("last", node.name() + services.random().nextInt());
			});
		}
		return history;
	}

	private static void repeat(NodeServices.TaskQueue queue, Runnable task) {
		queue.schedule(Duration.ofSeconds(7), () -> {
			task.run();
			repeat(queue, task);
		});
	}

	/** Runs applications through random faults, and returns what they have seen. */
	private static List<String> soak(long seed) {
		ScenarioRun run = new ScenarioRun(
				SimulateCommand.parse(("soak --nodes 6 --zones 2 --duration 60s --seed " + seed).split(" ")));
		SimulatedCluster world = run.simulation();
		List<String> history = deploy(world);
		Scenarios.named("soak").play(run);
		world.run(MINUTE);
		assertThat(world.nodes()).allSatisfy((node) -> {
			assertThat(node.gossipNode().phase()).isEqualTo(NodePhase.JOINED);
			assertThat(node.cluster().view()).isSameAs(node.view());
			assertThat(node.gossipNode().diagnostics().status().listenerErrors()).isZero();
		});
		assertThat(world.nodes()).filteredOn((node) -> node.cluster().ownership().owns("job")).hasSize(1);
		// The random faults need not include a failure.
		world.node(0).crash();
		world.run(Duration.ofSeconds(5));
		history.add("trace " + world.traceHash());
		return history;
	}

	static LongStream moreSeeds() {
		return ScaleRuns.seeds(5, 150);
	}

	@ParameterizedTest
	@Sweep(sample = "3", rest = "4")
	void applicationsRecoverFromRandomFaults(long seed) {
		soak(seed);
	}

	@ParameterizedTest
	@Tag("scale")
	@MethodSource("moreSeeds")
	void applicationsRecoverWithMoreSeeds(long seed) {
		soak(seed);
	}

	@Tag("slow")
	@Test
	void theSameSeedGivesApplicationsTheSameHistory() {
		List<String> history = soak(1);
		assertThat(String.join("\n", history)).contains("Failed", "TopicMessage", "MessagesMissed", "OwnerChanged",
				"ClusterValueChanged");
		assertThat(soak(1)).isEqualTo(history);
		assertThat(soak(2)).isNotEqualTo(history);
	}

	@Test
	void aClusterThatIsTakenBeforeTheStartReportsTheFirstEvents() {
		this.node.cluster().subscribe(MemberEvent.Joined.class, (event) -> this.heard.add(event.member().name()));
		this.node.cluster().putMetadata("role", "reader");
		assertThat(this.node.isRunning()).isFalse();
		this.world.startAll();
		this.world.run(MINUTE);
		assertThat(this.heard).containsExactlyInAnyOrder("node-0", "node-1", "node-2");
		assertThat(this.world.node(0).view().find(this.node.id()).orElseThrow().member().metadata())
			.containsKey("role");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void theNodesOfAConvergedClusterAreMembersAtOnce(boolean isTakenBefore) {
		if (isTakenBefore) {
			this.world.nodes().forEach(Node::cluster);
		}
		this.world.startConverged();
		assertThat(this.world.nodes()).allMatch((each) -> each.cluster().view().size() == 4);
		topicOf(this.node).subscribe((message) -> this.heard.add(message.payload()));
		topicOf(this.world.node(0)).publish("tea");
		this.world.run(MINUTE);
		assertThat(this.heard).containsExactly("tea");
		assertThat(this.world.statistics().events()).isZero();
		this.world.validate();
	}

	@Test
	void aClusterThatIsTakenInMidRunTakesOverWithoutAnybodyNoticing() {
		this.world.startAll();
		this.world.run(MINUTE);
		this.node.replaceMetadata(Map.of("role", "reader"));
		this.world.node(0).cluster().values().put("flag", "on");
		this.world.run(MINUTE);
		Member before = this.node.engine().self();
		long events = this.world.statistics().events();
		GossipCluster cluster = this.node.cluster();
		cluster.subscribe(MemberEvent.class, (event) -> this.heard.add(event.getClass()));
		assertThat(cluster.values().get("flag")).contains("on");
		this.world.run(MINUTE);
		assertThat(cluster.localMember()).usingComparator(Contents.IDENTICAL).isEqualTo(before);
		assertThat(this.world.statistics().events()).isEqualTo(events);
		this.world.node(1).crash();
		this.world.run(MINUTE);
		assertThat(this.heard).endsWith(MemberEvent.Failed.class);
	}

	@Test
	void theClusterOfAPausedNodeCannotBeTaken() {
		this.world.startConverged();
		this.node.pause();
		assertThatIllegalStateException().isThrownBy(this.node::cluster).withMessageContaining("paused");
	}

	@Test
	void aPauseDefersListenersAndTimers() {
		this.world.startConverged();
		topicOf(this.node).subscribe((message) -> this.heard.add(this.world.now()));
		this.node.gossipNode().services().newTaskQueue().schedule(SECOND, () -> this.heard.add(this.world.now()));
		this.node.pause(Duration.ofSeconds(2));
		topicOf(this.world.node(0)).publish("tea");
		this.world.run(MINUTE);
		assertThat(this.heard).containsExactly(Duration.ofSeconds(2), Duration.ofSeconds(2));
	}

	@Test
	void aLongPauseIsReportedAsMissedMessagesAndAnAnnouncedOneIsNoFailure() {
		this.world.startConverged();
		topicOf(this.node).onMissed((missed) -> this.heard.add(missed.cause()));
		this.node.announcePause(Duration.ofSeconds(40));
		this.node.pause(Duration.ofSeconds(30));
		this.world.run(MINUTE);
		assertThat(this.heard).containsExactly(MessagesMissed.Cause.PARTITION);
		assertThat(this.world.statistics().failures()).isZero();
	}

	@ParameterizedTest
	@EnumSource
	void aRestartedNodeKeepsItsClusterAndItsSubscriptions(Restart restart) {
		this.world.startConverged();
		GossipCluster cluster = this.node.cluster();
		cluster.putMetadata("role", "reader");
		Member before = cluster.localMember();
		cluster.subscribe(NodeEvent.PhaseChanged.class, (change) -> this.heard.add(change.phase()));
		topicOf(this.node).subscribe((message) -> this.heard.add(message.payload()));
		restart.apply(this.world, this.node);
		assertThat(this.node.isRunning()).isTrue();
		assertThat(this.node.phase()).isEqualTo(NodePhase.JOINING);
		assertThat(this.node.view().members()).contains(before);
		this.world.run(MINUTE);
		this.world.validate();
		topicOf(this.world.node(0)).send(before, "tea");
		this.world.run(SECOND);
		assertThat(this.heard).endsWith(NodePhase.STOPPED, NodePhase.JOINING, NodePhase.JOINED, "tea");
		Member after = this.node.cluster().localMember();
		assertThat(after.startId()).isNotEqualTo(before.startId());
		assertThat(after.metadata()).containsEntry("role", "reader");
		assertThat(after.address()).isEqualTo(this.node.address());
		assertThat(after.address().equals(before.address())).isEqualTo(restart != Restart.ELSEWHERE);
	}

	@Test
	void aNodeThatRemembersContinuesAboveItsOldVersions() {
		this.world.startConverged();
		this.node.cluster().putMetadata("role", "reader");
		int version = this.node.cluster().localMember().contentVersion();
		long incarnation = this.node.incarnationOf(this.node);
		this.node.restartRemembering();
		assertThat(this.node.cluster().localMember().contentVersion()).isGreaterThan(version);
		assertThat(this.node.incarnationOf(this.node)).isEqualTo(incarnation + 1);
	}

	@Test
	void aCrashStopsTheRuntimeAndHaltingTheRuntimeIsACrash() {
		this.world.startConverged();
		GossipNode runtime = this.node.gossipNode();
		this.node.pause();
		this.node.crash();
		assertThat(runtime.phase()).isEqualTo(NodePhase.STOPPED);
		assertThat(this.world.now()).isZero();
		runtime.start();
		assertThat(runtime.awaitJoined(MINUTE)).isTrue();
		runtime.halt();
		assertThat(this.node.isRunning()).isFalse();
		this.world.run(MINUTE);
		assertThat(state()).isEqualTo(MemberState.FAILED);
	}

	@Test
	void aNodeWhoseRuntimeWasClosedHasLeftAndCannotStartAgain() {
		this.world.startConverged();
		this.node.gossipNode().close();
		assertThat(this.node.isRunning()).isFalse();
		assertThat(state()).isEqualTo(MemberState.LEFT);
		assertThatIllegalStateException().isThrownBy(this.node::start);
		assertThatIllegalStateException().isThrownBy(this.node::restartRemembering);
		assertThat(this.node.isRunning()).isFalse();
		this.world.run(MINUTE);
		this.world.validate();
	}

	@Test
	void aSlowNodeNeedsTimeForEachCall() {
		this.world.startConverged();
		ClusterValues values = this.node.cluster().values();
		this.node.slow(Duration.ofMillis(50));
		values.put("flag", "on");
		assertThat(this.world.now()).isGreaterThanOrEqualTo(Duration.ofMillis(50));
		this.world.run(MINUTE);
		assertThat(this.world.node(0).cluster().values().get("flag")).contains("on");
	}

	@ParameterizedTest
	@ValueSource(longs = { -100_000, 100_000 })
	void timersFollowTheClockOfTheirNode(long gain) {
		this.world.startConverged();
		NodeServices services = this.node.gossipNode().services();
		this.node.clockGain(gain);
		long startNanos = services.nanoTime();
		services.newTaskQueue()
			.schedule(Duration.ofSeconds(99), () -> this.heard.add(services.nanoTime() - startNanos));
		assertThat(this.world.runUntil((now) -> !this.heard.isEmpty(), Duration.ofMinutes(5))).isTrue();
		assertThat((long) this.heard.get(0)).isBetween(Duration.ofSeconds(99).toNanos(),
				Duration.ofSeconds(99).plusNanos(1000).toNanos());
		assertThat(Math.round(this.world.now().toMillis() / 1000.0)).isEqualTo((gain > 0) ? 90 : 110);
		this.world.validate();
	}

	@Test
	void aMessageToAHostThatHasVanishedFailsAfterTheConnectTimeout() {
		this.world.startConverged();
		Member receiver = this.node.cluster().localMember();
		this.node.vanish();
		assertThatExceptionOfType(GossipException.class)
			.isThrownBy(() -> topicOf(this.world.node(0)).send(receiver, "a"))
			.withMessageContaining("cannot be reached");
		assertThat(this.world.now()).isEqualTo(this.world.config().get(AdvancedSettings.CONNECT_TIMEOUT));
	}

	@Test
	void aMessageThatWaitsForItsConnectionFailsWhenItsSenderCrashes() {
		this.world.startConverged();
		CompletionStage<Void> sent = topicOf(this.node).sendAsync(this.world.node(0).cluster().localMember(), "a");
		this.world.run(Duration.ofNanos(1));
		this.node.crash();
		this.world.run(SECOND);
		assertThat(sent.toCompletableFuture()).isCompletedExceptionally();
	}

	@Test
	void aPreviousOwnerStopsBeforeTheNextOneBeginsAndBothSidesOfAPartitionHaveOne() {
		this.world.startConverged();
		Set<Node> owners = new HashSet<>();
		this.world.nodes().forEach((each) -> each.cluster().ownership().watch("job", (change) -> {
			if (change.isLocal() ? owners.add(each) : owners.remove(each)) {
				this.heard.add(owners.size());
			}
		}));
		this.world.run(Duration.ofSeconds(6));
		this.heard.clear();
		Node first = owners.iterator().next();
		first.leave();
		this.world.run(SECOND);
		assertThat(owners).hasSize(1).doesNotContain(first);
		first.start();
		this.world.run(MINUTE);
		assertThat(owners).containsExactly(first);
		assertThat(this.heard).containsExactly(0, 1, 0, 1);
		this.world.isolate(first);
		this.world.run(Duration.ofMinutes(2));
		assertThat(owners).hasSize(2);
	}

	@Test
	void aRollingDeploymentOfOneServiceGivesNoKeyTwoOwnersAndLeavesTheOtherServiceAlone() {
		this.world = SimulatedCluster.builder()
			.nodes(6)
			.configure((each, config) -> config.set(Settings.SERVICE, (each.index() < 3) ? "billing" : "orders"))
			.build();
		this.world.startConverged();
		List<Node> orders = this.world.nodes().subList(3, 6);
		List<OwnerChanged> atBilling = new ArrayList<>();
		Set<Node> owners = new HashSet<>();
		this.world.nodes().subList(0, 3).forEach((each) -> each.cluster().ownership().watch("job", atBilling::add));
		orders.forEach((each) -> each.cluster().ownership().watch("job", (change) -> {
			if (change.isLocal() ? owners.add(each) : owners.remove(each)) {
				this.heard.add(owners.size());
			}
		}));
		this.world.run(Duration.ofSeconds(6));
		atBilling.clear();
		for (Node each : orders) {
			each.leave();
			this.world.run(Duration.ofSeconds(10));
			each.restartElsewhere();
			this.world.run(Duration.ofSeconds(10));
		}
		assertThat(this.heard).containsOnly(0, 1).endsWith(1);
		assertThat(atBilling).isEmpty();
		assertThat(this.world.statistics().failures()).isZero();
	}

	@Test
	void theStageOfAnAsyncMethodCompletesOnlyWhileTheSimulationRuns() {
		this.world.startConverged();
		CompletionStage<Void> put = this.node.cluster().values().putAsync("flag", "on");
		assertThat(put.toCompletableFuture()).isNotDone();
		this.world.run(SECOND);
		assertThat(put.toCompletableFuture()).isCompleted();
	}

	@Test
	void manyListenersMayBlockAtTheSameTime() {
		this.world = SimulatedCluster.builder().nodes(100).build();
		this.world.startConverged();
		for (Node each : this.world.nodes()) {
			topicOf(each).subscribe((message) -> {
				if (message.isDirect()) {
					this.heard.add(message.sender());
				}
				else {
					topicOf(each).send(message.sender(), "thanks");
				}
			});
		}
		topicOf(this.world.node(0)).publish("tea");
		this.world.run(Duration.ofSeconds(5));
		assertThat(this.heard).hasSize(99).doesNotHaveDuplicates();
	}

	/** Makes a listener block for a minute, during which it runs the simulation. */
	private void blockAListener() {
		NodeServices services = this.node.gossipNode().services();
		services.newTaskQueue()
			.execute(() -> this.heard.add(catchThrowable(() -> services.await(new CompletableFuture<>(), MINUTE))));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aBrokenInvariantFailsTheRunEvenIfARuntimeOrAListenerCatchesIt(boolean isBlocked) {
		this.world.startConverged();
		this.world.nodes().forEach(Node::cluster);
		this.world.require(new Invariant() {

			@Override
			public String onSend(World simulation, Node sender, boolean datagram, byte[] buffer, int offset,
					int length) {
				return (simulation.nowNanos() > SECOND.toNanos()) ? "planted" : null;
			}

		});
		if (isBlocked) {
			blockAListener();
		}
		assertThatExceptionOfType(SimulationFailure.class).isThrownBy(() -> this.world.run(MINUTE))
			.withMessageContaining("planted");
	}

	@Test
	void anAssertionOfTheTestFailsTheRunEvenWhileAListenerBlocks() {
		this.world.startConverged();
		blockAListener();
		AssertionError planted = new AssertionError("planted");
		this.world.after(SECOND, () -> {
			throw planted;
		});
		assertThatThrownBy(() -> this.world.run(MINUTE)).isSameAs(planted);
	}

	@Test
	void anInternalErrorOfARuntimeFailsTheRun() {
		this.world = SimulatedCluster.builder().engines((setup) -> PlantedFaults.spiedOn(setup, (effect, argument) -> {
			if (effect.equals("sendDatagram")) {
				throw new ArithmeticException("planted");
			}
		})).build();
		this.world.startConverged();
		this.world.nodes().forEach(Node::cluster);
		assertThatExceptionOfType(SimulationFailure.class).isThrownBy(() -> this.world.run(MINUTE))
			.withMessageContainingAll("internal error", "planted");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aMemberWithAnInvalidHostIsSkippedWithOneWarningUntilItIsGoneOrCorrected(boolean isCorrected) {
		Map<String, ObjLongConsumer<SortedMap<String, String>>> setters = new HashMap<>();
		this.world = SimulatedCluster.builder()
			.configure((each, config) -> config.set(Settings.SERVICE, "quotes").set(Settings.HTTP_PORT, 80))
			.engines((setup) -> PlantedFaults.metadataUnchecked(setup, (setter) -> setters.put(setup.name(), setter)))
			.build();
		this.world.startConverged();
		GossipNode caller = this.world.node(0).gossipNode();
		Node broken = this.world.node(2);
		try (CapturedLog log = new CapturedLog()) {
			for (String version : List.of("1", "2")) {
				broken.tell((engine, nowNanos) -> setters.get(broken.name())
					.accept(new TreeMap<>(Map.of(ServiceMetadata.SERVICE, "quotes", ServiceMetadata.HTTP_PORT, "80",
							ServiceMetadata.HTTP_HOST, "${POD_IP}", "version", version)), nowNanos));
				this.world.run(MINUTE);
			}
			assertThat(caller.cluster().view().size()).isEqualTo(3);
			assertThat(caller.cluster().view().instancesOf("quotes")).extracting(Member::name)
				.containsExactly("node-0", "node-1");
			assertThat(warningsOf(caller)).singleElement().asString().contains("node-2", "HTTP host is '${POD_IP}'");
			if (isCorrected) {
				broken.replaceMetadata(Map.of("version", "3"));
			}
			else {
				broken.crash();
			}
			this.world.run(MINUTE);
			assertThat(warningsOf(caller)).isEmpty();
			assertThat(caller.cluster().view().instancesOf("quotes")).hasSize(isCorrected ? 3 : 2);
			assertThat(log.linesWith("${POD_IP}")).singleElement().asString().contains("WARN", "node-2");
		}
	}

	/** The ways to end a process and to start another one. */
	enum Restart {

		AT_ONCE, ELSEWHERE, REMEMBERING, AFTER_A_CRASH, AFTER_LEAVING;

		void apply(SimulatedCluster world, Node node) {
			switch (this) {
				case AT_ONCE -> node.restart();
				case ELSEWHERE -> node.restartElsewhere();
				case REMEMBERING -> node.restartRemembering();
				case AFTER_A_CRASH -> startOnceItIs(MemberState.FAILED, world, node, node::crash);
				case AFTER_LEAVING -> startOnceItIs(MemberState.LEFT, world, node, node::leave);
			}
		}

		private static void startOnceItIs(MemberState state, SimulatedCluster world, Node node, Runnable stop) {
			stop.run();
			world.run(MINUTE);
			assertThat(node.isRunning()).isFalse();
			assertThat(world.node(0).stateOf(node)).isEqualTo(state);
			node.start();
		}

	}

}
