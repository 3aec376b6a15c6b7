package io.gossip.simulator.internal.world;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.ObjLongConsumer;

import io.gossip.Address;
import io.gossip.ClusterEvent;
import io.gossip.Member;
import io.gossip.NodeId;
import io.gossip.NodePhase;
import io.gossip.Zone;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.protocol.Effects;
import io.gossip.internal.protocol.GossipMessage;
import io.gossip.internal.protocol.UnreachableReason;
import io.gossip.internal.protocol.engine.EngineSetup;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.internal.protocol.membership.MemberInterner;
import io.gossip.internal.protocol.wire.PacketScratch;
import io.gossip.internal.runtime.Inbound;
import io.gossip.simulator.internal.network.Connection;
import io.gossip.simulator.internal.network.ConnectionModel;
import io.gossip.simulator.internal.network.EventHeap;
import io.gossip.simulator.internal.network.EventKind;
import io.gossip.simulator.internal.network.Hosts;
import io.gossip.simulator.internal.network.Input;
import io.gossip.simulator.internal.network.Links;
import io.gossip.simulator.internal.network.Network;
import io.gossip.simulator.internal.network.NetworkEncryption;
import io.gossip.simulator.internal.network.NetworkNode;
import io.gossip.simulator.internal.network.PacketSlab;
import io.gossip.simulator.internal.network.SeededRandom;
import io.gossip.simulator.internal.network.Slots;
import io.gossip.simulator.internal.network.TraceHash;
import io.gossip.simulator.internal.statistics.ObservedNode;
import io.gossip.simulator.internal.statistics.Statistics;
import org.jspecify.annotations.Nullable;

/**
 * Runs a simulation. Takes the events from the queue in the order of their virtual time,
 * and passes each to the node that it concerns.
 */
public final class World {

	/** The maximum number of datagrams that wait for a paused or slow process. */
	private static final int MAX_DATAGRAMS_WAITING = 256;

	/** The number of waiting packets that a process handles before its timers run. */
	private static final int WORK_BATCH = 16;

	private static final UnreachableReason[] REASONS = UnreachableReason.values();

	private final SimulationSettings settings;

	private final EventHeap events = new EventHeap();

	private final PacketSlab packets;

	private final Hosts hosts = new Hosts();

	private final Network network;

	private final ConnectionModel connections;

	private final Statistics statistics;

	private final TraceHash trace = new TraceHash();

	private final MemberInterner interner;

	private final PacketScratch scratch;

	private final SeededRandom instances;

	private final List<Node> nodes = new ArrayList<>();

	private final Zone[] zones;

	private final List<Invariant> invariants = new ArrayList<>();

	private final EventDelivery delivery;

	private final Slots<Runnable> script = new Slots<>();

	private long nowNanos;

	private long eventsDone;

	/** The failure that ended the run. A runtime may have caught it on its way up. */
	private @Nullable Throwable abortCause;

	/** How many calls wait in {@link #runUntil}. */
	private int waits;

	private Threads threads = new Threads() {
	};

	private final LivelockGuard livelockGuard = new LivelockGuard();

	private BiConsumer<Node, GossipMessage> messageListener = (node, message) -> {
	};

	public World(SimulationSettings settings) {
		this.settings = settings;
		this.packets = new PacketSlab();
		Links links = new Links(settings.zones(), settings.withinZone(), settings.betweenZones());
		NetworkEncryption encryption = new NetworkEncryption(settings.encryptsDatagrams(), this.packets, stream(5));
		this.network = new Network(this.events, this.packets, this.hosts, links, encryption, stream(1));
		this.connections = new ConnectionModel(this.events, this.packets, this.hosts, this.network, settings.config(),
				stream(2));
		this.instances = new SeededRandom(stream(3));
		this.delivery = new EventDelivery(this);
		// With many more positions than members, few members share a position and replace
		// each other.
		this.interner = new MemberInterner(Math.max(1024, 32 * settings.nodes()));
		this.scratch = new PacketScratch(settings.config().get(AdvancedSettings.MAX_FRAME_SIZE));
		this.zones = new Zone[settings.zones()];
		for (int i = 0; i < this.zones.length; i++) {
			this.zones[i] = (this.zones.length == 1) ? Zone.NONE : new Zone("zone-" + i);
		}
		this.statistics = new Statistics(this::nowNanos, this.hosts, this.network, List.of(this.zones),
				settings.nodes());
	}

	private long stream(long number) {
		return SeededRandom.derive(SeededRandom.shifted(this.settings.seed()), number);
	}

	public Node addNode() {
		int index = this.nodes.size();
		Node node = new Node(this, index, index % this.zones.length, this.instances.nextLong() >> 2);
		this.nodes.add(node);
		this.statistics.register(node);
		this.network.placeInPartitions(node);
		return node;
	}

	/**
	 * Processes the next event, unless it is after the limit.
	 * @return whether an event was processed
	 */
	public boolean step(long limitNanos) {
		if (this.events.isEmpty() || this.events.nextTimeNanos() > limitNanos) {
			this.nowNanos = Math.max(this.nowNanos, limitNanos);
			return false;
		}
		this.events.pop();
		if (this.events.timeNanos() < this.nowNanos) {
			throw failure("time ran backwards to " + SimulationFailure.seconds(this.events.timeNanos()), null);
		}
		this.nowNanos = this.events.timeNanos();
		this.eventsDone++;
		dispatch();
		if (this.abortCause != null) {
			Throwable failure = this.abortCause;
			this.abortCause = (this.waits > 0) ? failure : null;
			if (failure instanceof Error error) {
				throw error;
			}
			throw (RuntimeException) failure;
		}
		return true;
	}

	public void setThreads(Threads threads) {
		this.threads = threads;
	}

	Threads threads() {
		return this.threads;
	}

	/** Processes events for a call that blocks, until it is done or the time is up. */
	void runUntil(BooleanSupplier isDone, long timeoutNanos) {
		long limitNanos = this.nowNanos + Math.min(timeoutNanos, Long.MAX_VALUE / 2);
		this.waits++;
		try {
			boolean hasMore = true;
			while (hasMore && !isDone.getAsBoolean()) {
				hasMore = step(limitNanos);
			}
		}
		catch (RuntimeException | Error ex) {
			// The caller may be a listener, whose exceptions are only logged.
			this.abortCause = ex;
			throw ex;
		}
		finally {
			this.waits--;
		}
	}

	/**
	 * Runs a task of a node's runtime now, or when its paused or slow process gets to it.
	 */
	void runOn(Node node, Runnable task) {
		input(node, EventKind.ACTION, this.script.add(task), PacketSlab.NONE, 0);
	}

	/**
	 * Discards an input of a process that has stopped. The runtime outlives its tasks.
	 */
	void discard(Input input) {
		release(input.packet());
		if (input.kind() == EventKind.ACTION) {
			at(this.nowNanos, this.script.take(input.argument()));
		}
	}

	private void dispatch() {
		EventKind kind = this.events.kind();
		int target = this.events.target();
		int argument = this.events.argument();
		int packet = this.events.packet();
		long value = this.events.value();
		this.trace.add(this.nowNanos);
		this.trace.add(((long) target << 32) | ((long) kind.ordinal() << 28) | argument);
		if (packet != PacketSlab.NONE) {
			this.trace.addBytes(this.packets.bytes(packet), this.packets.length(packet));
		}
		switch (kind) {
			case DATAGRAM -> arrive(target, kind, argument, packet, 0);
			case FRAME -> {
				if (this.connections.onFrameEvent(this.nowNanos)) {
					arrive(target, kind, 0, packet, this.connections.source(value));
				}
			}
			case CONNECTION -> this.connections.onConnectionEvent(this.nowNanos);
			case UNREACHABLE -> {
				Node node = this.nodes.get(target);
				if (node.epoch() == argument >> 3) {
					input(node, kind, argument & 7, PacketSlab.NONE, value);
				}
			}
			case TIMER -> timer(this.nodes.get(target), argument);
			case WORK -> work(this.nodes.get(target), argument);
			case ACTION -> this.script.take(argument).run();
		}
	}

	private void arrive(int host, EventKind kind, int argument, int packet, long value) {
		@Nullable NetworkNode resident = this.hosts.resident(host);
		if (resident == null || !resident.isRunning()) {
			this.packets.release(packet);
			return;
		}
		input(this.nodes.get(resident.index()), kind, argument, packet, value);
	}

	private void input(Node node, EventKind kind, int argument, int packet, long value) {
		if (!node.mustQueue()) {
			process(node, kind, argument, packet, value, this.nowNanos);
			return;
		}
		if (kind == EventKind.DATAGRAM && node.inputs().size() >= MAX_DATAGRAMS_WAITING) {
			release(packet);
			return;
		}
		node.inputs().add(new Input(kind, argument, packet, value, this.nowNanos));
		node.scheduleWork();
	}

	void scheduleWork(Node node, long delayNanos) {
		this.events.push(this.nowNanos + delayNanos, EventKind.WORK, node.index(), node.epoch(), PacketSlab.NONE, 0);
	}

	private void work(Node node, int epoch) {
		if (node.epoch() != epoch) {
			return;
		}
		node.workStarted();
		int batch = (node.isSlow()) ? 1 : WORK_BATCH;
		while (batch-- > 0 && node.isResponsive() && !node.inputs().isEmpty()) {
			Input input = node.inputs().remove();
			process(node, input.kind(), input.argument(), input.packet(), input.value(), input.arrivedNanos());
		}
		node.scheduleWork();
	}

	private void timer(Node node, int epoch) {
		if (node.epoch() != epoch || node.timerNanos() != this.nowNanos) {
			return;
		}
		node.timerNanos(Long.MAX_VALUE);
		if (!node.isResponsive() || node.runtime() != null) {
			return;
		}
		long deadline = node.engine().nextDeadline();
		if (deadline == GossipEngine.NO_DEADLINE) {
			return;
		}
		if (deadline - node.clock().localNanos(this.nowNanos) > 0) {
			arm(node);
			return;
		}
		fail(this.livelockGuard.onTimerStep(this.nowNanos, node));
		if (node.isSlow()) {
			node.timerWaits(true);
			input(node, EventKind.TIMER, 0, PacketSlab.NONE, 0);
		}
		else {
			process(node, EventKind.TIMER, 0, PacketSlab.NONE, 0, this.nowNanos);
		}
	}

	/**
	 * Schedules the next timer of a node, unless an earlier one is scheduled or waits in
	 * the queue of a slow process.
	 */
	void arm(Node node) {
		long deadline = node.engine().nextDeadline();
		if (deadline == GossipEngine.NO_DEADLINE || !node.isResponsive() || node.timerWaits()
				|| node.runtime() != null) {
			return;
		}
		long atNanos = node.clock().worldNanos(deadline, this.nowNanos);
		if (atNanos < node.timerNanos()) {
			node.timerNanos(atNanos);
			this.events.push(atNanos, EventKind.TIMER, node.index(), node.epoch(), PacketSlab.NONE, 0);
		}
	}

	private void process(Node node, EventKind kind, int argument, int arrived, long value, long arrivedNanos) {
		if (kind == EventKind.ACTION) {
			this.script.take(argument).run();
			return;
		}
		int packet = (kind == EventKind.DATAGRAM)
				? this.network.decrypt(this.nowNanos, node, argument, arrived, node.counters()) : arrived;
		// Stop if the node refuses the datagram, for example because it lacks the key.
		if (packet != arrived && packet == PacketSlab.NONE) {
			return;
		}
		for (int i = 0; packet != PacketSlab.NONE && i < this.invariants.size(); i++) {
			this.invariants.get(i)
				.onReceive(this, node, kind == EventKind.DATAGRAM, this.packets.bytes(packet),
						this.packets.length(packet), arrivedNanos);
		}
		SimulatedRuntime runtime = node.runtime();
		if (runtime != null) {
			runtime.receive((inbound) -> receive(inbound, kind, argument, packet, value));
		}
		else {
			drive(node, kind, argument, packet, value);
		}
		release(packet);
		afterStep(node);
	}

	private void receive(Inbound inbound, EventKind kind, int argument, int packet, long value) {
		switch (kind) {
			case DATAGRAM -> inbound.onDatagram(this.hosts.address(argument), this.packets.bytes(packet), 0,
					this.packets.length(packet));
			case FRAME ->
				inbound.onFrame(this.hosts.unpacked(value), this.packets.bytes(packet), 0, this.packets.length(packet));
			case UNREACHABLE -> inbound.onUnreachable(this.hosts.unpacked(value), REASONS[argument]);
			default -> {
				// A timer from before the runtime took over, which has set its own.
			}
		}
	}

	/** Passes an input straight to the engine of a node without a runtime. */
	private void drive(Node node, EventKind kind, int argument, int packet, long value) {
		GossipEngine engine = node.engine();
		long local = node.clock().localNanos(this.nowNanos);
		try {
			switch (kind) {
				case DATAGRAM -> engine.onDatagram(local, this.hosts.address(argument), this.packets.bytes(packet), 0,
						this.packets.length(packet));
				case FRAME -> engine.onFrame(local, this.hosts.unpacked(value), this.packets.bytes(packet), 0,
						this.packets.length(packet));
				case UNREACHABLE -> engine.onUnreachable(local, this.hosts.unpacked(value), REASONS[argument]);
				default -> {
					node.timerWaits(false);
					engine.onTimer(local);
				}
			}
		}
		catch (RuntimeException ex) {
			throw failure(node.name() + " failed to handle " + kind + ": " + ex, ex);
		}
	}

	/** Checks the invariants, and delivers the events of a node that has made a step. */
	void afterStep(Node node) {
		if (!node.isRunning() || node.phase() == NodePhase.STOPPED) {
			// A runtime also has tasks before its engine starts and after it has stopped.
			this.delivery.run();
			return;
		}
		for (int i = 0; i < this.invariants.size(); i++) {
			fail(this.invariants.get(i).afterStep(this, node));
		}
		arm(node);
		this.delivery.run();
		if (node.isRunning() && node.stopsWhenLeft() && node.phase() == NodePhase.LEFT) {
			node.crash();
		}
	}

	/** Returns the configuration with which a node starts. */
	GossipConfig configOf(Node node) {
		GossipConfig.Builder builder = this.settings.config().toBuilder();
		builder.set(Settings.HTTP_HOST, this.settings.config().find(Settings.HTTP_HOST).orElse(LoopbackHost.NAME));
		this.settings.nodeConfig().accept(node, builder);
		return builder.set(Settings.NODE_NAME, node.name()).set(Settings.ZONE, node.zone().name()).build();
	}

	GossipEngine newEngine(Node node, NodeId id, String name, GossipConfig config, Effects effects) {
		SeededRandom random = new SeededRandom(stream((long) node.epoch() << 32 | node.index() + 16L));
		this.statistics.starting(node);
		return this.settings.engines()
			.apply(new EngineSetup(config, id, this.instances.nextInt(), name, node.address(), random, this.interner,
					effects, node.counters(), this.scratch));
	}

	/** Returns the current addresses of the seeds, as a name lookup would. */
	List<Address> seeds() {
		return this.nodes.subList(0, this.settings.seeds()).stream().map(Node::address).toList();
	}

	/** Passes the current addresses of the seeds to a node, as a name lookup would. */
	void joinSeeds(Node node) {
		node.engine().join(node.clock().localNanos(this.nowNanos), seeds());
		afterStep(node);
	}

	public void startConverged() {
		this.nodes.forEach(Node::create);
		List<Member> members = this.nodes.stream().map((node) -> this.interner.intern(node.engine().self())).toList();
		for (Node node : this.nodes) {
			node.startConverged(seeds(), members);
			this.statistics.knowsAll(node, members.size() - 1);
			afterStep(node);
		}
		this.nodes.forEach(Node::startRuntime);
	}

	/** Answers an engine without a runtime that has asked for its seeds. */
	void lookUpSeeds(Node node) {
		int epoch = node.epoch();
		at(this.nowNanos, () -> runOn(node, () -> {
			if (node.epoch() == epoch && node.runtime() == null) {
				joinSeeds(node);
			}
		}));
	}

	/** Calls the engine of a node with the current time of the node's clock. */
	void tell(Node node, ObjLongConsumer<GossipEngine> input) {
		input.accept(node.engine(), node.clock().localNanos(this.nowNanos));
		afterStep(node);
	}

	void stopping(Node node) {
		for (Invariant invariant : this.invariants) {
			invariant.beforeStop(this, node);
		}
		this.connections.closeAll(node);
		this.connections.closeAccepted(this.nowNanos, node);
		this.statistics.stopping(node);
	}

	void release(int packet) {
		if (packet != PacketSlab.NONE) {
			this.packets.release(packet);
		}
	}

	public void sendDatagram(Node node, Address to, byte[] buffer, int offset, int length) {
		for (int i = 0; i < this.invariants.size(); i++) {
			fail(this.invariants.get(i).onSend(this, node, true, buffer, offset, length));
		}
		this.network.send(this.nowNanos, node, to, buffer, offset, length);
	}

	public @Nullable Connection sendFrame(Node node, Address to, byte[] buffer, int offset, int length) {
		for (int i = 0; i < this.invariants.size(); i++) {
			fail(this.invariants.get(i).onSend(this, node, false, buffer, offset, length));
		}
		return this.connections.send(this.nowNanos, node, to, buffer, offset, length);
	}

	/** Broadcasts a message. Returns whether the node accepted it. */
	public boolean broadcast(Node node, byte[] body) {
		boolean isSent = node.engine().broadcast(node.clock().localNanos(this.nowNanos), body) == null;
		afterStep(node);
		return isSent;
	}

	public void onMessage(BiConsumer<Node, GossipMessage> listener) {
		this.messageListener = listener;
	}

	void delivered(Node node, GossipMessage message) {
		this.messageListener.accept(node, message);
	}

	void emitted(Node node, ClusterEvent event) {
		this.delivery.add(node, event);
	}

	public void at(long atNanos, Runnable action) {
		this.events.push(Math.max(atNanos, this.nowNanos), EventKind.ACTION, 0, this.script.add(action),
				PacketSlab.NONE, 0);
	}

	public SimulationFailure failure(String violation, @Nullable Throwable cause) {
		return new SimulationFailure(this.settings.scenario(), this.settings.seed(), this.settings.command(),
				this.nowNanos, violation, cause);
	}

	/** Returns a failure to throw, which ends the run even if a runtime catches it. */
	SimulationFailure abort(String violation, @Nullable Throwable cause) {
		SimulationFailure failure = (this.abortCause instanceof SimulationFailure first) ? first
				: failure(violation, cause);
		this.abortCause = failure;
		return failure;
	}

	/** Throws a failure, which ends the run, unless the violation is null. */
	void fail(@Nullable String violation) {
		if (violation != null) {
			throw abort(violation, null);
		}
	}

	public long nowNanos() {
		return this.nowNanos;
	}

	public long eventsDone() {
		return this.eventsDone;
	}

	public SimulationSettings settings() {
		return this.settings;
	}

	public Hosts hosts() {
		return this.hosts;
	}

	public Network network() {
		return this.network;
	}

	public ConnectionModel connections() {
		return this.connections;
	}

	public Statistics statistics() {
		return this.statistics;
	}

	public TraceHash trace() {
		return this.trace;
	}

	public List<Node> nodes() {
		return this.nodes;
	}

	/**
	 * Returns the node with the given identity, or null if it is not part of this world.
	 */
	public @Nullable Node node(NodeId id) {
		ObservedNode node = this.statistics.nodeOf(id);
		return (node != null) ? this.nodes.get(node.index()) : null;
	}

	public Zone zone(int index) {
		return this.zones[index];
	}

	public List<Invariant> invariants() {
		return this.invariants;
	}

	public List<SimulationListener> listeners() {
		return this.delivery.listeners();
	}

	public SeededRandom randomStream(long number) {
		return new SeededRandom(stream(number));
	}

}
