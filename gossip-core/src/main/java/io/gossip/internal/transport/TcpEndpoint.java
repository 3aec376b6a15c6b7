package io.gossip.internal.transport;

import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.gossip.Address;
import io.gossip.GossipException;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.UnreachableReason;
import io.gossip.internal.runtime.Inbound;
import io.gossip.internal.runtime.SendErrors;
import io.gossip.internal.security.PeerIdentity;
import io.gossip.internal.security.RejectedPeers;
import io.gossip.internal.transport.ConnectionHandshake.Progress;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import org.jspecify.annotations.Nullable;

/**
 * Opens, accepts and closes the TCP connections of a node, and sends frames over them.
 * There is one connection for each address of a peer. If too many connections are open,
 * an idle one is closed to make room for another.
 *
 * <p>
 * Because anybody can open a connection and send nothing, a connection that a peer has
 * opened counts as a stranger until the peer has sent a whole frame. If there are too
 * many strangers, the oldest of the host with the most is closed.
 */
public final class TcpEndpoint {

	/**
	 * The maximum number of bytes that wait on all connections. Further frames are lost.
	 */
	static final int UNSENT_BYTES_MAX = 1 << 25;

	/**
	 * The maximum number of bytes that wait on one connection. Further frames are lost.
	 */
	static final int UNSENT_BYTES_PER_CONNECTION_MAX = 1 << 21;

	/**
	 * If more bytes than this wait on a connection, it takes no further direct message,
	 * so that the protocol always has room (see
	 * {@link #UNSENT_BYTES_PER_CONNECTION_MAX}).
	 */
	static final int UNSENT_MESSAGE_BYTES_MAX = UNSENT_BYTES_PER_CONNECTION_MAX / 4;

	/** The maximum number of connections whose peers have not sent a whole frame yet. */
	static final int STRANGERS_MAX = 64;

	/** The idle time after which a connection may be closed to make room for another. */
	private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(1);

	/**
	 * Like {@link #QUIET_NANOS}, but for a connection that is probably no longer needed:
	 * the side that opened it has received the last frame, probably the answer.
	 */
	private static final long ANSWERED_NANOS = TimeUnit.MILLISECONDS.toNanos(150);

	/**
	 * The time within which a failed connection counts as refused by the other host. If
	 * connecting fails later, the kernel of this host gave up waiting for an answer.
	 */
	private static final long REFUSAL_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

	/** The longest time between two sweeps, and thus until a frame is acknowledged. */
	private static final long SWEEP_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(500);

	/**
	 * For how many sweeps a connection is still read after the bundle has been replaced.
	 */
	private static final int OUTDATED_SWEEPS = 6;

	private final EventLoop loop;

	private final LoopLocal local;

	private final GossipConfig transport;

	private final Inbound inbound;

	private final ConnectionHandshakes handshakes;

	private final Bootstrap connector;

	private final Map<Address, TcpConnection> connections = new HashMap<>();

	/** The connections whose peers have not sent a whole frame yet, the oldest first. */
	private final ArrayDeque<TcpConnection> strangers = new ArrayDeque<>();

	/** The connections on which this node has stopped sending. */
	private final List<TcpConnection> retired = new ArrayList<>();

	private final List<TcpConnection> unflushed = new ArrayList<>();

	private @Nullable Channel server;

	private long unsentBytes;

	private @Nullable ScheduledFuture<?> nextSweep;

	private boolean closed;

	private TcpEndpoint(EventLoop loop, LoopLocal local, GossipConfig transport, Inbound inbound,
			ConnectionHandshakes handshakes, ChannelFactory<? extends SocketChannel> sockets) {
		this.loop = loop;
		this.local = local;
		this.transport = transport;
		this.inbound = inbound;
		this.handshakes = handshakes;
		this.connector = new Bootstrap().group(loop)
			.channelFactory(sockets)
			.disableResolver()
			.option(ChannelOption.TCP_NODELAY, true)
			.option(ChannelOption.CONNECT_TIMEOUT_MILLIS,
					Math.toIntExact(transport.get(AdvancedSettings.CONNECT_TIMEOUT).toMillis()));
	}

	/** Creates an endpoint for a bound socket, which {@link #close} closes as well. */
	public static TcpEndpoint open(BoundPort port, EventLoop loop, LoopLocal local, GossipConfig transport,
			Inbound inbound, ConnectionHandshakes handshakes) {
		return open(port, loop, local, transport, inbound, handshakes, NioSocketChannel::new);
	}

	/**
	 * Creates an endpoint whose outgoing sockets come from the given factory. Tests use a
	 * factory that fails.
	 */
	public static TcpEndpoint open(BoundPort port, EventLoop loop, LoopLocal local, GossipConfig transport,
			Inbound inbound, ConnectionHandshakes handshakes, ChannelFactory<? extends SocketChannel> sockets) {
		TcpEndpoint endpoint = new TcpEndpoint(loop, local, transport, inbound, handshakes, sockets);
		if (!port.host().isAnyLocalAddress()) {
			// Firewalls admit the address that the node was told to use, not others of
			// its host.
			endpoint.connector.localAddress(port.host(), 0);
		}
		ChannelFuture registered = new ServerBootstrap().group(loop, loop)
			.handler(endpoint.new AcceptFailures())
			.channelFactory(() -> new NioServerSocketChannel(port.connections()))
			.childOption(ChannelOption.TCP_NODELAY, true)
			.childHandler(new ChannelInitializer<SocketChannel>() {

				@Override
				protected void initChannel(SocketChannel channel) {
					endpoint.accept(channel);
				}

			})
			.register();
		endpoint.server = registered.syncUninterruptibly().channel();
		return endpoint;
	}

	private void accept(SocketChannel channel) {
		InetSocketAddress source = channel.remoteAddress();
		if (this.closed || source == null) {
			ClosedQuietly.close(channel);
			return;
		}
		Address remote = this.local.addresses().toAddress(source);
		if (!makeRoom() || this.connections.containsKey(remote)) {
			this.inbound.onDropped(DropReason.CONNECTIONS_LIMIT);
			ClosedQuietly.close(channel);
			return;
		}
		if (this.strangers.size() >= STRANGERS_MAX) {
			dismissStranger();
		}
		TcpConnection connection = add(remote, true, this.handshakes.begin(false));
		this.strangers.add(connection);
		connection.attach(channel);
		channel.pipeline().addLast(connection);
		this.handshakes.begin(channel, connection);
	}

	private void dismissStranger() {
		Map<Address, Long> perHost = this.strangers.stream()
			.collect(Collectors.groupingBy(TcpConnection::host, Collectors.counting()));
		// Of equal elements, max returns the first, which is the oldest.
		remove(Collections.max(this.strangers,
				Comparator.comparing((stranger) -> perHost.getOrDefault(stranger.host(), 0L))));
		this.inbound.onDropped(DropReason.CONNECTIONS_LIMIT);
	}

	/** Records that a peer that opened a connection has sent its first whole frame. */
	void introduced(TcpConnection connection) {
		this.strangers.remove(connection);
	}

	public void send(Address to, byte[] buffer, int offset, int length) {
		send(to, buffer, offset, length, null);
	}

	/**
	 * Sends a frame.
	 * @param to the receiver
	 * @param buffer the bytes, which are copied
	 * @param offset the index of the first byte
	 * @param length the number of bytes
	 * @param result the result of the direct message in the frame, null for a frame of
	 * the protocol
	 */
	public void send(Address to, byte[] buffer, int offset, int length, @Nullable CompletableFuture<Void> result) {
		if (this.closed) {
			SendErrors.lose(result, "the node has stopped");
			return;
		}
		TcpConnection connection = this.connections.get(to);
		if (connection != null && connection.isOutdated()) {
			disconnect(to);
			connection = null;
		}
		if (connection == null) {
			if (!makeRoom()) {
				this.inbound.onDropped(DropReason.CONNECTIONS_LIMIT);
				this.inbound.onUnreachable(to, UnreachableReason.OVERLOAD);
				SendErrors.lose(result, "advanced.transport.max-connections connections are open");
				return;
			}
			connection = connect(to, this.handshakes.begin(true));
		}
		int bytes = FrameAssembler.LENGTH_BYTES + length;
		if (result != null && connection.unsentBytes() > UNSENT_MESSAGE_BYTES_MAX) {
			this.inbound.onDropped(DropReason.SEND_QUEUE_FULL);
			result.completeExceptionally(
					new GossipException.LimitReached("send queue", "The message was not sent, because too"
							+ " much data waits for its receiver. Wait for earlier messages before you send more"));
			return;
		}
		if (connection.unsentBytes() + bytes > UNSENT_BYTES_PER_CONNECTION_MAX
				|| this.unsentBytes + bytes > UNSENT_BYTES_MAX) {
			this.inbound.onDropped(DropReason.SEND_QUEUE_FULL);
			this.inbound.onUnreachable(to, UnreachableReason.OVERLOAD);
			SendErrors.lose(result, "too many bytes wait on the connections of this node");
			return;
		}
		if (!connection.isAdmitted()) {
			SendErrors.lose(result, "the connection to the receiver is closed");
			return;
		}
		// A frame is encrypted in place after the handshake, so it needs a heap buffer
		// with room for the overhead.
		ByteBuf frame = this.handshakes.isEncrypted()
				? ByteBufAllocator.DEFAULT.heapBuffer(bytes + this.handshakes.overheadBytes())
				: ByteBufAllocator.DEFAULT.directBuffer(bytes);
		frame.writeInt(length);
		frame.writeBytes(buffer, offset, length);
		this.unsentBytes += bytes;
		connection.send(frame, result);
		this.unflushed.add(connection);
	}

	/**
	 * Stops sending on the established connection to an address. It stays open until the
	 * peer has read it to its end, because closing it would lose what a paused peer has
	 * not.
	 */
	void disconnect(Address to) {
		TcpConnection connection = this.connections.get(to);
		if (connection != null && connection.isEstablished()) {
			this.connections.remove(to);
			this.retired.add(connection);
			connection.retire();
		}
	}

	private TcpConnection connect(Address to, ConnectionHandshake handshake) {
		TcpConnection connection = add(to, false, handshake);
		long startedNanos = nowNanos();
		ChannelFuture connecting = this.connector.clone()
			.handler(connection)
			.connect(this.local.addresses().toSocketAddress(to));
		if (connecting.cause() == null) {
			connection.attach(connecting.channel());
		}
		// Switch to the event loop first: if the process has no free file descriptor,
		// another thread may report the failure.
		connecting.addListener((future) -> onLoop(() -> onConnected(connection, connecting, startedNanos)));
		return connection;
	}

	private void onLoop(Runnable task) {
		if (this.loop.inEventLoop()) {
			task.run();
		}
		else {
			this.loop.execute(task);
		}
	}

	private void onConnected(TcpConnection connection, ChannelFuture connecting, long startedNanos) {
		if (connecting.isSuccess()) {
			if (connection.isClosed()) {
				ClosedQuietly.close(connecting.channel());
			}
			else {
				this.handshakes.begin(connecting.channel(), connection);
			}
		}
		else if (!connection.isClosed()) {
			remove(connection);
			UnreachableReason reason = reason(connecting.cause(), nowNanos() - startedNanos);
			if (reason == UnreachableReason.OVERLOAD) {
				this.inbound.onDropped(DropReason.NO_FILE_DESCRIPTOR);
			}
			this.inbound.onUnreachable(connection.remote(), reason);
		}
	}

	/**
	 * Returns why a connection failed. Only a refusal proves that nothing listens at the
	 * address. The kernel reports a refusal and its own timeout with the same type of
	 * exception, so the duration tells them apart. If no socket could be created, this
	 * node is overloaded.
	 */
	static UnreachableReason reason(@Nullable Throwable cause, long tookNanos) {
		if (cause instanceof ChannelException) {
			return UnreachableReason.OVERLOAD;
		}
		boolean refused = cause instanceof ConnectException && !(cause instanceof ConnectTimeoutException)
				&& tookNanos < REFUSAL_NANOS_MAX;
		return (refused) ? UnreachableReason.REFUSED : UnreachableReason.TIMEOUT;
	}

	private TcpConnection add(Address remote, boolean isInbound, ConnectionHandshake handshake) {
		TcpConnection connection = new TcpConnection(this, remote, isInbound, handshake, frameBytesMax(), nowNanos());
		this.connections.put(remote, connection);
		if (this.nextSweep == null) {
			scheduleSweep();
		}
		return connection;
	}

	private boolean makeRoom() {
		if (this.connections.size() < this.transport.get(AdvancedSettings.MAX_CONNECTIONS)) {
			return true;
		}
		long now = nowNanos();
		TcpConnection quietest = null;
		for (TcpConnection connection : this.connections.values()) {
			long quietNanos = connection.isAnswered() ? ANSWERED_NANOS : QUIET_NANOS;
			if (connection.isQuiet() && connection.idleNanos(now) >= quietNanos
					&& (quietest == null || connection.idleNanos(now) > quietest.idleNanos(now))) {
				quietest = connection;
			}
		}
		if (quietest != null) {
			remove(quietest);
		}
		else if (!this.strangers.isEmpty()) {
			dismissStranger();
		}
		return this.connections.size() < this.transport.get(AdvancedSettings.MAX_CONNECTIONS);
	}

	private int remove(TcpConnection connection) {
		this.connections.remove(connection.remote(), connection);
		this.retired.remove(connection);
		if (connection.isStranger()) {
			this.strangers.remove(connection);
		}
		int lost = connection.close();
		this.unsentBytes -= lost;
		return lost;
	}

	/**
	 * Removes a connection that the other side has closed or reset. An unfinished
	 * handshake makes no difference, because a paused process that is then killed leaves
	 * one behind.
	 * @param broken whether it ended with an error
	 */
	void ended(TcpConnection connection, boolean broken) {
		if (connection.isInbound()) {
			end(connection, broken, UnreachableReason.BROKEN);
		}
		else {
			end(connection, true, UnreachableReason.CLOSED);
		}
	}

	private void end(TcpConnection connection, boolean isReported, UnreachableReason reason) {
		if (connection.isClosed()) {
			return;
		}
		boolean isRetired = this.retired.contains(connection);
		boolean hasLostFrames = remove(connection) > 0;
		if (!isRetired && (isReported || hasLostFrames)) {
			this.inbound.onUnreachable(connection.remote(), reason);
		}
	}

	/** Closes a connection on which the peer sent invalid data instead of frames. */
	void unintelligible(TcpConnection connection) {
		connection.decline();
		remove(connection);
		this.inbound.onDropped(DropReason.OVERSIZE);
	}

	/**
	 * Closes a connection on which the two sides have not agreed on a key. Another try
	 * would fail as well, so frames to this peer count as undeliverable.
	 */
	void refused(TcpConnection connection, ConnectionHandshake handshake, Progress progress) {
		if (progress == Progress.NOT_ENCRYPTED && connection.isInbound()) {
			connection.decline();
		}
		else if (progress == Progress.NOT_ENCRYPTED && this.handshakes.acceptsPlaintext()) {
			// The peer has no key yet. Open the connection again, without a hello.
			this.connections.remove(connection.remote(), connection);
			connection.replaceBy(connect(connection.remote(), this.handshakes.beginOpen()));
			return;
		}
		remove(connection);
		this.inbound
			.onDropped(this.handshakes.refuse(connection.remote(), handshake, progress, !connection.isInbound()));
		if (!connection.isInbound()) {
			this.inbound.onUnreachable(connection.remote(), UnreachableReason.TIMEOUT);
		}
	}

	/**
	 * Closes a connection because the certificate of the peer gives no access, or no
	 * longer.
	 */
	void notAdmitted(TcpConnection connection, String problem) {
		remove(connection);
		this.inbound.onDropped(DropReason.NOT_TRUSTED);
		this.handshakes.notAdmitted(connection.remote(), problem);
		if (!connection.isInbound()) {
			this.inbound.onUnreachable(connection.remote(), UnreachableReason.TIMEOUT);
		}
	}

	/** Closes a connection whose TLS handshake has failed. */
	void refused(TcpConnection connection, RejectedPeers.Problem problem, Throwable cause) {
		remove(connection);
		this.inbound.onDropped(DropReason.NOT_TRUSTED);
		this.handshakes.refuse(connection.remote(), problem, cause, !connection.isInbound());
		if (!connection.isInbound()) {
			this.inbound.onUnreachable(connection.remote(), UnreachableReason.TIMEOUT);
		}
	}

	/**
	 * Closes a connection because the certificate of the peer does not name the sender.
	 */
	void misnamed(TcpConnection connection, PeerIdentity peer) {
		remove(connection);
		this.inbound.onDropped(DropReason.NOT_TRUSTED);
		this.handshakes.misnamed(connection.remote(), peer);
	}

	/**
	 * Closes a connection because its peer has sent a frame that was not encrypted with
	 * the agreed key.
	 */
	void forged(TcpConnection connection) {
		remove(connection);
		this.inbound.onDropped(DropReason.FORGED);
		this.handshakes.forged(connection.remote());
	}

	void received(TcpConnection connection, byte[] buffer, int offset, int length) {
		this.inbound.onFrame(connection.remote(), buffer, offset, length);
	}

	void sent(int bytes) {
		this.unsentBytes -= bytes;
	}

	byte[] receiveScratch() {
		return this.local.receiveScratch(frameBytesMax());
	}

	byte[] decryptScratch(int bytes) {
		return this.local.decryptScratch(bytes);
	}

	byte[] encryptScratch(int bytes) {
		return this.local.encryptScratch(bytes);
	}

	private int frameBytesMax() {
		return this.transport.get(AdvancedSettings.MAX_FRAME_SIZE) + this.handshakes.overheadBytes();
	}

	long nowNanos() {
		return System.nanoTime();
	}

	int openConnections() {
		return this.connections.size();
	}

	long unsentBytes() {
		return this.unsentBytes;
	}

	private void scheduleSweep() {
		this.nextSweep = this.loop.schedule(this::sweep, sweepNanos(), TimeUnit.NANOSECONDS);
	}

	private long sweepNanos() {
		return Math.min(this.transport.get(AdvancedSettings.IDLE_TIMEOUT).toNanos() / 4, SWEEP_NANOS_MAX);
	}

	/** Sends acknowledgements, and closes the connections that are idle or broken. */
	private void sweep() {
		long now = nowNanos();
		long idleNanos = this.transport.get(AdvancedSettings.IDLE_TIMEOUT).toNanos();
		// An answer may take as long as opening a connection, and the peer may be paused.
		long patienceNanos = SWEEP_NANOS_MAX + this.transport.get(AdvancedSettings.CONNECT_TIMEOUT).toNanos()
				+ Math.min(this.transport.get(Settings.TOLERATED_PAUSE).toNanos(), idleNanos);
		for (TcpConnection connection : all()) {
			if (!connection.isAdmitted()) {
				continue;
			}
			if (connection.isOutdated()) {
				phaseOut(connection);
			}
			else if (connection.sweep() * sweepNanos() >= patienceNanos) {
				end(connection, true, UnreachableReason.BROKEN);
			}
			else if (connection.idleNanos(now) > idleNanos && remove(connection) > 0) {
				this.inbound.onUnreachable(connection.remote(), UnreachableReason.TIMEOUT);
			}
		}
		this.nextSweep = null;
		if (!this.closed && !(this.connections.isEmpty() && this.retired.isEmpty())) {
			scheduleSweep();
		}
	}

	/**
	 * Ends a connection over several sweeps, so that the frames on their way still
	 * arrive.
	 */
	private void phaseOut(TcpConnection connection) {
		if (!this.retired.contains(connection)) {
			disconnect(connection.remote());
			this.inbound.onUnreachable(connection.remote(), UnreachableReason.BROKEN);
		}
		else if (connection.countRetiredSweep() > OUTDATED_SWEEPS) {
			remove(connection);
		}
	}

	private List<TcpConnection> all() {
		return Stream.concat(this.connections.values().stream(), this.retired.stream()).toList();
	}

	public void flush() {
		for (int i = 0; i < this.unflushed.size(); i++) {
			this.unflushed.get(i).flush();
		}
		this.unflushed.clear();
	}

	public void close() {
		this.closed = true;
		if (this.nextSweep != null) {
			this.nextSweep.cancel(false);
		}
		if (this.server != null) {
			ClosedQuietly.close(this.server);
		}
		for (TcpConnection connection : all()) {
			remove(connection);
		}
	}

	/** Pauses accepting while the process has no file descriptor, instead of spinning. */
	private final class AcceptFailures extends ChannelInboundHandlerAdapter {

		@Override
		public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
			TcpEndpoint.this.inbound.onDropped(DropReason.NO_FILE_DESCRIPTOR);
			ChannelConfig config = context.channel().config().setAutoRead(false);
			Future<?> unused = context.executor().schedule(() -> config.setAutoRead(true), 1, TimeUnit.SECONDS);
		}

	}

}
