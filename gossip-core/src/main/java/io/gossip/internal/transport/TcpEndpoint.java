package io.gossip.internal.transport;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import io.gossip.Address;
import io.gossip.GossipException;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.UnreachableReason;
import io.gossip.internal.runtime.Inbound;
import io.gossip.internal.runtime.SendErrors;
import io.gossip.internal.support.CoalescingTask;
import io.gossip.internal.transport.TcpConnection.State;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import org.jspecify.annotations.Nullable;

/**
 * Opens, accepts and closes the TCP connections of a node, and sends frames over them.
 * There is one connection for each address of a peer. If too many connections are open,
 * an idle one is closed to make room for another. TLS connections carry all packets and
 * are expensive to open, so the side that has opened one keeps it from becoming idle.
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
	static final int MAX_UNSENT_BYTES = 1 << 25;

	/**
	 * The maximum number of bytes that wait on one connection. Further frames are lost.
	 */
	static final int MAX_UNSENT_BYTES_PER_CONNECTION = 1 << 21;

	/**
	 * If more bytes than this wait on a connection, it takes no further direct message,
	 * so that the protocol always has room (see
	 * {@link #MAX_UNSENT_BYTES_PER_CONNECTION}).
	 */
	static final int MAX_UNSENT_MESSAGE_BYTES = MAX_UNSENT_BYTES_PER_CONNECTION / 4;

	/** What the channels may hold in direct memory together, beyond their minimum. */
	private static final int MAX_SHARED_CHANNEL_BYTES = 1 << 20;

	/** What each channel may always hold, so that stalled peers hold up no other. */
	private static final int MIN_CHANNEL_BYTES = 4 * 1024;

	private static final int MAX_CHANNEL_BYTES = 256 * 1024;

	/** Direct messages are flushed together until this many bytes wait. */
	private static final int BATCH_BYTES = MAX_CHANNEL_BYTES;

	/** The maximum number of connections whose peers have not sent a whole frame yet. */
	static final int MAX_STRANGERS = 64;

	/** The idle time after which a connection may be closed to make room for another. */
	private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(1);

	/**
	 * Like {@link #QUIET_NANOS}, but for a connection that is probably no longer needed:
	 * the side that opened it has received the last frame, probably the answer.
	 */
	private static final long ANSWERED_NANOS = TimeUnit.MILLISECONDS.toNanos(150);

	/** The longest time until a sweep acknowledges a frame. */
	private static final long MAX_SWEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	/**
	 * For how many sweeps a connection is still read after the bundle has been replaced.
	 */
	private static final int OUTDATED_SWEEPS = 6;

	private final EventLoop loop;

	private final LoopLocal local;

	private final GossipConfig transport;

	private final Inbound inbound;

	private final ConnectionSecurity security;

	private final Bootstrap connector;

	private final long idleTimeoutNanos;

	private final long sweepNanos;

	/** How long a peer may owe an acknowledgement. */
	private final long ackTimeoutNanos;

	private final Map<Address, TcpConnection> connections = new HashMap<>();

	/** The connections whose peers have not sent a whole frame yet, the oldest first. */
	private final Set<TcpConnection> strangers = new LinkedHashSet<>();

	/** The connections on which this node has stopped sending. */
	private final Set<TcpConnection> draining = new LinkedHashSet<>();

	private final List<TcpConnection> unflushed = new ArrayList<>();

	/** The connections with direct messages that wait for {@link #batchFlush}. */
	private final Set<TcpConnection> batched = new LinkedHashSet<>();

	/**
	 * Runs after the tasks that already wait for the event loop, so that a burst of
	 * messages shares its system calls, and a lone one waits for nothing.
	 */
	private final CoalescingTask batchFlush;

	private @Nullable Channel server;

	private long unsentBytes;

	private int channelBytes;

	private @Nullable ScheduledFuture<?> nextSweep;

	private boolean closed;

	private TcpEndpoint(EventLoop loop, LoopLocal local, GossipConfig transport, Inbound inbound,
			ConnectionSecurity security, ChannelFactory<? extends SocketChannel> sockets) {
		this.loop = loop;
		this.batchFlush = new CoalescingTask(loop, this::flushBatches);
		this.local = local;
		this.transport = transport;
		this.inbound = inbound;
		this.security = security;
		this.idleTimeoutNanos = transport.get(AdvancedSettings.IDLE_TIMEOUT).toNanos();
		this.sweepNanos = Math.min(this.idleTimeoutNanos / 4, MAX_SWEEP_NANOS);
		// An answer may take as long as opening a connection, and the peer may be paused.
		this.ackTimeoutNanos = MAX_SWEEP_NANOS + transport.get(AdvancedSettings.CONNECT_TIMEOUT).toNanos()
				+ Math.min(transport.get(Settings.TOLERATED_PAUSE).toNanos(), this.idleTimeoutNanos);
		this.connector = new Bootstrap().group(loop)
			.channelFactory(sockets)
			.disableResolver()
			.option(ChannelOption.TCP_NODELAY, true)
			.option(ChannelOption.CONNECT_TIMEOUT_MILLIS,
					Math.toIntExact(transport.get(AdvancedSettings.CONNECT_TIMEOUT).toMillis()));
	}

	/** Creates an endpoint for a bound socket, which {@link #close} closes as well. */
	static TcpEndpoint open(BoundPort port, EventLoop loop, LoopLocal local, GossipConfig transport, Inbound inbound,
			ConnectionSecurity security) {
		return open(port, loop, local, transport, inbound, security, NioSocketChannel::new);
	}

	/**
	 * Creates an endpoint whose outgoing sockets come from the given factory. Tests use a
	 * factory that fails.
	 */
	static TcpEndpoint open(BoundPort port, EventLoop loop, LoopLocal local, GossipConfig transport, Inbound inbound,
			ConnectionSecurity security, ChannelFactory<? extends SocketChannel> sockets) {
		TcpEndpoint endpoint = new TcpEndpoint(loop, local, transport, inbound, security, sockets);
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
		if (this.strangers.size() >= MAX_STRANGERS) {
			dismissStranger();
		}
		TcpConnection connection = add(remote, true);
		this.strangers.add(connection);
		connection.attach(channel);
		channel.pipeline().addLast(connection);
		connection.begin(channel);
	}

	private void dismissStranger() {
		Map<Address, Long> perHost = this.strangers.stream()
			.collect(Collectors.groupingBy(TcpConnection::host, Collectors.counting()));
		// Of equal elements, max returns the first, which is the oldest.
		end(Collections.max(this.strangers,
				Comparator.comparing((stranger) -> perHost.getOrDefault(stranger.host(), 0L))), CloseReason.DISPLACED);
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
		if (connection == null) {
			if (!makeRoom()) {
				this.inbound.onDropped(DropReason.CONNECTIONS_LIMIT);
				this.inbound.onUnreachable(to, UnreachableReason.OVERLOAD);
				SendErrors.lose(result, "advanced.transport.max-connections connections are open");
				return;
			}
			connection = connect(to);
		}
		int bytes = FrameAssembler.LENGTH_BYTES + length;
		if (result != null && connection.unsentBytes() > MAX_UNSENT_MESSAGE_BYTES) {
			this.inbound.onDropped(DropReason.SEND_QUEUE_FULL);
			result.completeExceptionally(
					new GossipException.LimitReached("send queue", "The message was not sent, because too"
							+ " much data waits for its receiver. Wait for earlier messages before you send more"));
			return;
		}
		if (connection.unsentBytes() + bytes > MAX_UNSENT_BYTES_PER_CONNECTION
				|| this.unsentBytes + bytes > MAX_UNSENT_BYTES) {
			this.inbound.onDropped(DropReason.SEND_QUEUE_FULL);
			this.inbound.onUnreachable(to, UnreachableReason.OVERLOAD);
			SendErrors.lose(result, "too many bytes wait on the connections of this node");
			return;
		}
		if (!connection.checkAccess()) {
			SendErrors.lose(result, "the connection to the receiver is closed");
			return;
		}
		// A frame is encrypted in place, so it needs room for the overhead.
		ByteBuf frame = ByteBufAllocator.DEFAULT.heapBuffer(bytes + this.security.overheadBytes());
		frame.writeInt(length);
		frame.writeBytes(buffer, offset, length);
		this.unsentBytes += bytes;
		connection.send(frame, result);
		if (result != null && connection.unsentBytes() < BATCH_BYTES && !this.loop.isShuttingDown()) {
			this.batched.add(connection);
			this.batchFlush.request();
		}
		else {
			this.unflushed.add(connection);
		}
		sweepSoon();
	}

	boolean isOpen(Address to) {
		TcpConnection connection = this.connections.get(to);
		return connection != null && connection.state() == State.OPEN;
	}

	/**
	 * Stops sending on the open connection to an address. It stays until the peer has
	 * read it to its end, because closing it would lose what a paused peer has not.
	 */
	void disconnect(Address to) {
		TcpConnection connection = this.connections.get(to);
		if (connection != null && connection.state() == State.OPEN) {
			this.connections.remove(to);
			this.draining.add(connection);
			connection.drain();
		}
	}

	/** Drains a connection, and tells the engine that it may need a new one. */
	void renew(TcpConnection connection) {
		if (connection.state() == State.OPEN) {
			disconnect(connection.remote());
			this.inbound.onUnreachable(connection.remote(), UnreachableReason.REPLACED);
		}
	}

	private TcpConnection connect(Address to) {
		TcpConnection connection = add(to, false);
		long startedNanos = System.nanoTime();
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
		if (!connecting.isSuccess()) {
			end(connection, CloseReason.ofConnecting(connecting.cause(), System.nanoTime() - startedNanos));
		}
		else if (connection.state() == State.CLOSED) {
			ClosedQuietly.close(connecting.channel());
		}
		else {
			connection.begin(connecting.channel());
		}
	}

	private TcpConnection add(Address remote, boolean isInbound) {
		TcpConnection connection = new TcpConnection(this, this.security, remote, isInbound, maxFrameBytes());
		this.connections.put(remote, connection);
		sweepSoon();
		return connection;
	}

	private boolean makeRoom() {
		if (this.connections.size() < this.transport.get(AdvancedSettings.MAX_CONNECTIONS)) {
			return true;
		}
		long now = System.nanoTime();
		TcpConnection quietest = null;
		for (TcpConnection connection : this.connections.values()) {
			long quietNanos = connection.isAnswered() ? ANSWERED_NANOS : QUIET_NANOS;
			if (connection.isQuiet() && connection.idleNanos(now) >= quietNanos
					&& (quietest == null || connection.idleNanos(now) > quietest.idleNanos(now))) {
				quietest = connection;
			}
		}
		if (quietest != null) {
			end(quietest, CloseReason.UNUSED);
		}
		else if (!this.strangers.isEmpty()) {
			dismissStranger();
		}
		return this.connections.size() < this.transport.get(AdvancedSettings.MAX_CONNECTIONS);
	}

	/**
	 * The only way in which a connection ends. The engine is told unless it has never
	 * heard of the connection, or has stopped using it.
	 */
	void end(TcpConnection connection, CloseReason closeReason) {
		if (connection.state() == State.CLOSED) {
			return;
		}
		boolean isInUse = this.connections.remove(connection.remote(), connection);
		boolean isStranger = this.strangers.remove(connection);
		this.draining.remove(connection);
		UnreachableReason reason = (closeReason.reason == null && connection.unsentBytes() > 0)
				? UnreachableReason.TIMEOUT : closeReason.reason;
		connection.close(this.closed);
		if (closeReason.drop != null) {
			this.inbound.onDropped(closeReason.drop);
		}
		if (reason != null && isInUse && !isStranger && !this.closed) {
			this.inbound.onUnreachable(connection.remote(), connection.isInbound() ? UnreachableReason.BROKEN : reason);
		}
	}

	void received(TcpConnection connection, byte[] buffer, int offset, int length) {
		this.strangers.remove(connection);
		sweepSoon();
		this.inbound.onFrame(connection.remote(), buffer, offset, length);
	}

	/**
	 * Returns how much more a channel may be given, if it holds these bytes. Each leaves
	 * half of what is free, so that a few stalled peers do not take all of it.
	 */
	int roomInChannel(int held) {
		return Math.min(MAX_CHANNEL_BYTES - held,
				Math.max(MIN_CHANNEL_BYTES - held, (MAX_SHARED_CHANNEL_BYTES - this.channelBytes - held) / 2));
	}

	void countInChannels(int bytes) {
		this.channelBytes += bytes;
	}

	/** Notes that bytes no longer wait on a connection. */
	void release(int bytes) {
		this.unsentBytes -= bytes;
	}

	byte[] receiveScratch() {
		return this.local.receiveScratch(maxFrameBytes());
	}

	private int maxFrameBytes() {
		return this.transport.get(AdvancedSettings.MAX_FRAME_SIZE) + this.security.overheadBytes();
	}

	int openConnections() {
		return this.connections.size();
	}

	long unsentBytes() {
		return this.unsentBytes;
	}

	/** Makes sure that a sweep follows, because an acknowledgement may become due. */
	private void sweepSoon() {
		sweepWithin(this.sweepNanos);
	}

	private void sweepWithin(long nanos) {
		if (this.nextSweep != null) {
			if (this.nextSweep.getDelay(TimeUnit.NANOSECONDS) <= nanos) {
				return;
			}
			this.nextSweep.cancel(false);
		}
		this.nextSweep = this.closed ? null : this.loop.schedule(this::sweep, nanos, TimeUnit.NANOSECONDS);
	}

	/**
	 * Without TLS, a connection on which nothing is owed needs no sweep until it is idle.
	 */
	private void sweep() {
		this.nextSweep = null;
		long restNanos = Long.MAX_VALUE;
		for (TcpConnection connection : all()) {
			if (connection.checkAccess()) {
				inspect(connection);
			}
			if (connection.state() != State.CLOSED) {
				boolean mayRest = this.security.tls() == null && connection.isSettled();
				restNanos = Math.min(restNanos,
						mayRest ? this.idleTimeoutNanos - connection.idleNanos(System.nanoTime()) : 0);
			}
		}
		if (restNanos != Long.MAX_VALUE) {
			sweepWithin(Math.max(restNanos, this.sweepNanos));
		}
	}

	/** Sends an acknowledgement, and ends the connection if it is idle or broken. */
	private void inspect(TcpConnection connection) {
		long idleNanos = connection.idleNanos(System.nanoTime());
		boolean isKept = this.security.tls() != null && !connection.isInbound() && connection.isQuiet();
		if (connection.sweep() * this.sweepNanos >= this.ackTimeoutNanos) {
			end(connection, CloseReason.SILENT);
		}
		else if (connection.outdatedSweeps() > 0 && connection.state() == State.OPEN) {
			renew(connection);
		}
		else if (isKept && idleNanos > this.idleTimeoutNanos / 2) {
			connection.keepAlive();
		}
		else if (idleNanos > this.idleTimeoutNanos || connection.outdatedSweeps() > OUTDATED_SWEEPS) {
			end(connection, CloseReason.UNUSED);
		}
	}

	private List<TcpConnection> all() {
		List<TcpConnection> all = new ArrayList<>(this.connections.values());
		all.addAll(this.draining);
		return all;
	}

	public void flush() {
		for (int i = 0; i < this.unflushed.size(); i++) {
			this.unflushed.get(i).flush();
		}
		this.unflushed.clear();
	}

	private void flushBatches() {
		List<TcpConnection> due = List.copyOf(this.batched);
		this.batched.clear();
		due.forEach(TcpConnection::flush);
	}

	public void close() {
		flushBatches();
		this.closed = true;
		if (this.nextSweep != null) {
			this.nextSweep.cancel(false);
		}
		if (this.server != null) {
			ClosedQuietly.close(this.server);
		}
		for (TcpConnection connection : all()) {
			end(connection, CloseReason.UNUSED);
		}
	}

	/** Pauses accepting while the process has no file descriptor, instead of spinning. */
	private final class AcceptFailures extends ChannelInboundHandlerAdapter {

		@Override
		public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
			TcpEndpoint.this.inbound.onDropped(DropReason.NO_FILE_DESCRIPTOR);
			ChannelConfig config = context.channel().config().setAutoRead(false);
			var _ = context.executor().schedule(() -> config.setAutoRead(true), 1, TimeUnit.SECONDS);
		}

	}

}
