package io.gossip.simulator.internal.network;

import java.time.Duration;
import java.util.List;

import io.gossip.Address;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.internal.protocol.UnreachableReason;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the TCP connections between nodes. Frames arrive complete and in order. Lost
 * packets only delay the frames. A connection is refused if the host runs without a
 * process. It times out if the host is down or behind a partition.
 */
public final class ConnectionModel {

	/** How long TCP waits before it repeats a lost SYN for the first time. */
	static final long SYN_RETRY_NANOS = Duration.ofSeconds(1).toNanos();

	/** How long TCP waits before it repeats a lost segment for the first time. */
	static final long RETRANSMISSION_NANOS = Duration.ofMillis(200).toNanos();

	/**
	 * The maximum number of retransmissions of a frame before the connection breaks.
	 * Together they take 12.6 s.
	 */
	private static final int MAX_RETRANSMISSIONS = 6;

	/**
	 * How long a connection must be unused before it may be closed to make room for
	 * another one.
	 */
	private static final long QUIET_NANOS = Duration.ofSeconds(1).toNanos();

	/**
	 * Like {@link #QUIET_NANOS}, but for connections on which the server sent the last
	 * frame. The client then has its answer and rarely needs the connection again.
	 */
	private static final long ANSWERED_NANOS = Duration.ofMillis(150).toNanos();

	private static final int SEGMENT_BYTES = 1400;

	private static final int STEP_CONNECT = 0;

	private static final int STEP_SYN = 1;

	private static final int STEP_OPEN = 2;

	private static final int STEP_REFUSED = 3;

	private static final int STEP_BROKEN = 4;

	private static final int STEP_IDLE = 5;

	private static final int STEP_CLOSED = 6;

	private final EventHeap events;

	private final PacketSlab packets;

	private final Hosts hosts;

	private final Network network;

	private final SeededRandom random;

	private final int maxConnections;

	private final long connectTimeoutNanos;

	private final Slots<Connection> connections = new Slots<>();

	public ConnectionModel(EventHeap events, PacketSlab packets, Hosts hosts, Network network, GossipConfig config,
			long seed) {
		this.events = events;
		this.packets = packets;
		this.hosts = hosts;
		this.network = network;
		this.random = new SeededRandom(seed);
		this.maxConnections = config.get(AdvancedSettings.MAX_CONNECTIONS);
		this.connectTimeoutNanos = config.get(AdvancedSettings.CONNECT_TIMEOUT).toNanos();
	}

	/**
	 * Returns how many connections exist, including closed ones for which events are
	 * still queued.
	 */
	int size() {
		return this.connections.size();
	}

	/** Returns whether a node has an established connection to an address. */
	public boolean isOpen(NetworkNode client, Address to) {
		int host = this.hosts.host(to);
		return client.connections()
			.stream()
			.anyMatch((each) -> each.serverHost == host && !each.isRetired && each.phase == Connection.Phase.OPEN);
	}

	/** Sends a frame, and returns its connection, or null if there can be none. */
	public @Nullable Connection send(long nowNanos, NetworkNode from, Address to, byte[] buffer, int offset,
			int length) {
		int host = this.hosts.host(to);
		Connection connection = (to.port() != Hosts.PORT) ? openedBy(host, from, to) : openedTo(nowNanos, from, host);
		if (connection == null) {
			UnreachableReason why = (to.port() != Hosts.PORT) ? UnreachableReason.BROKEN : UnreachableReason.OVERLOAD;
			unreachable(nowNanos, from, from.epoch(), to, why);
			return null;
		}
		int packet = this.packets.store(buffer, offset, length);
		int direction = (to.port() != Hosts.PORT) ? Connection.FROM_SERVER : Connection.FROM_CLIENT;
		if (connection.phase == Connection.Phase.CONNECTING) {
			connection.waiting.add(packet);
		}
		else {
			transmit(nowNanos, connection, direction, packet);
		}
		return connection;
	}

	/**
	 * Finds the connection that the peer opened from the given address, or null if it is
	 * no longer open.
	 */
	private @Nullable Connection openedBy(int clientHost, NetworkNode server, Address ephemeral) {
		@Nullable NetworkNode client = this.hosts.resident(clientHost);
		if (client == null) {
			return null;
		}
		for (Connection connection : client.connections()) {
			if (connection.ephemeral.port() == ephemeral.port()) {
				boolean ours = connection.serverHost == server.host() && connection.serverEpoch == server.epoch();
				return (ours && connection.phase == Connection.Phase.OPEN) ? connection : null;
			}
		}
		return null;
	}

	private @Nullable Connection openedTo(long nowNanos, NetworkNode client, int host) {
		List<Connection> open = client.connections();
		for (int i = 0; i < open.size(); i++) {
			Connection connection = open.get(i);
			if (connection.serverHost == host && !connection.isRetired) {
				return connection;
			}
		}
		if (!makesRoom(nowNanos, client)) {
			return null;
		}
		Connection connection = new Connection(client, host, client.nextEphemeral(), nowNanos);
		connection.id = this.connections.add(connection);
		open.add(connection);
		connect(nowNanos, connection, 0);
		return connection;
	}

	private void connect(long nowNanos, Connection connection, int attempt) {
		if (attempt > 0 && nowNanos - connection.startedNanos >= this.connectTimeoutNanos) {
			fail(nowNanos, connection, UnreachableReason.TIMEOUT);
			return;
		}
		@Nullable NetworkNode server = this.hosts.resident(connection.serverHost);
		if (server == null || isLostBothWays(connection.client, server)) {
			disturb(connection, server);
			long retryNanos = Math.min(nowNanos + (SYN_RETRY_NANOS << Math.min(attempt, 6)),
					connection.startedNanos + this.connectTimeoutNanos);
			push(retryNanos, connection, STEP_CONNECT, attempt + 1);
			return;
		}
		push(nowNanos + latencyNanos(connection.client, server), connection, STEP_SYN, attempt);
	}

	private static void disturb(Connection connection, @Nullable NetworkNode server) {
		if (server != null) {
			connection.client.disturb();
			server.disturb();
		}
	}

	private boolean isLostBothWays(NetworkNode client, NetworkNode server) {
		if (!server.isHostUp() || this.network.isBlocked(client.index(), server.index())
				|| this.network.isBlocked(server.index(), client.index())) {
			return true;
		}
		return this.random.chance(this.network.links().between(client, server).loss)
				|| this.random.chance(this.network.links().between(server, client).loss);
	}

	private long latencyNanos(NetworkNode from, NetworkNode to) {
		return this.network.links().between(from, to).latencyNanos(this.random);
	}

	/** Handles the connection request when it arrives at the server. */
	private void accept(long nowNanos, Connection connection) {
		@Nullable NetworkNode server = this.hosts.resident(connection.serverHost);
		if (server == null) {
			push(connection.startedNanos + this.connectTimeoutNanos, connection, STEP_CONNECT, 1);
			return;
		}
		long backNanos = nowNanos + latencyNanos(server, connection.client);
		if (!server.isRunning() || server.refusesConnections()) {
			push(backNanos, connection, STEP_REFUSED, 0);
		}
		else if (!makesRoom(nowNanos, server)) {
			push(backNanos, connection, STEP_BROKEN, 0);
		}
		else {
			connection.serverEpoch = server.epoch();
			server.inbound().add(connection);
			push(backNanos, connection, STEP_OPEN, 0);
		}
	}

	/**
	 * Returns whether a process may have one more connection. If it already has the
	 * maximum, this makes room by closing the connection that was unused the longest. If
	 * all connections are in use, it returns false.
	 */
	private boolean makesRoom(long nowNanos, NetworkNode node) {
		if (node.connections().size() + node.inbound().size() < this.maxConnections) {
			return true;
		}
		Connection quietest = quieter(nowNanos, node.inbound(), quieter(nowNanos, node.connections(), null));
		if (quietest == null) {
			return false;
		}
		if (quietest.serverHost == node.host()) {
			breakConnection(nowNanos, quietest, Connection.FROM_CLIENT, UnreachableReason.CLOSED);
		}
		else {
			close(quietest);
		}
		return true;
	}

	private static @Nullable Connection quieter(long nowNanos, List<Connection> candidates, @Nullable Connection best) {
		Connection quietest = best;
		for (Connection connection : candidates) {
			long quietNanos = connection.answered ? ANSWERED_NANOS : QUIET_NANOS;
			// Each open connection has one queued event that checks whether it is idle.
			// If there is no other event, no frame is on its way.
			boolean quiet = connection.phase == Connection.Phase.OPEN && connection.eventsPending <= 1
					&& nowNanos - connection.usedNanos >= quietNanos;
			if (quiet && (quietest == null || connection.usedNanos < quietest.usedNanos)) {
				quietest = connection;
			}
		}
		return quietest;
	}

	private void opened(long nowNanos, Connection connection) {
		connection.enter(Connection.Phase.OPEN);
		connection.usedNanos = nowNanos;
		push(nowNanos + idleTimeoutNanos(connection), connection, STEP_IDLE, 0);
		while (!connection.waiting.isEmpty()) {
			transmit(nowNanos, connection, Connection.FROM_CLIENT, connection.waiting.remove());
		}
	}

	private void transmit(long nowNanos, Connection connection, int direction, int packet) {
		connection.usedNanos = nowNanos;
		connection.answered = direction == Connection.FROM_SERVER;
		@Nullable NetworkNode server = this.hosts.resident(connection.serverHost);
		int length = this.packets.length(packet);
		long arrives = nowNanos + RETRANSMISSION_NANOS;
		if (server != null) {
			NetworkNode from = (direction == Connection.FROM_CLIENT) ? connection.client : server;
			NetworkNode to = (direction == Connection.FROM_CLIENT) ? server : connection.client;
			Link link = this.network.links().between(from, to);
			long departs = connection.departure(direction, nowNanos, link.transmissionNanos(length));
			arrives = departs + link.latencyNanos(this.random) + retransmissionNanos(link.loss, length);
		}
		pushFrame(connection.arrival(direction, arrives), connection, direction, packet, 0);
	}

	/**
	 * Returns how long retransmissions delay a frame. A frame is complete when its last
	 * segment arrives, so the segment that is lost most often decides.
	 */
	private long retransmissionNanos(double loss, int length) {
		if (loss == 0) {
			return 0;
		}
		int worst = 0;
		for (int sent = 0; sent <= length; sent += SEGMENT_BYTES) {
			int losses = 0;
			while (losses < MAX_RETRANSMISSIONS && this.random.chance(loss)) {
				losses++;
			}
			worst = Math.max(worst, losses);
		}
		return ((1L << worst) - 1) * RETRANSMISSION_NANOS;
	}

	/**
	 * Handles the {@link EventKind#CONNECTION} event that was removed from the queue
	 * last.
	 */
	public void onConnectionEvent(long nowNanos) {
		Connection connection = this.connections.get((int) this.events.value());
		int step = this.events.argument() & 0xFF;
		int attempt = this.events.argument() >>> 8;
		connection.eventsPending--;
		if (connection.phase == Connection.Phase.CLOSED) {
			forgetIfDone(connection);
			return;
		}
		switch (step) {
			case STEP_CONNECT -> connect(nowNanos, connection, attempt);
			case STEP_SYN -> accept(nowNanos, connection);
			case STEP_OPEN -> opened(nowNanos, connection);
			case STEP_REFUSED -> fail(nowNanos, connection, UnreachableReason.REFUSED);
			case STEP_CLOSED -> closedByServer(nowNanos, connection);
			case STEP_BROKEN -> fail(nowNanos, connection, UnreachableReason.BROKEN);
			default -> idle(nowNanos, connection);
		}
	}

	private void idle(long nowNanos, Connection connection) {
		long timeoutNanos = idleTimeoutNanos(connection);
		long idleAtNanos = connection.usedNanos + timeoutNanos;
		if (idleAtNanos <= nowNanos && connection.eventsPending == 0) {
			if (timeoutNanos < connection.client.idleTimeoutNanos()) {
				closedByServer(nowNanos, connection);
			}
			else {
				close(connection);
			}
		}
		else {
			push(Math.max(idleAtNanos, nowNanos + RETRANSMISSION_NANOS), connection, STEP_IDLE, 0);
		}
	}

	/** The side with the shorter timeout closes an idle connection. */
	private long idleTimeoutNanos(Connection connection) {
		@Nullable NetworkNode server = this.hosts.resident(connection.serverHost);
		boolean canClose = server != null && server.isHostUp() && !isCut(connection, server, Connection.FROM_SERVER);
		return Math.min(connection.client.idleTimeoutNanos(),
				(server != null && canClose) ? server.idleTimeoutNanos() : Long.MAX_VALUE);
	}

	/**
	 * Handles the {@link EventKind#FRAME} event that was removed from the queue last.
	 * @return whether to deliver the frame now. If not, this method has already dropped
	 * the frame or scheduled another attempt.
	 */
	public boolean onFrameEvent(long nowNanos) {
		Connection connection = this.connections.get((int) (this.events.value() >>> 1));
		int direction = (int) (this.events.value() & 1);
		int attempt = this.events.argument();
		int packet = this.events.packet();
		connection.eventsPending--;
		if (connection.phase == Connection.Phase.CLOSED) {
			this.packets.release(packet);
			forgetIfDone(connection);
			return false;
		}
		if (connection.stalledNanos(direction) > nowNanos) {
			pushFrame(connection.stalledNanos(direction), connection, direction, packet, attempt);
			return false;
		}
		@Nullable NetworkNode server = this.hosts.resident(connection.serverHost);
		NetworkNode receiver = (direction == Connection.FROM_CLIENT) ? server : connection.client;
		if (server == null || receiver == null || isCut(connection, server, direction)
				|| this.packets.length(packet) > receiver.largestFrameBytes()) {
			disturb(connection, server);
			stall(nowNanos, connection, direction, packet, attempt);
			return false;
		}
		if (!reachesProcess(connection, server, direction)) {
			this.packets.release(packet);
			breakConnection(nowNanos, connection, direction, UnreachableReason.CLOSED);
			return false;
		}
		return true;
	}

	/**
	 * Returns the packed address of the sender, as the receiver of a frame sees it.
	 * @param value the value of the frame event, which holds the connection and the
	 * direction
	 */
	public long source(long value) {
		Connection connection = this.connections.get((int) (value >>> 1));
		return this.hosts.packed(((value & 1) == Connection.FROM_CLIENT) ? connection.ephemeral
				: this.hosts.address(connection.serverHost));
	}

	private boolean isCut(Connection connection, NetworkNode server, int direction) {
		NetworkNode from = (direction == Connection.FROM_CLIENT) ? connection.client : server;
		NetworkNode to = (direction == Connection.FROM_CLIENT) ? server : connection.client;
		return !to.isHostUp() || this.network.isBlocked(from.index(), to.index())
				|| this.network.links().between(from, to).loss >= 1;
	}

	private static boolean reachesProcess(Connection connection, NetworkNode server, int direction) {
		return (direction == Connection.FROM_CLIENT) ? server.epoch() == connection.serverEpoch && server.isRunning()
				: connection.client.epoch() == connection.clientEpoch && connection.client.isRunning();
	}

	private void stall(long nowNanos, Connection connection, int direction, int packet, int attempt) {
		if (attempt >= MAX_RETRANSMISSIONS) {
			this.packets.release(packet);
			breakConnection(nowNanos, connection, direction, UnreachableReason.BROKEN);
			return;
		}
		long againNanos = nowNanos + (RETRANSMISSION_NANOS << attempt);
		connection.stall(direction, againNanos);
		pushFrame(againNanos, connection, direction, packet, attempt + 1);
	}

	/**
	 * Closes a connection after a failed delivery and informs the sender, if its process
	 * still runs.
	 */
	private void breakConnection(long nowNanos, Connection connection, int direction, UnreachableReason why) {
		@Nullable NetworkNode server = this.hosts.resident(connection.serverHost);
		if (direction == Connection.FROM_CLIENT) {
			unreachable(nowNanos, connection.client, connection.clientEpoch, this.hosts.address(connection.serverHost),
					connection.isRetired ? UnreachableReason.BROKEN : why);
		}
		else if (server != null) {
			unreachable(nowNanos, server, connection.serverEpoch, connection.ephemeral, UnreachableReason.BROKEN);
		}
		close(connection);
	}

	private void fail(long nowNanos, Connection connection, UnreachableReason why) {
		unreachable(nowNanos, connection.client, connection.clientEpoch,
				this.hosts.unpacked(((long) connection.serverHost << 16) | Hosts.PORT), why);
		close(connection);
	}

	private void unreachable(long atNanos, NetworkNode node, int epoch, Address to, UnreachableReason why) {
		this.events.push(atNanos, EventKind.UNREACHABLE, node.index(), (epoch << 3) | why.ordinal(), PacketSlab.NONE,
				this.hosts.packed(to));
	}

	/** Closes a connection. Neither the client nor the server is informed. */
	void close(Connection connection) {
		@Nullable NetworkNode server = this.hosts.resident(connection.serverHost);
		if (server != null) {
			server.inbound().remove(connection);
		}
		connection.enter(Connection.Phase.CLOSED);
		connection.client.connections().remove(connection);
		while (!connection.waiting.isEmpty()) {
			this.packets.release(connection.waiting.remove());
		}
		forgetIfDone(connection);
	}

	/** Lets the next frame of a process to an address open a new connection. */
	public void disconnect(NetworkNode client, Address to) {
		int host = this.hosts.host(to);
		for (Connection connection : client.connections()) {
			connection.isRetired |= connection.serverHost == host && connection.phase == Connection.Phase.OPEN;
		}
	}

	/**
	 * Closes the connections that a process has accepted, as its kernel or a proxy would.
	 * Their clients are told, unless the host vanishes or a partition is in the way.
	 */
	public void closeAccepted(long nowNanos, NetworkNode server) {
		for (Connection connection : server.inbound()) {
			Link link = this.network.links().between(server, connection.client);
			long arrives = nowNanos + link.latencyNanos(this.random) + retransmissionNanos(link.loss, 0);
			push(connection.arrival(Connection.FROM_SERVER, arrives), connection, STEP_CLOSED, 0);
		}
	}

	private void closedByServer(long nowNanos, Connection connection) {
		@Nullable NetworkNode server = this.hosts.resident(connection.serverHost);
		if (server != null && server.isHostUp() && !isCut(connection, server, Connection.FROM_SERVER)) {
			breakConnection(nowNanos, connection, Connection.FROM_CLIENT, UnreachableReason.CLOSED);
		}
	}

	/** Closes all connections that a process opened. */
	public void closeAll(NetworkNode client) {
		List<Connection> open = client.connections();
		while (!open.isEmpty()) {
			close(open.getLast());
		}
	}

	private void push(long atNanos, Connection connection, int step, int attempt) {
		connection.eventsPending++;
		this.events.push(atNanos, EventKind.CONNECTION, connection.client.index(), (attempt << 8) | step,
				PacketSlab.NONE, connection.id);
	}

	private void pushFrame(long atNanos, Connection connection, int direction, int packet, int attempt) {
		connection.eventsPending++;
		int target = (direction == Connection.FROM_CLIENT) ? connection.serverHost : connection.client.host();
		this.events.push(atNanos, EventKind.FRAME, target, attempt, packet, ((long) connection.id << 1) | direction);
	}

	private void forgetIfDone(Connection connection) {
		if (connection.eventsPending == 0 && connection.id != Connection.FORGOTTEN) {
			this.connections.take(connection.id);
			connection.id = Connection.FORGOTTEN;
		}
	}

}
