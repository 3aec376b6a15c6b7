package io.gossip.internal.transport;

import java.io.IOException;
import java.io.OutputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

import io.gossip.GossipException;
import io.gossip.NodePhase;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.spi.SharedEventLoop;
import io.gossip.testing.Eventually;
import io.gossip.testing.TestNodes;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static io.gossip.testing.Eventually.eventually;
import static io.gossip.testing.TestNodes.addressOf;
import static io.gossip.testing.TestNodes.dropsOf;
import static io.gossip.testing.TestNodes.isOneView;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** What a node does with its sockets, and with garbage that arrives on them. */
class NodeSocketsIT {

	private static final String CLUSTER = "faults";

	private final TestNodes nodes = new TestNodes();

	@AfterEach
	void closeNodes() {
		this.nodes.close();
	}

	private GossipNode started(String name, GossipNode... seeds) {
		GossipNode node = this.nodes.node(TestNodes.patient(CLUSTER, name).set(Settings.ALLOW_UNENCRYPTED, true),
				seeds);
		node.start();
		return node;
	}

	private static long drops(GossipNode node) {
		return node.diagnostics().status().drops().values().stream().mapToLong(Long::longValue).sum();
	}

	@Test
	void randomDatagramsAreCountedAndChangeNothing() throws Exception {
		GossipNode node = started("first");
		assertThat(node.awaitJoined(Eventually.LIMIT)).isTrue();
		long version = node.cluster().view().version();
		Random random = new Random(42);
		try (DatagramSocket socket = new DatagramSocket()) {
			for (int i = 1; i <= 500; i++) {
				byte[] garbage = new byte[1 + random.nextInt(1400)];
				random.nextBytes(garbage);
				socket.send(new DatagramPacket(garbage, garbage.length, InetAddress.getLoopbackAddress(),
						addressOf(node).port()));
				// Wait now and then, so that the receive buffer cannot overflow.
				if (i % 50 == 0) {
					int sent = i;
					eventually("all are counted", () -> drops(node) >= sent);
				}
			}
		}
		assertThat(node.phase()).isEqualTo(NodePhase.JOINED);
		assertThat(node.cluster().view().version()).isEqualTo(version);
		GossipNode second = started("second", node);
		eventually("one view", () -> isOneView(node, second));
	}

	@Test
	void aDatagramAboveTheSizeLimitIsCounted() throws IOException {
		GossipNode node = started("first");
		try (DatagramSocket socket = new DatagramSocket()) {
			socket.send(new DatagramPacket(new byte[20_000], 20_000, InetAddress.getLoopbackAddress(),
					addressOf(node).port()));
		}
		eventually("counted", () -> dropsOf(node, "oversize") == 1);
	}

	@Test
	void garbageOnAConnectionClosesIt() throws IOException {
		GossipNode node = started("first");
		try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), addressOf(node).port())) {
			socket.setSoTimeout((int) Eventually.LIMIT.toMillis());
			OutputStream out = socket.getOutputStream();
			out.write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
			out.flush();
			assertThat(isClosedByPeer(socket)).isTrue();
		}
		eventually("counted", () -> dropsOf(node, "malformed") == 1);
		assertThat(node.phase()).isEqualTo(NodePhase.JOINED);
	}

	private static boolean isClosedByPeer(Socket socket) {
		try {
			socket.getInputStream().readAllBytes();
			return true;
		}
		catch (IOException ex) {
			return !(ex instanceof SocketTimeoutException);
		}
	}

	@Test
	void connectionsAboveTheLimitAreRefused() throws IOException {
		GossipConfig config = TestNodes.patient(CLUSTER, "narrow").set(AdvancedSettings.MAX_CONNECTIONS, 2).build();
		GossipNode node = this.nodes.node(config.toBuilder());
		node.start();
		InetAddress host = InetAddress.getLoopbackAddress();
		int port = addressOf(node).port();
		try (Socket first = new Socket(host, port);
				Socket second = new Socket(host, port);
				Socket third = new Socket(host, port)) {
			assertThat(first.isConnected() && second.isConnected() && third.isConnected()).isTrue();
			eventually("counted", () -> node.diagnostics().status().drops().containsKey("connections-limit"));
		}
	}

	@Test
	void theErrorForAPortInUseNamesThePortAndASolution() {
		GossipNode first = started("first");
		int port = addressOf(first).port();
		GossipNode second = this.nodes.node(TestNodes.patient(CLUSTER, "second").set(Settings.PORT, port));
		assertThatExceptionOfType(GossipException.PortInUse.class).isThrownBy(second::start)
			.withMessageContaining("Port " + port + " on 127.0.0.1")
			.withMessageContaining("set transport.port")
			.matches((ex) -> ex.port() == port);
		assertThat(second.phase()).isEqualTo(NodePhase.STOPPED);
	}

	@Test
	void anUnreachableAdvertisedAddressCausesAWarning() {
		GossipNode first = started("first");
		GossipNode second = this.nodes.started(TestNodes.patient(CLUSTER, "second")
			.set(Settings.ALLOW_UNENCRYPTED, true)
			.set(Settings.ADVERTISE_PORT, 1), first);
		eventually("a warning",
				() -> TestNodes.warningsOf(second)
					.stream()
					.anyMatch((warning) -> warning.contains("127.0.0.1:1")
							&& warning.contains("gossip.transport.advertise-address")));
	}

	@Test
	void connectionsHaveTheConfiguredConnectTimeout() throws Exception {
		RecordingLoop loop = new RecordingLoop();
		GossipNode seed = this.nodes.node(CLUSTER, "seed");
		seed.start();
		GossipConfig config = TestNodes.patient(CLUSTER, "joiner")
			.set(AdvancedSettings.CONNECT_TIMEOUT, Duration.ofMillis(4711))
			.build();
		GossipNode joiner = this.nodes.node(config.toBuilder(),
				(builder) -> builder.eventLoop(new SharedEventLoop(loop)), seed);
		joiner.start();
		assertThat(joiner.awaitJoined(Eventually.LIMIT)).isTrue();
		assertThat(loop.connectors()).isNotEmpty()
			.allMatch((channel) -> channel.config().getConnectTimeoutMillis() == 4711);
		joiner.close();
		loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
	}

	/** An event loop that records its channels. */
	private static final class RecordingLoop extends SingleThreadIoEventLoop {

		private final Queue<Channel> channels = new ConcurrentLinkedQueue<>();

		RecordingLoop() {
			super(null, TestNodes.daemons("limits-test"), NioIoHandler.newFactory());
		}

		@Override
		public ChannelFuture register(Channel channel) {
			this.channels.add(channel);
			return super.register(channel);
		}

		/** Returns the connections that were opened by this node. */
		Queue<Channel> connectors() {
			Queue<Channel> connectors = new ConcurrentLinkedQueue<>(this.channels);
			connectors.removeIf((channel) -> !(channel instanceof SocketChannel) || channel.parent() != null);
			return connectors;
		}

	}

}
