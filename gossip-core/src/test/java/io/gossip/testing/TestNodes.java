package io.gossip.testing;

import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

import io.gossip.Address;
import io.gossip.ClusterEvent;
import io.gossip.Codec;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.NodeId;
import io.gossip.NodePhase;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.config.ValueStorage;
import io.gossip.internal.seeds.OwnAddresses;
import io.gossip.internal.transport.BoundPort;
import io.gossip.node.GossipNode;

import static org.assertj.core.api.Assertions.assertThatNoException;

/** Creates nodes on loopback with fast settings, and stops all of them together. */
public final class TestNodes implements AutoCloseable {

	/** The own addresses of a node that is not among its seeds. */
	public static final OwnAddresses NO_OWN_ADDRESSES = new OwnAddresses(InetAddress.getLoopbackAddress(), 0,
			Address.ofIpv4(0xC0000207, 1));

	private static final int PORTS_PER_PROCESS = 20;

	private static final AtomicInteger PORTS_TAKEN = new AtomicInteger();

	private final List<GossipNode> nodes = new ArrayList<>();

	/**
	 * Returns settings with which nodes find each other and a crash within a second. A
	 * busy machine can make such a node fail, so most tests need {@link #patient}.
	 */
	public static GossipConfig.Builder fast(String cluster, String name) {
		return GossipConfig.builder()
			.set(Settings.CLUSTER, cluster)
			.set(Settings.NODE_NAME, name)
			.set(Settings.BIND_ADDRESS, "127.0.0.1")
			.set(Settings.PORT, 0)
			// The nodes of a test would share one file, and get values without any
			// gossip.
			.set(Settings.VALUES_STORE, ValueStorage.MEMORY)
			.set(AdvancedSettings.JOIN_INITIAL_RETRY_INTERVAL, Duration.ofMillis(50))
			.set(AdvancedSettings.JOIN_MAX_RETRY_INTERVAL, Duration.ofMillis(200))
			.set(AdvancedSettings.JOIN_ATTEMPT_TIMEOUT, Duration.ofMillis(200))
			.set(Settings.PROBE_INTERVAL, Duration.ofMillis(100))
			.set(AdvancedSettings.PROBE_TIMEOUT, Duration.ofMillis(50))
			.set(Settings.TOLERATED_PAUSE, Duration.ofSeconds(1))
			.set(AdvancedSettings.MAX_SUSPICION_FACTOR, 2)
			.set(AdvancedSettings.GOSSIP_INTERVAL, Duration.ofMillis(30))
			.set(AdvancedSettings.ANTI_ENTROPY_INTERVAL, Duration.ofSeconds(1))
			.set(AdvancedSettings.HEALING_INTERVAL, Duration.ofMillis(200))
			.set(Settings.LEAVE_TIMEOUT, Duration.ofSeconds(1));
	}

	/**
	 * Returns fast settings with which no running node fails or leaves unnoticed, however
	 * busy the machine is. A crash is still found by a node that has a
	 * {@linkplain #connect connection}.
	 */
	public static GossipConfig.Builder patient(String cluster, String name) {
		return fast(cluster, name).set(Settings.TOLERATED_PAUSE, Duration.ofMinutes(10))
			.set(Settings.JOIN_TIMEOUT, Duration.ofMinutes(10))
			.set(Settings.LEAVE_TIMEOUT, Eventually.LIMIT);
	}

	/**
	 * Shortens the tolerated pause of a node that a test will crash. Its closed
	 * connections usually reveal the crash at once, but not if one of its packets is
	 * still on its way, or if its listening socket closes after its connections.
	 */
	public static GossipConfig.Builder mortal(GossipConfig.Builder config) {
		return config.set(Settings.TOLERATED_PAUSE, Duration.ofSeconds(10));
	}

	/**
	 * Restores the default failure detection, which suspects no node that is just slow.
	 */
	public static GossipConfig.Builder withDefaultDetection(GossipConfig.Builder config) {
		return config.set(Settings.PROBE_INTERVAL, null)
			.set(AdvancedSettings.PROBE_TIMEOUT, null)
			.set(Settings.TOLERATED_PAUSE, null)
			.set(AdvancedSettings.MAX_SUSPICION_FACTOR, null);
	}

	/**
	 * Returns a port that is free for UDP and TCP, for tests that cannot use port 0. It
	 * is below the ephemeral ports, because any process can get one of those at any time.
	 */
	public static int unusedPort() {
		int first = 10_000 + (int) (ProcessHandle.current().pid() % 1000) * PORTS_PER_PROCESS;
		BoundPort bound = BoundPort.bind(InetAddress.getLoopbackAddress(),
				GossipConfig.builder()
					.set(Settings.PORT, first + PORTS_TAKEN.getAndIncrement() % PORTS_PER_PROCESS)
					.set(Settings.PORT_RANGE, PORTS_PER_PROCESS)
					.build());
		bound.close();
		return bound.port();
	}

	public GossipNode node(String cluster, String name, GossipNode... seeds) {
		return node(patient(cluster, name), seeds);
	}

	public GossipNode node(GossipConfig.Builder config, GossipNode... seeds) {
		return node(config, UnaryOperator.identity(), seeds);
	}

	public GossipNode node(GossipConfig.Builder config, UnaryOperator<GossipNode.Builder> change, GossipNode... seeds) {
		String[] addresses = Arrays.stream(seeds).map((seed) -> addressOf(seed).toString()).toArray(String[]::new);
		GossipNode node = change.apply(GossipNode.builder().config(config.build()).seeds(addresses)).build();
		this.nodes.add(node);
		return node;
	}

	public GossipNode started(GossipConfig.Builder config, GossipNode... seeds) {
		GossipNode node = node(config, seeds);
		node.start();
		return node;
	}

	public static Address addressOf(GossipNode node) {
		return node.cluster().localMember().address();
	}

	public static long dropsOf(GossipNode node, String reason) {
		return node.diagnostics().status().drops().getOrDefault(reason, 0L);
	}

	public static List<String> warningsOf(GossipNode node) {
		return node.diagnostics().status().warnings();
	}

	/** Returns the warnings of a node in real time, without those of a slow machine. */
	public static List<String> relevantWarningsOf(GossipNode node) {
		return SlowMachine.unexplained(warningsOf(node));
	}

	/** Returns a queue that receives the events of a node from now on. */
	public static <E extends ClusterEvent> Queue<E> eventsOf(GossipNode node, Class<E> type) {
		Queue<E> events = new ConcurrentLinkedQueue<>();
		node.cluster().subscribe(type, events::add);
		return events;
	}

	public static boolean saw(Queue<MemberEvent> events, Class<? extends MemberEvent> type, String name) {
		return events.stream().anyMatch((event) -> type.isInstance(event) && event.member().name().equals(name));
	}

	/** Returns whether the nodes have joined, and see each other and nobody else. */
	public static boolean isOneView(GossipNode... nodes) {
		long hash = nodes[0].cluster().view().hash();
		return Arrays.stream(nodes)
			.allMatch((node) -> node.phase() == NodePhase.JOINED && node.cluster().view().size() == nodes.length
					&& node.cluster().view().hash() == hash);
	}

	/** Returns whether the nodes have one view, and none of them suspects another. */
	public static boolean isHealthy(GossipNode... nodes) {
		return isOneView(nodes) && Arrays.stream(nodes)
			.allMatch((node) -> node.cluster().view().count(MemberState.ALIVE) == nodes.length);
	}

	/**
	 * Waits until a node has finished its current step. A node sends its answers before
	 * it publishes its new view, so a peer that has an answer may still see the old view.
	 */
	public static void awaitStep(GossipNode node) {
		assertThatNoException().isThrownBy(
				() -> node.services().await(node.diagnostics().observations().toCompletableFuture(), Eventually.LIMIT));
	}

	public static MemberStatus statusOf(GossipNode observer, String name) {
		return find(observer, name).orElseThrow();
	}

	public static boolean holds(GossipNode observer, String name, MemberState state) {
		return find(observer, name).filter((status) -> status.state() == state).isPresent();
	}

	private static Optional<MemberStatus> find(GossipNode observer, String name) {
		return observer.cluster().view().find(NodeId.ofName(observer.config().get(Settings.CLUSTER), name));
	}

	/**
	 * Returns once a node has a connection to another. Only then does it notice a crash
	 * at once, and after a join it takes a moment to open one by itself.
	 */
	public static void connect(GossipNode from, GossipNode to) {
		from.cluster().topic("connection", Codec.string()).send(to.cluster().localMember(), "");
	}

	/** Ends a node like a killed process. */
	public static void crash(GossipNode node) {
		node.halt();
		node.close();
	}

	/**
	 * Returns a factory of daemon threads, which cannot keep the JVM of a failed test.
	 */
	public static ThreadFactory daemons(String name) {
		return (task) -> {
			Thread thread = new Thread(task, name);
			thread.setDaemon(true);
			return thread;
		};
	}

	@Override
	public void close() {
		this.nodes.forEach(TestNodes::crash);
	}

}
