package io.gossip.internal.transport;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.NoRouteToHostException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;

import io.gossip.Address;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.crypto.ConnectionHello;
import io.gossip.internal.protocol.wire.PacketHeader;
import io.gossip.internal.security.NodeKeys;
import io.gossip.internal.security.RejectedPeers;
import io.gossip.internal.support.SocketAddresses;
import io.gossip.testing.Eventually;
import io.gossip.testing.TestNodes;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.gossip.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests the endpoints with real sockets, but without an engine. */
class EndpointIT {

	private static final ConnectionSecurity OPEN = new ConnectionSecurity(NodeKeys.NONE,
			PacketHeader.clusterIdOf("endpoints"), new SplittableRandom(1),
			new RejectedPeers(NodeKeys.NONE, (finding) -> {
			}), null);

	private final EventLoop loop = new SingleThreadIoEventLoop(null, TestNodes.daemons("endpoint-test"),
			NioIoHandler.newFactory());

	private final List<Node> nodes = new ArrayList<>();

	/** A bound port with its two endpoints. */
	private record Node(Address address, DatagramEndpoint datagrams, TcpEndpoint connections,
			RecordingInbound inbound) {
	}

	@AfterEach
	void close() throws Exception {
		onLoop(() -> {
			this.nodes.forEach((node) -> {
				node.datagrams.close();
				node.connections.close();
			});
			return true;
		});
		this.loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
	}

	private <T> T onLoop(Callable<T> task) {
		try {
			return this.loop.submit(task).get(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS);
		}
		catch (InterruptedException | ExecutionException | TimeoutException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private Node node(UnaryOperator<GossipConfig.Builder> change) {
		return node(change, NioSocketChannel::new);
	}

	private Node node(UnaryOperator<GossipConfig.Builder> change, ChannelFactory<SocketChannel> sockets) {
		GossipConfig.Builder patient = TestNodes.patient("endpoints", "node")
			.set(AdvancedSettings.IDLE_TIMEOUT, Duration.ofMinutes(10));
		GossipConfig transport = change.apply(patient).build();
		InetAddress host = InetAddress.getLoopbackAddress();
		BoundPort port = BoundPort.bind(host, transport);
		RecordingInbound inbound = new RecordingInbound();
		return onLoop(() -> {
			LoopLocal local = LoopLocal.current();
			Node node = new Node(SocketAddresses.of(host, port.port()),
					DatagramEndpoint.open(port.datagrams(), this.loop, local, inbound),
					TcpEndpoint.open(port, this.loop, local, transport, inbound, OPEN, sockets), inbound);
			this.nodes.add(node);
			return node;
		});
	}

	private Node node() {
		return node(UnaryOperator.identity());
	}

	private void sendFrame(Node node, Address to, byte[] bytes) {
		onLoop(() -> {
			node.connections.send(to, bytes, 0, bytes.length, null);
			node.connections.flush();
			return true;
		});
	}

	/** Accepts a connection, and answers its hello as a node of the cluster would. */
	private static Socket accept(ServerSocket server) throws IOException {
		Socket accepted = server.accept();
		assertThat(accepted.getInputStream().readNBytes(ConnectionHello.BYTES))
			.isEqualTo(Intruder.plaintextHello("endpoints", 0));
		accepted.getOutputStream().write(Intruder.plaintextHello("endpoints", 1));
		return accepted;
	}

	private static byte[] bytes(String text) {
		return text.getBytes(StandardCharsets.UTF_8);
	}

	@Test
	void aDatagramArrivesFromTheBoundPort() throws Exception {
		Node first = node();
		Node second = node();
		onLoop(() -> {
			first.datagrams.send(second.address, TrafficClass.PROBE, bytes("xhellox"), 1, 5);
			first.datagrams.flush();
			return true;
		});
		eventually("it arrives", () -> !second.inbound.datagrams.isEmpty());
		assertThat(second.inbound.datagrams).containsExactly(new RecordingInbound.Packet(first.address, "hello", 5));
	}

	@Test
	void aDatagramThatCannotBeSentIsCounted() throws Exception {
		Node node = node();
		onLoop(() -> {
			node.datagrams.send(Address.ofIpv4(0xFFFFFFFF, 9), TrafficClass.RUMOR, bytes("x"), 0, 1);
			node.datagrams.flush();
			return true;
		});
		eventually("it is counted", () -> node.inbound.drops.contains(DropReason.SEND_FAILED));
	}

	@Test
	void framesWaitForTheConnectionAndArriveInOrder() throws Exception {
		Node first = node();
		Node second = node();
		onLoop(() -> {
			for (int i = 0; i < 50; i++) {
				byte[] frame = bytes("frame-" + i);
				first.connections.send(second.address, frame, 0, frame.length, null);
			}
			first.connections.flush();
			return true;
		});
		eventually("they arrive", () -> second.inbound.frames.size() == 50);
		int expected = 0;
		for (RecordingInbound.Packet frame : second.inbound.frames) {
			assertThat(frame.text()).isEqualTo("frame-" + expected++);
		}
		assertThat(onLoop(first.connections::openConnections)).isOne();
		eventually("no unsent bytes are left", () -> unsentBytes(first) == 0);
	}

	@Test
	void anAnswerUsesTheConnectionOfItsQuestion() throws Exception {
		Node first = node();
		Node second = node();
		sendFrame(first, second.address, bytes("question"));
		eventually("it arrives", () -> !second.inbound.frames.isEmpty());
		Address source = second.inbound.frames.element().from();
		assertThat(source).isNotEqualTo(first.address);
		sendFrame(second, source, bytes("answer"));
		eventually("the answer arrives", () -> !first.inbound.frames.isEmpty());
		assertThat(first.inbound.frames.element().from()).isEqualTo(second.address);
		assertThat(onLoop(second.connections::openConnections)).isOne();
	}

	@Test
	void aRefusedConnectionIsReported() throws Exception {
		Node node = node();
		Address nobody = node.address.withPort(TestNodes.unusedPort());
		sendFrame(node, nobody, bytes("x"));
		eventually("it is reported", () -> !node.inbound.unreachable.isEmpty());
		assertThat(node.inbound.unreachable).containsExactly(nobody + " REFUSED");
		assertThat(onLoop(node.connections::openConnections)).isZero();
		assertThat(onLoop(node.connections::unsentBytes)).isZero();
	}

	@Test
	void allConnectionErrorsExceptARefusalCountAsTimeouts() {
		long soon = Duration.ofMillis(1).toNanos();
		assertThat(CloseReason.ofConnecting(new ConnectException("refused"), soon)).isEqualTo(CloseReason.REFUSED);
		assertThat(CloseReason.ofConnecting(new ConnectException("timed out"), Duration.ofMinutes(2).toNanos()))
			.isEqualTo(CloseReason.NOT_CONNECTED);
		assertThat(CloseReason.ofConnecting(new ConnectTimeoutException(), soon)).isEqualTo(CloseReason.NOT_CONNECTED);
		assertThat(CloseReason.ofConnecting(new NoRouteToHostException(), soon)).isEqualTo(CloseReason.NOT_CONNECTED);
		assertThat(CloseReason.ofConnecting(new IOException(), soon)).isEqualTo(CloseReason.NOT_CONNECTED);
	}

	/**
	 * Sends frames until the buffers of the kernel are full and frames wait in the
	 * endpoint. The connection must be open before that: frames that wait for it would
	 * all fit into the buffers of the kernel.
	 */
	private Socket fillTheKernelsBuffers(Node node, Address to, ServerSocket deaf) throws IOException {
		sendFrame(node, to, new byte[8192]);
		Socket accepted = accept(deaf);
		eventually("it is connected", () -> unsentBytes(node) == 0);
		for (int i = 0; i < 4000 && unsentBytes(node) < 100_000; i++) {
			sendFrame(node, to, new byte[8192]);
		}
		return accepted;
	}

	private long unsentBytes(Node node) {
		return onLoop(node.connections::unsentBytes);
	}

	@Test
	void aConnectionThatBreaksWithUnsentFramesIsReported() throws Exception {
		Node node = node();
		try (ServerSocket deaf = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			Address to = node.address.withPort(deaf.getLocalPort());
			fillTheKernelsBuffers(node, to, deaf).close();
			eventually("it is reported", () -> !node.inbound.unreachable.isEmpty());
			assertThat(node.inbound.unreachable).containsOnly(to + " CLOSED");
		}
		assertThat(onLoop(node.connections::unsentBytes)).isZero();
	}

	@Test
	void aConnectionThatThePeerClosesInsteadOfAnAnswerIsReported() throws Exception {
		Node node = node();
		try (ServerSocket crowded = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			Address to = node.address.withPort(crowded.getLocalPort());
			sendFrame(node, to, bytes("question"));
			try (Socket accepted = accept(crowded)) {
				assertThat(accepted.getInputStream().readNBytes(12)).as("the length and the question").hasSize(12);
				eventually("the frame is sent", () -> unsentBytes(node) == 0);
			}
			eventually("it is reported", () -> !node.inbound.unreachable.isEmpty());
			assertThat(node.inbound.unreachable).containsExactly(to + " CLOSED");
		}
	}

	@Test
	void theUnsentBytesOfAConnectionAreLimited() throws Exception {
		Node node = node();
		try (ServerSocket deaf = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			Address to = node.address.withPort(deaf.getLocalPort());
			for (int i = 0; i < 4000 && node.inbound.drops.isEmpty(); i++) {
				sendFrame(node, to, new byte[8192]);
				assertThat(onLoop(node.connections::unsentBytes))
					.isLessThanOrEqualTo(TcpEndpoint.MAX_UNSENT_BYTES_PER_CONNECTION);
			}
			assertThat(node.inbound.drops).containsOnly(DropReason.SEND_QUEUE_FULL);
			assertThat(node.inbound.unreachable).containsOnly(to + " OVERLOAD");
		}
	}

	@Test
	void theLargestMessageIsAcceptedIfNothingWaits() throws Exception {
		Node node = node();
		byte[] frame = new byte[1 << 20];
		onLoop(() -> {
			node.connections.send(Address.ofIpv4(0x7F000002, 1), frame, 0, frame.length, new CompletableFuture<>());
			assertThat(node.inbound.drops).isEmpty();
			node.connections.send(Address.ofIpv4(0x7F000002, 1), frame, 0, frame.length, new CompletableFuture<>());
			assertThat(node.inbound.drops).containsExactly(DropReason.SEND_QUEUE_FULL);
			return true;
		});
	}

	@Test
	void aConnectionOnWhichNothingComesBackIsGivenUpAlthoughWritesSucceed() throws Exception {
		Node node = node((transport) -> transport.set(Settings.TOLERATED_PAUSE, Duration.ZERO)
			.set(AdvancedSettings.CONNECT_TIMEOUT, Duration.ofMillis(400)));
		try (ServerSocket mute = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			Address to = node.address.withPort(mute.getLocalPort());
			sendFrame(node, to, bytes("x"));
			try (Socket accepted = accept(mute)) {
				eventually("it is reported", () -> node.inbound.unreachable.contains(to + " BROKEN"));
				assertThat(accepted.isConnected()).isTrue();
			}
		}
	}

	@Test
	void aPeerThatReadsADisconnectedConnectionLateGetsAllFramesAndCanStillAnswer() throws Exception {
		Node node = node();
		try (ServerSocket paused = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			Address to = node.address.withPort(paused.getLocalPort());
			sendFrame(node, to, bytes("x"));
			try (Socket accepted = accept(paused)) {
				eventually("it is sent", () -> unsentBytes(node) == 0);
				this.loop.submit(() -> node.connections.disconnect(to)).sync();
				assertThat(accepted.getInputStream().readAllBytes()).containsExactly(0, 0, 0, 1, 'x');
				accepted.getOutputStream().write(new byte[] { 0, 0, 0, 1, 'y' });
				eventually("the answer arrives", () -> !node.inbound.frames.isEmpty());
			}
		}
	}

	@Test
	void framesWithoutAnAnswerAreAcknowledged() throws Exception {
		Node node = node();
		try (Socket sender = new Socket(InetAddress.getLoopbackAddress(), node.address.port())) {
			sender.setSoTimeout((int) Eventually.LIMIT.toMillis());
			sender.getOutputStream().write(Intruder.plaintextHello("endpoints", 0));
			assertThat(sender.getInputStream().readNBytes(ConnectionHello.BYTES))
				.isEqualTo(Intruder.plaintextHello("endpoints", 1));
			sender.getOutputStream().write(new byte[] { 0, 0, 0, 1, 'x' });
			assertThat(sender.getInputStream().readNBytes(4)).containsExactly(0, 0, 0, 0);
		}
	}

	/** Only the other end may report the close, because it cannot know the reason. */
	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void eitherEndClosesAnIdleConnectionWithoutReportingIt(boolean isOpener) throws Exception {
		Node impatient = node((transport) -> transport.set(AdvancedSettings.IDLE_TIMEOUT, Duration.ofMillis(100)));
		Node patient = node();
		Node receiver = isOpener ? patient : impatient;
		sendFrame(isOpener ? impatient : patient, receiver.address, bytes("x"));
		eventually("both are closed", () -> onLoop(
				() -> impatient.connections.openConnections() + patient.connections.openConnections()) == 0);
		assertThat(impatient.inbound.unreachable).isEmpty();
	}

	@Test
	void atTheConnectionLimitANewConnectionIsRefusedUntilAnotherIsQuiet() throws Exception {
		Node first = node((transport) -> transport.set(AdvancedSettings.MAX_CONNECTIONS, 2));
		Node[] others = { node(), node(), node() };
		// In one task of the event loop, so that no connection becomes quiet in between.
		onLoop(() -> {
			for (Node other : others) {
				first.connections.send(other.address, bytes("x"), 0, 1, null);
			}
			first.connections.flush();
			return true;
		});
		assertThat(first.inbound.drops).containsExactly(DropReason.CONNECTIONS_LIMIT);
		assertThat(first.inbound.unreachable).containsExactly(others[2].address + " OVERLOAD");
		eventually("a quiet connection makes room", () -> {
			sendFrame(first, others[2].address, bytes("again"));
			return !others[2].inbound.frames.isEmpty();
		});
		assertThat(onLoop(first.connections::openConnections)).isEqualTo(2);
	}

	@Test
	void theUnsentBytesOfAllConnectionsTogetherAreLimited() throws Exception {
		Node node = node();
		int perConnection = TcpEndpoint.MAX_UNSENT_BYTES_PER_CONNECTION / 4;
		int connections = TcpEndpoint.MAX_UNSENT_BYTES / TcpEndpoint.MAX_UNSENT_BYTES_PER_CONNECTION;
		// In one task of the event loop, so that no connection is connected in between.
		onLoop(() -> {
			byte[] frame = new byte[perConnection - FrameAssembler.LENGTH_BYTES];
			for (int i = 0; i < 4 * connections; i++) {
				node.connections.send(Address.ofIpv4(0x7F000002 + i / 4, 1), frame, 0, frame.length, null);
			}
			assertThat(node.inbound.drops).isEmpty();
			assertThat(node.connections.unsentBytes()).isEqualTo(TcpEndpoint.MAX_UNSENT_BYTES);
			node.connections.send(Address.ofIpv4(0x7F000002 + connections, 1), frame, 0, 1, null);
			assertThat(node.inbound.drops).containsExactly(DropReason.SEND_QUEUE_FULL);
			return true;
		});
		eventually("all connections fail and no unsent bytes are left", () -> unsentBytes(node) == 0);
	}

	/** The process has no free file descriptor for a while. */
	@Test
	void framesAreDroppedIfNoSocketCanBeOpened() throws Exception {
		AtomicBoolean isExhausted = new AtomicBoolean(true);
		Node first = node(UnaryOperator.identity(), () -> {
			if (isExhausted.get()) {
				throw new ChannelException("Failed to open a socket.", new SocketException("Too many open files"));
			}
			return new NioSocketChannel();
		});
		Node second = node();
		CompletableFuture<Void> result = new CompletableFuture<>();
		onLoop(() -> {
			first.connections.send(second.address, bytes("x"), 0, 1, result);
			first.connections.flush();
			return true;
		});
		assertThat(result).failsWithin(Eventually.LIMIT)
			.withThrowableThat()
			.havingRootCause()
			.withMessageContaining("cannot be reached");
		eventually("it is reported", () -> !first.inbound.unreachable.isEmpty());
		assertThat(first.inbound.unreachable).containsExactly(second.address + " OVERLOAD");
		assertThat(first.inbound.drops).containsExactly(DropReason.NO_FILE_DESCRIPTOR);
		assertThat(onLoop(first.connections::unsentBytes)).isZero();
		assertThat(onLoop(first.connections::openConnections)).isZero();
		isExhausted.set(false);
		sendFrame(first, second.address, bytes("again"));
		eventually("it arrives", () -> !second.inbound.frames.isEmpty());
	}

	@Test
	void aClosedEndpointSendsNothing() throws Exception {
		Node first = node();
		Node second = node();
		onLoop(() -> {
			first.connections.close();
			first.datagrams.close();
			first.connections.send(second.address, bytes("x"), 0, 1, null);
			first.datagrams.send(second.address, TrafficClass.PROBE, bytes("x"), 0, 1);
			return true;
		});
		assertThat(onLoop(first.connections::openConnections)).isZero();
	}

}
