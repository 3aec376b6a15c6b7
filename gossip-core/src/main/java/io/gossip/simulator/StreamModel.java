package io.gossip.simulator;

import java.util.List;

import io.gossip.Address;
import io.gossip.config.AdvancedSettings;
import io.gossip.internal.protocol.UnreachableReason;
import io.gossip.simulator.internal.network.EventHeap;
import io.gossip.simulator.internal.network.EventKind;
import io.gossip.simulator.internal.network.PacketSlab;
import io.gossip.simulator.internal.network.SeededRandom;
import io.gossip.simulator.internal.network.Slots;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the TCP connections between nodes. Frames arrive complete and in order. Lost
 * packets only delay the frames. A connection is refused if the host runs without a
 * process. It times out if the host is down or behind a partition.
 */
final class StreamModel {

	/** How long TCP waits before it repeats a lost SYN for the first time. */
	static final long SYN_RETRY_NANOS = 1_000_000_000L;

	/** How long TCP waits before it repeats a lost segment for the first time. */
	static final long RETRANSMISSION_NANOS = 200_000_000L;

	/**
	 * The maximum number of retransmissions of a frame before the stream breaks. Together
	 * they take 12.6 s.
	 */
	private static final int RETRANSMISSIONS_MAX = 6;

	/**
	 * How long a stream must be unused before it may be closed to make room for another
	 * one.
	 */
	private static final long QUIET_NANOS = 1_000_000_000L;

	/**
	 * Like {@link #QUIET_NANOS}, but for streams on which the server sent the last frame.
	 * The client then has its answer and rarely needs the stream again.
	 */
	private static final long ANSWERED_NANOS = 150_000_000L;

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

	private final Slots<Stream> streams = new Slots<>();

	StreamModel(EventHeap events, PacketSlab packets, Hosts hosts, Network network, SimulationSettings settings,
			long seed) {
		this.events = events;
		this.packets = packets;
		this.hosts = hosts;
		this.network = network;
		this.random = new SeededRandom(seed);
		this.maxConnections = settings.config().get(AdvancedSettings.MAX_CONNECTIONS);
		this.connectTimeoutNanos = settings.config().get(AdvancedSettings.CONNECT_TIMEOUT).toNanos();
	}

	/**
	 * Returns how many streams exist, including closed ones for which events are still
	 * queued.
	 */
	int size() {
		return this.streams.size();
	}

	/** Sends a frame, and returns its connection, or null if there can be none. */
	@Nullable Stream send(long nowNanos, SimulatedNode from, Address to, byte[] buffer, int offset, int length) {
		int host = this.hosts.host(to);
		Stream stream = (to.port() != Hosts.PORT) ? openedBy(host, from, to) : openedTo(nowNanos, from, host);
		if (stream == null) {
			UnreachableReason why = (to.port() != Hosts.PORT) ? UnreachableReason.BROKEN : UnreachableReason.OVERLOAD;
			unreachable(nowNanos, from, from.epoch(), to, why);
			return null;
		}
		int packet = this.packets.store(buffer, offset, length);
		int direction = (to.port() != Hosts.PORT) ? Stream.FROM_SERVER : Stream.FROM_CLIENT;
		if (stream.phase == Stream.Phase.CONNECTING) {
			stream.waiting.add(packet);
		}
		else {
			transmit(nowNanos, stream, direction, packet);
		}
		return stream;
	}

	/**
	 * Finds the stream that the peer opened from the given address, or null if it is no
	 * longer open.
	 */
	private @Nullable Stream openedBy(int clientHost, SimulatedNode server, Address ephemeral) {
		@Nullable SimulatedNode client = this.hosts.resident(clientHost);
		if (client == null) {
			return null;
		}
		for (Stream stream : client.streams()) {
			if (stream.ephemeral.port() == ephemeral.port()) {
				boolean ours = stream.serverHost == server.host() && stream.serverEpoch == server.epoch();
				return (ours && stream.phase == Stream.Phase.OPEN) ? stream : null;
			}
		}
		return null;
	}

	private @Nullable Stream openedTo(long nowNanos, SimulatedNode client, int host) {
		List<Stream> open = client.streams();
		for (int i = 0; i < open.size(); i++) {
			Stream stream = open.get(i);
			if (stream.serverHost == host && !stream.isRetired) {
				return stream;
			}
		}
		if (!makesRoom(nowNanos, client)) {
			return null;
		}
		Stream stream = new Stream(client, host, client.nextEphemeral(), nowNanos);
		stream.id = this.streams.add(stream);
		open.add(stream);
		connect(nowNanos, stream, 0);
		return stream;
	}

	private void connect(long nowNanos, Stream stream, int attempt) {
		if (attempt > 0 && nowNanos - stream.startedNanos >= this.connectTimeoutNanos) {
			fail(nowNanos, stream, UnreachableReason.TIMEOUT);
			return;
		}
		@Nullable SimulatedNode server = this.hosts.resident(stream.serverHost);
		if (server == null || isLostBothWays(stream.client, server)) {
			long retryNanos = Math.min(nowNanos + (SYN_RETRY_NANOS << Math.min(attempt, 6)),
					stream.startedNanos + this.connectTimeoutNanos);
			push(retryNanos, stream, STEP_CONNECT, attempt + 1);
			return;
		}
		push(nowNanos + latencyNanos(stream.client, server), stream, STEP_SYN, attempt);
	}

	private boolean isLostBothWays(SimulatedNode client, SimulatedNode server) {
		if (!server.isHostUp() || this.network.isBlocked(client.index(), server.index())
				|| this.network.isBlocked(server.index(), client.index())) {
			return true;
		}
		return this.random.chance(this.network.links().between(client, server).loss)
				|| this.random.chance(this.network.links().between(server, client).loss);
	}

	private long latencyNanos(SimulatedNode from, SimulatedNode to) {
		return this.network.links().between(from, to).latencyNanos(this.random);
	}

	/** Handles the connection request when it arrives at the server. */
	private void accept(long nowNanos, Stream stream) {
		@Nullable SimulatedNode server = this.hosts.resident(stream.serverHost);
		if (server == null) {
			push(stream.startedNanos + this.connectTimeoutNanos, stream, STEP_CONNECT, 1);
			return;
		}
		long backNanos = nowNanos + latencyNanos(server, stream.client);
		if (!server.isRunning() || server.refusesStreams()) {
			push(backNanos, stream, STEP_REFUSED, 0);
		}
		else if (!makesRoom(nowNanos, server)) {
			push(backNanos, stream, STEP_BROKEN, 0);
		}
		else {
			stream.serverEpoch = server.epoch();
			server.inbound().add(stream);
			push(backNanos, stream, STEP_OPEN, 0);
		}
	}

	/**
	 * Returns whether a process may have one more stream. If it already has the maximum,
	 * this makes room by closing the stream that was unused the longest. If all streams
	 * are in use, it returns false.
	 */
	private boolean makesRoom(long nowNanos, SimulatedNode node) {
		if (node.streams().size() + node.inbound().size() < this.maxConnections) {
			return true;
		}
		Stream quietest = quieter(nowNanos, node.inbound(), quieter(nowNanos, node.streams(), null));
		if (quietest == null) {
			return false;
		}
		if (quietest.serverHost == node.host()) {
			breakStream(nowNanos, quietest, Stream.FROM_CLIENT, UnreachableReason.CLOSED);
		}
		else {
			close(quietest);
		}
		return true;
	}

	private static @Nullable Stream quieter(long nowNanos, List<Stream> candidates, @Nullable Stream best) {
		Stream quietest = best;
		for (Stream stream : candidates) {
			long quietNanos = stream.answered ? ANSWERED_NANOS : QUIET_NANOS;
			// Each open stream has one queued event that checks whether it is idle. If
			// there is no other event, no frame is on its way.
			boolean quiet = stream.phase == Stream.Phase.OPEN && stream.eventsPending <= 1
					&& nowNanos - stream.usedNanos >= quietNanos;
			if (quiet && (quietest == null || stream.usedNanos < quietest.usedNanos)) {
				quietest = stream;
			}
		}
		return quietest;
	}

	private void opened(long nowNanos, Stream stream) {
		stream.enter(Stream.Phase.OPEN);
		stream.usedNanos = nowNanos;
		push(nowNanos + idleTimeoutNanos(stream), stream, STEP_IDLE, 0);
		while (!stream.waiting.isEmpty()) {
			transmit(nowNanos, stream, Stream.FROM_CLIENT, stream.waiting.remove());
		}
	}

	private void transmit(long nowNanos, Stream stream, int direction, int packet) {
		stream.usedNanos = nowNanos;
		stream.answered = direction == Stream.FROM_SERVER;
		@Nullable SimulatedNode server = this.hosts.resident(stream.serverHost);
		int length = this.packets.length(packet);
		long arrives = nowNanos + RETRANSMISSION_NANOS;
		if (server != null) {
			SimulatedNode from = (direction == Stream.FROM_CLIENT) ? stream.client : server;
			SimulatedNode to = (direction == Stream.FROM_CLIENT) ? server : stream.client;
			Link link = this.network.links().between(from, to);
			long departs = stream.departure(direction, nowNanos, link.transmissionNanos(length));
			arrives = departs + link.latencyNanos(this.random) + retransmissionNanos(link.loss, length);
		}
		pushFrame(stream.arrival(direction, arrives), stream, direction, packet, 0);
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
			while (losses < RETRANSMISSIONS_MAX && this.random.chance(loss)) {
				losses++;
			}
			worst = Math.max(worst, losses);
		}
		return ((1L << worst) - 1) * RETRANSMISSION_NANOS;
	}

	/**
	 * Handles the {@link EventKind#STREAM} event that was removed from the queue last.
	 */
	void onStreamEvent(long nowNanos) {
		Stream stream = this.streams.get((int) this.events.value());
		int step = this.events.argument() & 0xFF;
		int attempt = this.events.argument() >>> 8;
		stream.eventsPending--;
		if (stream.phase == Stream.Phase.CLOSED) {
			forgetIfDone(stream);
			return;
		}
		switch (step) {
			case STEP_CONNECT -> connect(nowNanos, stream, attempt);
			case STEP_SYN -> accept(nowNanos, stream);
			case STEP_OPEN -> opened(nowNanos, stream);
			case STEP_REFUSED -> fail(nowNanos, stream, UnreachableReason.REFUSED);
			case STEP_CLOSED -> closedByServer(nowNanos, stream);
			case STEP_BROKEN -> fail(nowNanos, stream, UnreachableReason.BROKEN);
			default -> idle(nowNanos, stream);
		}
	}

	private void idle(long nowNanos, Stream stream) {
		long timeoutNanos = idleTimeoutNanos(stream);
		long idleAtNanos = stream.usedNanos + timeoutNanos;
		if (idleAtNanos <= nowNanos && stream.eventsPending == 0) {
			if (timeoutNanos < stream.client.idleTimeoutNanos()) {
				closedByServer(nowNanos, stream);
			}
			else {
				close(stream);
			}
		}
		else {
			push(Math.max(idleAtNanos, nowNanos + RETRANSMISSION_NANOS), stream, STEP_IDLE, 0);
		}
	}

	/** The side with the shorter timeout closes an idle connection. */
	private long idleTimeoutNanos(Stream stream) {
		@Nullable SimulatedNode server = this.hosts.resident(stream.serverHost);
		boolean canClose = server != null && server.isHostUp() && !isCut(stream, server, Stream.FROM_SERVER);
		return Math.min(stream.client.idleTimeoutNanos(),
				(server != null && canClose) ? server.idleTimeoutNanos() : Long.MAX_VALUE);
	}

	/**
	 * Handles the {@link EventKind#FRAME} event that was removed from the queue last.
	 * @return whether to deliver the frame now. If not, this method has already dropped
	 * the frame or scheduled another attempt.
	 */
	boolean onFrameEvent(long nowNanos) {
		Stream stream = this.streams.get((int) (this.events.value() >>> 1));
		int direction = (int) (this.events.value() & 1);
		int attempt = this.events.argument();
		int packet = this.events.packet();
		stream.eventsPending--;
		if (stream.phase == Stream.Phase.CLOSED) {
			this.packets.release(packet);
			forgetIfDone(stream);
			return false;
		}
		if (stream.stalledNanos(direction) > nowNanos) {
			pushFrame(stream.stalledNanos(direction), stream, direction, packet, attempt);
			return false;
		}
		@Nullable SimulatedNode server = this.hosts.resident(stream.serverHost);
		if (server == null || isCut(stream, server, direction)) {
			stall(nowNanos, stream, direction, packet, attempt);
			return false;
		}
		if (!reachesProcess(stream, server, direction)) {
			this.packets.release(packet);
			breakStream(nowNanos, stream, direction, UnreachableReason.CLOSED);
			return false;
		}
		return true;
	}

	/**
	 * Returns the packed address of the sender, as the receiver of a frame sees it.
	 * @param value the value of the frame event, which holds the stream and the direction
	 */
	long source(long value) {
		Stream stream = this.streams.get((int) (value >>> 1));
		return this.hosts
			.packed(((value & 1) == Stream.FROM_CLIENT) ? stream.ephemeral : this.hosts.address(stream.serverHost));
	}

	private boolean isCut(Stream stream, SimulatedNode server, int direction) {
		SimulatedNode from = (direction == Stream.FROM_CLIENT) ? stream.client : server;
		SimulatedNode to = (direction == Stream.FROM_CLIENT) ? server : stream.client;
		return !to.isHostUp() || this.network.isBlocked(from.index(), to.index())
				|| this.network.links().between(from, to).loss >= 1;
	}

	private static boolean reachesProcess(Stream stream, SimulatedNode server, int direction) {
		return (direction == Stream.FROM_CLIENT) ? server.epoch() == stream.serverEpoch && server.isRunning()
				: stream.client.epoch() == stream.clientEpoch && stream.client.isRunning();
	}

	private void stall(long nowNanos, Stream stream, int direction, int packet, int attempt) {
		if (attempt >= RETRANSMISSIONS_MAX) {
			this.packets.release(packet);
			breakStream(nowNanos, stream, direction, UnreachableReason.BROKEN);
			return;
		}
		long againNanos = nowNanos + (RETRANSMISSION_NANOS << attempt);
		stream.stall(direction, againNanos);
		pushFrame(againNanos, stream, direction, packet, attempt + 1);
	}

	/**
	 * Closes a stream after a failed delivery and informs the sender, if its process
	 * still runs.
	 */
	private void breakStream(long nowNanos, Stream stream, int direction, UnreachableReason why) {
		@Nullable SimulatedNode server = this.hosts.resident(stream.serverHost);
		if (direction == Stream.FROM_CLIENT) {
			unreachable(nowNanos, stream.client, stream.clientEpoch, this.hosts.address(stream.serverHost),
					stream.isRetired ? UnreachableReason.BROKEN : why);
		}
		else if (server != null) {
			unreachable(nowNanos, server, stream.serverEpoch, stream.ephemeral, UnreachableReason.BROKEN);
		}
		close(stream);
	}

	private void fail(long nowNanos, Stream stream, UnreachableReason why) {
		unreachable(nowNanos, stream.client, stream.clientEpoch,
				this.hosts.unpacked(((long) stream.serverHost << 16) | Hosts.PORT), why);
		close(stream);
	}

	private void unreachable(long atNanos, SimulatedNode node, int epoch, Address to, UnreachableReason why) {
		this.events.push(atNanos, EventKind.UNREACHABLE, node.index(), (epoch << 3) | why.ordinal(), PacketSlab.NONE,
				this.hosts.packed(to));
	}

	/** Closes a stream. Neither the client nor the server is informed. */
	void close(Stream stream) {
		@Nullable SimulatedNode server = this.hosts.resident(stream.serverHost);
		if (server != null) {
			server.inbound().remove(stream);
		}
		stream.enter(Stream.Phase.CLOSED);
		stream.client.streams().remove(stream);
		while (!stream.waiting.isEmpty()) {
			this.packets.release(stream.waiting.remove());
		}
		forgetIfDone(stream);
	}

	/** Lets the next frame of a process to an address open a new stream. */
	void disconnect(SimulatedNode client, Address to) {
		int host = this.hosts.host(to);
		for (Stream stream : client.streams()) {
			stream.isRetired |= stream.serverHost == host && stream.phase == Stream.Phase.OPEN;
		}
	}

	/**
	 * Closes the streams that a process has accepted, as its kernel or a proxy would.
	 * Their clients are told, unless the host vanishes or a partition is in the way.
	 */
	void closeAccepted(long nowNanos, SimulatedNode server) {
		for (Stream stream : server.inbound()) {
			Link link = this.network.links().between(server, stream.client);
			long arrives = nowNanos + link.latencyNanos(this.random) + retransmissionNanos(link.loss, 0);
			push(stream.arrival(Stream.FROM_SERVER, arrives), stream, STEP_CLOSED, 0);
		}
	}

	private void closedByServer(long nowNanos, Stream stream) {
		@Nullable SimulatedNode server = this.hosts.resident(stream.serverHost);
		if (server != null && server.isHostUp() && !isCut(stream, server, Stream.FROM_SERVER)) {
			breakStream(nowNanos, stream, Stream.FROM_CLIENT, UnreachableReason.CLOSED);
		}
	}

	/** Closes all streams that a process opened. */
	void closeAll(SimulatedNode client) {
		List<Stream> open = client.streams();
		while (!open.isEmpty()) {
			close(open.get(open.size() - 1));
		}
	}

	private void push(long atNanos, Stream stream, int step, int attempt) {
		stream.eventsPending++;
		this.events.push(atNanos, EventKind.STREAM, stream.client.index(), (attempt << 8) | step, PacketSlab.NONE,
				stream.id);
	}

	private void pushFrame(long atNanos, Stream stream, int direction, int packet, int attempt) {
		stream.eventsPending++;
		int target = (direction == Stream.FROM_CLIENT) ? stream.serverHost : stream.client.host();
		this.events.push(atNanos, EventKind.FRAME, target, attempt, packet, ((long) stream.id << 1) | direction);
	}

	private void forgetIfDone(Stream stream) {
		if (stream.eventsPending == 0 && stream.id != Stream.FORGOTTEN) {
			this.streams.take(stream.id);
			stream.id = Stream.FORGOTTEN;
		}
	}

}
