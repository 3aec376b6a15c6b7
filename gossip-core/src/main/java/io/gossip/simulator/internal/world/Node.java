package io.gossip.simulator.internal.world;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

import io.gossip.Address;
import io.gossip.ClusterEvent;
import io.gossip.ClusterView;
import io.gossip.GossipCluster;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.NodePhase;
import io.gossip.Zone;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.SeedProvider;
import io.gossip.config.Settings;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.feature.values.ValueStoreLocations;
import io.gossip.internal.protocol.MemberMetadata;
import io.gossip.internal.protocol.engine.EngineSetup;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.node.GossipNode;
import io.gossip.simulator.internal.network.Connection;
import io.gossip.simulator.internal.network.Input;
import io.gossip.simulator.internal.network.NetworkNode;
import io.gossip.simulator.internal.network.NodeClock;
import io.gossip.simulator.internal.statistics.ObservedNode;
import org.jspecify.annotations.Nullable;

/**
 * A simulated node, which has four parts. A test injects faults through the methods of
 * this class, and attaches application code to {@link #cluster()}.
 * <ul>
 * <li>The <em>host</em> is the machine, with its address, clock and firewall.</li>
 * <li>The <em>process</em> is one execution of the program on the host.</li>
 * <li>The <em>engine</em> is the real protocol code. Each process gets a new engine, and
 * the node counts as running while it has one.</li>
 * <li>The <em>runtime</em> is the real code between the engine and the application. It is
 * optional, and is created by {@link #gossipNode()} or {@code install}. Unlike a real
 * runtime, it outlives the process, so that subscriptions survive a restart. Without a
 * runtime, the {@link World} drives the engine directly.</li>
 * </ul>
 *
 * <p>
 * A node is in one of these states:
 * <ul>
 * <li><em>Stopped</em>: the host is up and refuses connections, because there is no
 * process. This is the initial state. {@link #crash()} ends the process at once, and
 * {@link #leave()} ends it when the node has left the cluster.</li>
 * <li><em>Vanished</em>: {@link #vanish()} has ended the process and powered off the
 * host, so that connections time out.</li>
 * <li><em>Booted</em>: the process exists, but has no engine yet. {@link #start()} and
 * the restart methods lead from stopped or vanished through this state to running.</li>
 * <li><em>Running</em>: the engine handles inputs, such as packets. After {@link #slow},
 * each input takes time, and the others wait in a queue.</li>
 * <li><em>Paused</em>: the engine exists, but its inputs and timers wait. This state
 * lasts from {@link #pause()} until {@link #resume()}, the end of a timed pause, or the
 * end of the process.</li>
 * </ul>
 *
 * <p>
 * The end of a process discards its queued inputs and its timer. The {@link #epoch()}
 * grows whenever a process begins or ends, so that an event for an earlier process can be
 * recognized. Slowness and the settings of the clock and the firewall survive a restart.
 */
public final class Node implements ObservedNode {

	private static final int EPHEMERAL_FIRST = 32768;

	private static final int EPHEMERAL_COUNT = 28000;

	private final World world;

	private final int index;

	private final String name;

	private final NodeId id;

	private final int zoneIndex;

	private final NodeEffects effects;

	private final List<Connection> connections = new ArrayList<>(2);

	private final List<Connection> inbound = new ArrayList<>(0);

	private final List<RecordedEvent> recorded = new ArrayList<>(0);

	private final List<Consumer<ClusterEvent>> listeners = new ArrayList<>(0);

	private final ArrayDeque<Input> inputs = new ArrayDeque<>(1);

	private final NodeClock clock;

	private Duration clockOffset = Duration.ZERO;

	private int host;

	private @Nullable GossipEngine engine;

	private @Nullable SimulatedRuntime runtime;

	private GossipConfig config;

	private boolean isEncrypted;

	private Counters counters;

	private boolean isBooted;

	private int epoch;

	private boolean hostUp = true;

	/** Whether the last process ended together with its host. */
	private boolean hasVanishedRunning;

	private boolean refusesConnections;

	private int largestFrameBytes = Integer.MAX_VALUE;

	private boolean stopsWhenLeft;

	private final ProcessHealth processHealth;

	private final Disturbances disturbances;

	/** Since when the process has been paused, slow or stopped, if it is. */
	private long hinderedSinceNanos;

	/** The start id of the current or last process. */
	private int startId;

	private int keptIncarnation;

	private int keptContentVersion;

	private long serviceNanos;

	private boolean workScheduled;

	private long timerNanos = Long.MAX_VALUE;

	private boolean timerWaits;

	private int ephemeralsUsed;

	Node(World world, int index, int zoneIndex, long clockNanos) {
		this.world = world;
		this.index = index;
		this.zoneIndex = zoneIndex;
		this.name = "node-" + index;
		this.id = NodeId.ofName(world.settings().config().get(Settings.CLUSTER), this.name);
		this.config = world.settings().config();
		this.effects = new NodeEffects(world, this);
		this.counters = world.statistics().newCounters();
		this.processHealth = new ProcessHealth(world::nowNanos, this::config);
		this.disturbances = new Disturbances(world::nowNanos);
		this.clock = new NodeClock(world.nowNanos(), clockNanos);
		this.host = world.hosts().add(this);
	}

	@Override
	public int index() {
		return this.index;
	}

	@Override
	public String name() {
		return this.name;
	}

	@Override
	public NodeId id() {
		return this.id;
	}

	@Override
	public int zoneIndex() {
		return this.zoneIndex;
	}

	/** Returns the zero-based index of the node's rack within its zone. */
	public int rackIndex() {
		return this.index / this.world.settings().zones() % this.world.settings().racksPerZone();
	}

	/** Returns the zone, or {@link Zone#NONE} if the simulation has only one. */
	public Zone zone() {
		return this.world.zone(this.zoneIndex);
	}

	/** Returns the current address. */
	public Address address() {
		return this.world.hosts().address(this.host);
	}

	@Override
	public boolean isRunning() {
		return this.engine != null;
	}

	/** Returns whether the process is running and not paused. */
	public boolean isResponsive() {
		return this.engine != null && !this.processHealth.isPaused();
	}

	@Override
	public boolean isHealthy() {
		return isResponsive() && this.serviceNanos == 0 && this.processHealth.isWell();
	}

	@Override
	public boolean mustLive() {
		return this.engine != null && this.serviceNanos == 0 && this.processHealth.mustLive();
	}

	@Override
	public boolean isStaying() {
		return this.engine != null && !this.stopsWhenLeft && this.engine.phase() != NodePhase.LEFT
				&& this.engine.phase() != NodePhase.LEAVING;
	}

	@Override
	public boolean isHostUp() {
		return this.hostUp;
	}

	/** Returns the phase of the node in its lifecycle. */
	public NodePhase phase() {
		return (this.engine != null) ? this.engine.phase() : NodePhase.STOPPED;
	}

	/**
	 * Returns the members that this node sees.
	 * @throws IllegalStateException if the process is not running
	 */
	public ClusterView view() {
		return engine().view();
	}

	/**
	 * Returns the state of another node as this node sees it, or null if it is unknown.
	 */
	public @Nullable MemberState stateOf(Node other) {
		return view().find(other.id()).map((status) -> status.state()).orElse(null);
	}

	/**
	 * Returns the incarnation of a node as this node sees it.
	 * @throws IllegalStateException if this node does not know the other one
	 */
	public long incarnationOf(Node other) {
		return view().find(other.id())
			.orElseThrow(() -> new IllegalStateException(this.name + " does not know " + other.name()))
			.incarnation();
	}

	/** Returns the API for application code. The first call creates the runtime. */
	public GossipCluster cluster() {
		return gossipNode().cluster();
	}

	/**
	 * Returns the node behind {@link #cluster()}, for code that needs its lifecycle or
	 * diagnostics. Once it has been closed, this node cannot start again.
	 * @throws IllegalStateException if the first call is made while the node is paused
	 */
	public GossipNode gossipNode() {
		SimulatedRuntime existing = this.runtime;
		if (existing != null) {
			return existing.gossipNode();
		}
		if (this.processHealth.isPaused()) {
			throw new IllegalStateException(this.name + " is paused: get its cluster before the pause begins");
		}
		this.config = (this.engine != null) ? this.config.toBuilder()
			.set(Settings.METADATA, MemberMetadata.labelsOf(this.engine.self().metadata()))
			.build() : this.world.configOf(this);
		SeedProvider seeds = () -> this.world.seeds().stream().map(Address::toString).toList();
		boolean isOnlySeed = this.index == 0 && this.world.settings().seeds() == 1;
		SimulatedRuntime created = new SimulatedRuntime(this.world, this, this.effects, this.config,
				isOnlySeed ? null : seeds, ValueStoreLocations.NONE, (setup) -> engineFor(setup, this.id, this.name));
		this.runtime = created;
		startRuntime();
		return created.gossipNode();
	}

	/**
	 * Replaces the stopped process with one that has its own name, cluster and seeds. The
	 * standard invariants assume that each node has the identity that the simulation gave
	 * it, so the caller must remove them.
	 * @return the new node, which is not started
	 */
	public GossipNode install(GossipConfig ownConfig, @Nullable SeedProvider seeds) {
		return install(ownConfig, seeds, ValueStoreLocations.NONE);
	}

	/**
	 * Like {@link #install(GossipConfig, SeedProvider)}, for a node that saves its
	 * values.
	 */
	public GossipNode install(GossipConfig ownConfig, @Nullable SeedProvider seeds, ValueStoreLocations locations) {
		if (this.engine != null) {
			throw new IllegalStateException(this.name + " runs already");
		}
		this.config = ownConfig;
		this.counters = this.world.statistics().newCounters();
		this.runtime = new SimulatedRuntime(this.world, this, this.effects, ownConfig, seeds, locations,
				(setup) -> engineFor(setup, setup.id(), setup.name()));
		return this.runtime.gossipNode();
	}

	/**
	 * Lets the runtime take over the engine. Does nothing unless both exist.
	 */
	void startRuntime() {
		if (this.runtime != null && this.engine != null) {
			start(this.runtime);
			// No time passes, but the runtime completes its start.
			this.world.runUntil(() -> false, 0);
		}
	}

	/**
	 * Starts the runtime, and runs the simulation until the engine has begun to join. A
	 * start therefore returns at the same point with and without a runtime.
	 */
	private void start(SimulatedRuntime driver) {
		try {
			driver.runtime().startAfresh();
		}
		catch (IllegalStateException ex) {
			// The runtime is closed, so nothing could drive the engine.
			endProcess();
			throw ex;
		}
		this.world.runUntil(
				() -> !isResponsive() || phase() != NodePhase.STOPPED || driver.runtime().phase() != NodePhase.JOINING,
				Long.MAX_VALUE);
	}

	/** Returns the engine for a run of the runtime: the existing one, or a new one. */
	private GossipEngine engineFor(EngineSetup setup, NodeId memberId, String memberName) {
		if (this.engine == null) {
			createEngine(setup.config(), memberId, memberName);
		}
		this.effects.runtime(setup.effects());
		return engine();
	}

	/** Returns how many timers and tasks the runtime has run, on any of its threads. */
	public long tasksRun() {
		return (this.runtime != null) ? this.runtime.tasksRun() : 0;
	}

	@Nullable SimulatedRuntime runtime() {
		return this.runtime;
	}

	@Override
	public GossipConfig config() {
		return this.config;
	}

	@Override
	public boolean isEncrypted() {
		return this.isEncrypted;
	}

	public Counters counters() {
		return this.counters;
	}

	public GossipEngine engine() {
		if (this.engine == null) {
			throw new IllegalStateException(this.name + " does not run");
		}
		return this.engine;
	}

	/** Returns all events that the node emitted, if the simulation records events. */
	public List<RecordedEvent> events() {
		return Collections.unmodifiableList(this.recorded);
	}

	/** Returns the events of one kind, if the simulation records events. */
	public <E extends ClusterEvent> List<E> events(Class<E> kind) {
		return this.recorded.stream().map(RecordedEvent::event).filter(kind::isInstance).map(kind::cast).toList();
	}

	/**
	 * Adds a listener for the events of this node. The listener is called on the
	 * simulation's thread and stays subscribed across restarts.
	 */
	public void subscribe(Consumer<ClusterEvent> listener) {
		this.listeners.add(listener);
	}

	/** Starts the process at the current address, unless it is already running. */
	public void start() {
		if (this.engine != null) {
			return;
		}
		if (this.runtime != null) {
			start(this.runtime);
		}
		else {
			create();
			this.world.joinSeeds(this);
		}
	}

	/** Starts the created engine with a complete view, so that it need not join. */
	void startConverged(List<Address> seeds, List<Member> members) {
		engine().startConverged(this.clock.localNanos(this.world.nowNanos()), seeds, members);
	}

	/** Creates the engine without starting it. */
	void create() {
		if (this.engine != null) {
			throw new IllegalStateException(this.name + " runs already");
		}
		boot();
		createEngine((this.runtime != null)
				? this.config.toBuilder().set(Settings.METADATA, this.runtime.runtime().labels()).build()
				: this.world.configOf(this), this.id, this.name);
	}

	private void createEngine(GossipConfig current, NodeId memberId, String memberName) {
		this.config = current;
		this.isEncrypted = current.isEncrypted();
		this.engine = this.world.newEngine(this, memberId, memberName, current, this.effects);
		this.engine.startWith(LoopbackHost.metadataOf(current));
		this.startId = this.engine.self().startId();
	}

	/** Starts a process on the host, unless one is running. It has no engine yet. */
	void boot() {
		if (this.isBooted) {
			return;
		}
		this.isBooted = true;
		if (this.epoch > 0) {
			noteHindrance();
			this.processHealth.onRecovery();
		}
		// Another node may have taken the address meanwhile, see restartAt.
		if (this.world.hosts().resident(this.host) != this) {
			this.host = this.world.hosts().add(this);
		}
		this.epoch++;
		this.hostUp = true;
		this.hasVanishedRunning = false;
		this.stopsWhenLeft = false;
		this.timerNanos = Long.MAX_VALUE;
	}

	/** Kills the process. The host stays up and refuses connections. */
	public void crash() {
		stop();
	}

	/**
	 * Powers off the host, so that connections to it time out instead of being refused.
	 */
	public void vanish() {
		this.hasVanishedRunning |= isRunning();
		stop();
		this.hostUp = false;
	}

	/**
	 * Sets whether a firewall refuses TCP connections to this host. UDP is not affected.
	 */
	public void refuseConnections(boolean refuses) {
		this.refusesConnections = refuses;
	}

	@Override
	public boolean refusesConnections() {
		return this.refusesConnections;
	}

	/**
	 * Sets the size of the largest TCP frame that reaches this host. A larger frame gets
	 * stuck and blocks all later frames on its connection, as on a path with the wrong
	 * MTU.
	 */
	public void largestFrameBytes(int bytes) {
		this.largestFrameBytes = bytes;
	}

	@Override
	public int largestFrameBytes() {
		return this.largestFrameBytes;
	}

	/**
	 * Restarts the process without persisted state, so that it loses its incarnation and
	 * content version.
	 */
	public void restart() {
		stop();
		start();
	}

	/**
	 * Restarts the process with its incarnation and content version preserved, as with a
	 * state directory.
	 */
	public void restartRemembering() {
		stop();
		create();
		engine().resumeFrom(this.keptIncarnation, this.keptContentVersion);
		if (this.runtime != null) {
			startRuntime();
		}
		else {
			this.world.joinSeeds(this);
		}
	}

	/** Restarts the process at an address that was never used before. */
	public void restartElsewhere() {
		stop();
		this.world.hosts().vacate(this.host, this);
		this.host = this.world.hosts().add(this);
		start();
	}

	/**
	 * Gives the host a new address while the process keeps running, as DHCP might. The
	 * node notices that at once.
	 */
	public void changeAddress() {
		// Members that miss the new address keep pinging the old one.
		this.disturbances.add(this.world.nowNanos() - toleratedNanos(), toleratedNanos());
		this.world.connections().closeAll(this);
		this.world.hosts().vacate(this.host, this);
		this.host = this.world.hosts().add(this);
		if (this.runtime != null) {
			this.runtime.moved();
		}
		else if (this.engine != null) {
			tell((running, nowNanos) -> running.moveTo(nowNanos, address(), this.name));
		}
	}

	/**
	 * Restarts the process at the address of another node, whose process must have
	 * stopped. If the other node starts again, it gets a new address.
	 */
	public void restartAt(Node former) {
		@Nullable NetworkNode resident = this.world.hosts().resident(former.host);
		if (resident != null && resident != this && resident.isRunning()) {
			throw new IllegalStateException(resident.name() + " still runs at " + former.address());
		}
		stop();
		this.world.hosts().vacate(this.host, this);
		this.host = former.host;
		this.world.hosts().occupy(this.host, this);
		start();
	}

	/** Leaves the cluster gracefully. The process stops once the node has left. */
	public void leave() {
		this.stopsWhenLeft = true;
		if (this.runtime == null) {
			tell(GossipEngine::leave);
			return;
		}
		int leaving = this.epoch;
		var _ = this.runtime.gossipNode().leaveAsync().thenRun(() -> {
			if (this.epoch == leaving) {
				stop();
			}
		});
	}

	/** Replaces the labels of the node, and keeps the entries of the library. */
	public void replaceMetadata(Map<String, String> metadata) {
		if (this.runtime == null) {
			tell((engine, nowNanos) -> engine.updateMetadata(nowNanos,
					LoopbackHost.metadataOf(this.config.toBuilder().set(Settings.METADATA, metadata).build())));
			return;
		}
		cluster().updateMetadata((current) -> {
			current.clear();
			current.putAll(metadata);
		});
	}

	/** Calls the engine with the current time of the node's clock. */
	public void tell(ObjLongConsumer<GossipEngine> input) {
		if (this.runtime != null) {
			this.runtime.runtime().tell(input);
		}
		else {
			this.world.tell(this, input);
		}
	}

	/** Announces to the other members that the process is about to pause. */
	public void announcePause(Duration duration) {
		if (this.runtime != null) {
			this.runtime.gossipNode().announcePause(duration);
		}
		else {
			tell((engine, nowNanos) -> engine.announcePause(nowNanos, duration.toNanos()));
		}
	}

	/**
	 * Pauses the process, if it is running, until {@link #resume()} is called. Datagrams
	 * are lost if too many queue up in the meantime.
	 */
	public void pause() {
		pauseUntil(Long.MAX_VALUE);
	}

	/**
	 * Pauses the process for the given virtual time, without shortening a longer pause
	 * that is already in effect.
	 */
	public void pause(Duration duration) {
		long endNanos = this.world.nowNanos() + duration.toNanos();
		pauseUntil(endNanos);
		this.world.at(endNanos, () -> {
			if (this.processHealth.isPauseOver()) {
				resume();
			}
		});
	}

	private void pauseUntil(long endNanos) {
		if (this.engine != null) {
			noteHindrance();
			this.processHealth.onPause(endNanos);
		}
	}

	/** Resumes a paused process. */
	public void resume() {
		if (!this.processHealth.isPaused()) {
			return;
		}
		noteHindrance();
		this.processHealth.onResume();
		if (this.engine != null) {
			scheduleWork();
			this.world.arm(this);
		}
	}

	/**
	 * Sets the time that the process takes to handle each packet or timer. Zero restores
	 * normal speed.
	 */
	public void slow(Duration perInput) {
		noteHindrance();
		this.serviceNanos = perInput.toNanos();
		this.processHealth.onRecovery();
	}

	/**
	 * Makes the clock run fast or slow from now on.
	 * @param partsPerMillion how many microseconds the clock gains in a second; negative
	 * if it runs slow
	 */
	public void clockGain(long partsPerMillion) {
		this.clock.gain(this.world.nowNanos(), partsPerMillion * 1000);
		if (this.engine != null) {
			this.world.arm(this);
		}
	}

	/** Sets how far the wall clock of the host is ahead. */
	public void clockOffset(Duration offset) {
		this.clockOffset = offset;
	}

	Duration clockOffset() {
		return this.clockOffset;
	}

	private void stop() {
		// End the process first, so that a pause or a backlog cannot delay the halt.
		endProcess();
		if (this.runtime != null) {
			this.runtime.gossipNode().halt();
		}
	}

	/** Ends the process, but not the runtime, which outlives it. */
	void endProcess() {
		if (this.engine == null) {
			return;
		}
		noteHindrance();
		this.isBooted = false;
		this.effects.runtime(null);
		this.world.stopping(this);
		this.keptIncarnation = this.engine.incarnation();
		this.keptContentVersion = this.engine.self().contentVersion();
		this.engine = null;
		this.epoch++;
		this.processHealth.onResume();
		this.inbound.clear();
		this.timerNanos = Long.MAX_VALUE;
		this.timerWaits = false;
		this.workScheduled = false;
		while (!this.inputs.isEmpty()) {
			this.world.discard(this.inputs.remove());
		}
		this.processHealth.onRecovery();
	}

	@Override
	public void disturb() {
		this.disturbances.add(this.world.nowNanos(), toleratedNanos());
	}

	/**
	 * Records the time since the previous call as a disturbance if the process is paused,
	 * slow, stopped or behind with its inputs. Call it before such a state begins or
	 * ends.
	 */
	private void noteHindrance() {
		if (!isResponsive() || isSlow() || !this.inputs.isEmpty()) {
			this.disturbances.add(this.hinderedSinceNanos, toleratedNanos());
		}
		this.hinderedSinceNanos = this.world.nowNanos();
	}

	/** Returns how long the last disturbance of this node has lasted. */
	public long disturbedNanos() {
		noteHindrance();
		return this.disturbances.lengthNanos();
	}

	/**
	 * Returns how long the current or last process may go without answering: its
	 * tolerated pause, but at least two probe intervals.
	 */
	public long toleratedNanos() {
		return Math.max(this.config.get(Settings.TOLERATED_PAUSE).toNanos(),
				2 * this.config.get(Settings.PROBE_INTERVAL).toNanos());
	}

	/**
	 * Returns whether other members may have seen the signs of a crash, which are closed
	 * and refused connections, for the process with the given start id.
	 */
	public boolean mayLookCrashed(int ofStartId) {
		return ofStartId != this.startId || this.refusesConnections || (!isRunning() && !this.hasVanishedRunning);
	}

	boolean mustQueue() {
		return this.engine != null
				&& (this.processHealth.isPaused() || this.serviceNanos > 0 || !this.inputs.isEmpty());
	}

	ArrayDeque<Input> inputs() {
		return this.inputs;
	}

	void scheduleWork() {
		if (!this.workScheduled && !this.processHealth.isPaused() && !this.inputs.isEmpty()) {
			this.workScheduled = true;
			this.world.scheduleWork(this, this.serviceNanos);
		}
	}

	void workStarted() {
		this.processHealth.onBacklog();
		this.workScheduled = false;
	}

	boolean isSlow() {
		return this.serviceNanos > 0;
	}

	boolean stopsWhenLeft() {
		return this.stopsWhenLeft;
	}

	List<RecordedEvent> recorded() {
		return this.recorded;
	}

	List<Consumer<ClusterEvent>> listeners() {
		return this.listeners;
	}

	public NodeClock clock() {
		return this.clock;
	}

	@Override
	public int epoch() {
		return this.epoch;
	}

	@Override
	public int host() {
		return this.host;
	}

	long timerNanos() {
		return this.timerNanos;
	}

	void timerNanos(long atNanos) {
		this.timerNanos = atNanos;
	}

	/** Returns whether a due timer waits until the slow process has time for it. */
	boolean timerWaits() {
		return this.timerWaits;
	}

	void timerWaits(boolean waits) {
		this.timerWaits = waits;
	}

	@Override
	public List<Connection> connections() {
		return this.connections;
	}

	@Override
	public List<Connection> inbound() {
		return this.inbound;
	}

	@Override
	public Address nextEphemeral() {
		return address().withPort(EPHEMERAL_FIRST + this.ephemeralsUsed++ % EPHEMERAL_COUNT);
	}

	@Override
	public String toString() {
		return this.name;
	}

	@Override
	public long idleTimeoutNanos() {
		return this.config.get(AdvancedSettings.IDLE_TIMEOUT).toNanos();
	}

}
