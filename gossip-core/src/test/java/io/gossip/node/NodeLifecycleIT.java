package io.gossip.node;

import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;

import io.gossip.GossipException;
import io.gossip.NodePhase;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.Settings;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.protocol.engine.PlantedFaults;
import io.gossip.internal.runtime.NodeRuntime;
import io.gossip.internal.transport.EventLoopScheduler;
import io.gossip.internal.transport.NettyTransport;
import io.gossip.micrometer.GossipMetrics;
import io.gossip.spi.SharedEventLoop;
import io.gossip.testing.CapturedLog;
import io.gossip.testing.Eventually;
import io.gossip.testing.TestNodes;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.gossip.testing.Eventually.eventually;
import static io.gossip.testing.Eventually.result;
import static io.gossip.testing.TestNodes.addressOf;
import static io.gossip.testing.TestNodes.isOneView;
import static io.gossip.testing.TestNodes.relevantWarningsOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Starts and stops nodes on real sockets and event loops. */
class NodeLifecycleIT {

	private static final String CLUSTER = "lifecycle";

	private final TestNodes nodes = new TestNodes();

	@AfterEach
	void closeNodes() {
		this.nodes.close();
	}

	@Test
	void aNodeInPlainJavaDeclaresItsServiceAndPort() {
		try (GossipNode node = GossipNode.builder().standalone().service("orders", 8080).start()) {
			assertThat(node.cluster().view().instancesOf("orders")).singleElement()
				.satisfies((member) -> assertThat(member.uri()).hasPort(8080));
		}
	}

	/** The node may have joined before {@code start} returns. */
	@Test
	void aNodeKnowsItselfAsSoonAsItHasJoined() throws Exception {
		EventLoopGroup fast = new SingleThreadIoEventLoop(null, TestNodes.daemons("fast"), NioIoHandler.newFactory()) {
			@Override
			public void execute(Runnable task) {
				super.execute(task);
				// Run the task and those that follow from it before the caller continues.
				for (int i = 0; i < 10 && !inEventLoop(); i++) {
					CompletableFuture<Void> done = new CompletableFuture<>();
					super.execute(() -> done.complete(null));
					done.join();
				}
			}
		};
		GossipNode node = this.nodes.node(TestNodes.patient(CLUSTER, "fast"),
				(builder) -> builder.eventLoop(new SharedEventLoop(fast)));
		CompletionStage<String> name = CompletableFuture.supplyAsync(() -> {
			assertThat(node.awaitJoined(Eventually.LIMIT)).isTrue();
			return node.cluster().localMember().name();
		});
		node.start();
		assertThat(result(name)).isEqualTo("fast");
		node.close();
		fast.shutdownGracefully(0, 0, TimeUnit.SECONDS);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void twentyStartsAndStopsLeaveNoThreadAndNoPort(boolean isGroupShared) throws Exception {
		EventLoopGroup group = (isGroupShared) ? new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory()) : null;
		int port = TestNodes.unusedPort();
		GossipConfig config = TestNodes.patient(CLUSTER, "phoenix").set(Settings.PORT, port).build();
		GossipNode.Builder builder = GossipNode.builder().config(config).seeds("127.0.0.1:" + port);
		if (group != null) {
			builder.eventLoop(new SharedEventLoop(group));
		}
		GossipNode node = builder.build();
		node.cluster().subscribe((event) -> {
		});
		for (int i = 0; i < 20; i++) {
			node.start();
			assertThat(addressOf(node).port()).isEqualTo(port);
			assertThat(node.awaitJoined(Eventually.LIMIT)).isTrue();
			node.halt();
		}
		assertPortIsFree(port);
		node.close();
		assertThat(Thread.getAllStackTraces().keySet())
			.noneMatch((thread) -> thread.getName().startsWith("gossip-phoenix"));
		if (group != null) {
			group.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
		}
	}

	@Test
	void aFailedStartReleasesThePort() throws Exception {
		int port = TestNodes.unusedPort();
		GossipConfig config = TestNodes.patient(CLUSTER, "stillborn")
			.set(Settings.PORT, port)
			.set(Settings.ALLOW_UNENCRYPTED, true)
			.set(Settings.ADVERTISE_ADDRESS, "0.0.0.0")
			.build();
		GossipNode node = this.nodes.node(config.toBuilder());
		assertThatExceptionOfType(InvalidSettingException.class).isThrownBy(node::start)
			.withMessageContaining("transport.advertise-address");
		assertThat(node.phase()).isEqualTo(NodePhase.STOPPED);
		assertPortIsFree(port);
	}

	@Test
	void anInternalErrorStopsOnlyTheNodeThatHasItAndFreesItsPort() {
		GossipNode first = this.nodes.started(TestNodes.patient(CLUSTER, "first"));
		AtomicBoolean isBroken = new AtomicBoolean(true);
		BiConsumer<String, Object> bug = (effect, argument) -> {
			if (isBroken.get() && effect.equals("emit")) {
				throw new IllegalStateException("planted");
			}
		};
		EventLoopScheduler scheduler = new EventLoopScheduler("gossip-second", null, true, null);
		GossipConfig config = TestNodes.patient(CLUSTER, "second").set(Settings.PORT, TestNodes.unusedPort()).build();
		try (GossipNode second = GossipNode
			.of(new NodeRuntime(config, () -> List.of(addressOf(first).toString()), scheduler,
					new NettyTransport(scheduler), (setup) -> PlantedFaults.spiedOn(setup, bug), new Counters()))) {
			second.start();
			eventually("the node stops", () -> second.phase() == NodePhase.BROKEN);
			assertThat(second.diagnostics().status().failure()).hasMessage("planted");
			assertThat(first.phase()).isEqualTo(NodePhase.JOINED);
			isBroken.set(false);
			// This start binds the same port again.
			second.start();
			eventually("one view again", () -> isOneView(first, second));
			assertThat(second.diagnostics().status().failure()).isNull();
		}
	}

	@Test
	void aNodeWhoseThreadHasDiedIsBrokenAndLogsThatOnce() throws Exception {
		AtomicBoolean isHeapFull = new AtomicBoolean();
		EventLoopGroup loop = new SingleThreadIoEventLoop(null, TestNodes.daemons("dying"), NioIoHandler.newFactory()) {

			@Override
			protected int runIo() {
				if (isHeapFull.get()) {
					throw new OutOfMemoryError("planted");
				}
				return super.runIo();
			}

		};
		GossipNode node = this.nodes.node(TestNodes.patient(CLUSTER, "dying"),
				(builder) -> builder.eventLoop(new SharedEventLoop(loop)));
		MeterRegistry registry = new SimpleMeterRegistry();
		new GossipMetrics(node).bindTo(registry);
		node.start();
		eventually("the node joins", () -> node.phase() == NodePhase.JOINED);
		try (CapturedLog log = new CapturedLog()) {
			loop.execute(() -> isHeapFull.set(true));
			eventually("the thread ends", loop::isTerminated);
			assertThat(result(node.diagnostics().observations())).as("what the page needs").isNotNull();
			assertThat(registry.get("gossip.phase").tag("phase", "broken").gauge().value()).isOne();
			assertThat(node.diagnostics().status().phase()).isEqualTo(NodePhase.BROKEN);
			assertThat(node.diagnostics().status().failure()).hasMessageContaining("thread of the node has ended");
			assertThat(log.linesWith("Restart the application")).hasSize(1);
		}
		node.close();
		assertThat(node.phase()).isEqualTo(NodePhase.STOPPED);
	}

	@Test
	void theBuilderOverridesItsConfigurationAndReturnsANodeThatHasJoined() {
		GossipNode seed = this.nodes.started(TestNodes.patient(CLUSTER, "seed"));
		try (GossipNode node = GossipNode.builder()
			.cluster(CLUSTER)
			.name("built")
			.metadata("role", "reader")
			.set(AdvancedSettings.JOIN_ATTEMPT_TIMEOUT, Eventually.LIMIT)
			.config(TestNodes.patient("other", "other").metadata("version", "1").build())
			.seeds(addressOf(seed).toString())
			.start()) {
			assertThat(node.phase()).isEqualTo(NodePhase.JOINED);
			TestNodes.awaitStep(seed);
			assertThat(TestNodes.statusOf(seed, "built").member().metadata()).containsKeys("role", "version");
		}
	}

	@Test
	void theBuilderReturnsANodeThatKeepsTryingIfItsSeedProviderThrows() {
		try (GossipNode node = GossipNode.builder()
			.config(TestNodes.patient(CLUSTER, "lonely")
				.set(Settings.JOIN_TIMEOUT, Duration.ZERO)
				.set(Settings.QUORUM, 2)
				.set(Settings.ALLOW_UNENCRYPTED, true)
				.build())
			.seedProvider(() -> {
				throw new IllegalStateException("planted");
			})
			.start()) {
			eventually("a warning", () -> !relevantWarningsOf(node).isEmpty());
			assertThat(relevantWarningsOf(node)).singleElement().asString().contains("seed provider", "planted");
			assertThat(node.phase()).isEqualTo(NodePhase.JOINING);
		}
	}

	@Test
	void theBuilderClosesANodeThatTheClusterRejects() {
		GossipNode seed = this.nodes.started(TestNodes.patient(CLUSTER, "twin"));
		int port = TestNodes.unusedPort();
		GossipNode.Builder builder = GossipNode.builder()
			.config(seed.config())
			.set(Settings.PORT, port)
			.set(AdvancedSettings.JOIN_ATTEMPT_TIMEOUT, Eventually.LIMIT)
			.seeds(addressOf(seed).toString());
		assertThatExceptionOfType(GossipException.NameConflict.class).isThrownBy(builder::start);
		assertPortIsFree(port);
	}

	@Test
	void aMalformedSeedIsRefusedAtOnce() {
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> GossipNode.builder().seeds("host:notaport"))
			.withMessageContainingAll("'seeds'", "'host:notaport'");
	}

	@Test
	void eightNodesShareTwoEventLoops() throws Exception {
		EventLoopGroup group = new MultiThreadIoEventLoopGroup(2, NioIoHandler.newFactory());
		try (TestNodes sharing = new TestNodes()) {
			GossipNode[] all = new GossipNode[8];
			for (int i = 0; i < all.length; i++) {
				all[i] = sharing.node(TestNodes.patient(CLUSTER, "node-" + i),
						(builder) -> builder.eventLoop(new SharedEventLoop(group)),
						(i == 0) ? new GossipNode[0] : new GossipNode[] { all[0] });
				all[i].start();
			}
			eventually("one view", () -> isOneView(all));
		}
		assertThat(group.isShuttingDown()).isFalse();
		group.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
	}

	@Test
	void aNodeDoesNotStartOnAGroupThatIsShutDown() throws Exception {
		EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
		group.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
		GossipNode node = this.nodes.node(TestNodes.patient(CLUSTER, "late"),
				(builder) -> builder.eventLoop(new SharedEventLoop(group)));
		assertThatIllegalStateException().isThrownBy(node::start).withMessageContaining("shut down");
	}

	@Test
	void aNodeWhoseSharedGroupWasShutDownCanStillBeStopped() throws Exception {
		EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
		int port = TestNodes.unusedPort();
		GossipNode node = this.nodes.node(TestNodes.patient(CLUSTER, "orphan").set(Settings.PORT, port),
				(builder) -> builder.eventLoop(new SharedEventLoop(group)));
		node.start();
		group.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
		node.halt();
		assertThat(node.phase()).isEqualTo(NodePhase.STOPPED);
		assertPortIsFree(port);
	}

	private static void assertPortIsFree(int port) {
		assertThatCode(() -> {
			try (ServerSocket connections = new ServerSocket();
					DatagramSocket datagrams = new DatagramSocket(
							new InetSocketAddress(InetAddress.getLoopbackAddress(), port))) {
				connections.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
				assertThat(datagrams.isBound()).isTrue();
			}
		}).doesNotThrowAnyException();
	}

}
