package io.gossip.internal.runtime;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;

import io.gossip.Codec;
import io.gossip.GossipCluster;
import io.gossip.GossipException;
import io.gossip.NodeId;
import io.gossip.NodePhase;
import io.gossip.ServiceMetadata;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.SeedProvider;
import io.gossip.config.Settings;
import io.gossip.diagnostics.Diagnostics;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.events.Callbacks;
import io.gossip.internal.events.ClusterEvents;
import io.gossip.internal.events.MembershipLog;
import io.gossip.internal.feature.comparison.Sentinels;
import io.gossip.internal.feature.gauges.NodeGauges;
import io.gossip.internal.feature.jobs.JobPauses;
import io.gossip.internal.feature.ownership.OwnershipContext;
import io.gossip.internal.feature.topics.NodeTopics;
import io.gossip.internal.feature.values.NodeValues;
import io.gossip.internal.feature.values.ValueStoreLocations;
import io.gossip.internal.monitor.NodeLog;
import io.gossip.internal.monitor.SuspicionRate;
import io.gossip.internal.protocol.engine.EngineSetup;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.internal.state.StateFile;
import io.gossip.internal.support.NodeCalls;
import io.gossip.internal.support.Scheduler;
import io.gossip.internal.support.Warning;
import io.gossip.internal.support.Warnings;
import org.jspecify.annotations.Nullable;

/**
 * A node, from the moment it is built until it is closed. It owns its
 * {@link NodeComponents}, which outlive a restart, and starts one {@link RunningNode} at
 * a time. {@code GossipNode} documents the lifecycle methods.
 */
public final class NodeRuntime {

	/** How long {@link #close()} waits for listeners. */
	private static final Duration LISTENER_TIMEOUT = Duration.ofSeconds(2);

	private static final Duration MAX_WORK_TIMEOUT = Duration.ofDays(365);

	final NodeComponents components;

	private final Scheduler scheduler;

	private final GossipConfig config;

	private final NodeCalls calls;

	private final NodeDiagnostics diagnostics = new NodeDiagnostics(this);

	private final Transport transport;

	private final GossipCluster cluster = new RuntimeCluster(this);

	private final ReentrantLock starting = new ReentrantLock();

	private final AtomicBoolean isClosed = new AtomicBoolean();

	private final CompletableFuture<Void> terminated = new CompletableFuture<>();

	/** Completes when the current start, or else the next, has a verdict. */
	private volatile CompletableFuture<Admission> decided = new CompletableFuture<>();

	private volatile @Nullable RunningNode runningNode;

	private volatile Runnable guard = () -> {
	};

	private volatile NodeId id;

	/** Creates a node that is not started, and that saves no cluster values. */
	public NodeRuntime(GossipConfig config, @Nullable SeedProvider seeds, Scheduler scheduler, Transport transport,
			Function<EngineSetup, GossipEngine> engines, Counters counters) {
		this(config, seeds, ValueStoreLocations.NONE, scheduler, transport, engines, counters);
	}

	/**
	 * Creates a node that is not started.
	 * @param seeds the source of seeds, or null if there are none
	 * @param engines creates the engine of each start. The simulator may return one that
	 * is already running, which the runtime then takes over.
	 * @param counters the counters, which such an engine is already using
	 */
	public NodeRuntime(GossipConfig config, @Nullable SeedProvider seeds, ValueStoreLocations valueStoreLocations,
			Scheduler scheduler, Transport transport, Function<EngineSetup, GossipEngine> engines, Counters counters) {
		this.config = config;
		this.scheduler = scheduler;
		this.transport = transport;
		this.id = chooseId();
		this.calls = new NodeCalls(scheduler, () -> counters.countDrop(DropReason.CALLS_LIMIT));
		Warnings warnings = new Warnings(scheduler::nanoTime, this::name);
		Callbacks callbacks = new Callbacks(scheduler, warnings);
		NodeAdapter adapter = new NodeAdapter(this);
		ClusterEvents events = new ClusterEvents(callbacks, config.get(AdvancedSettings.MAX_QUEUED_EVENTS),
				new MembershipLog(this.cluster::view, this.cluster::localMember));
		NodeTopics topics = new NodeTopics(scheduler, this.calls, callbacks, adapter, config, () -> this.id);
		NodeValues values = new NodeValues(scheduler, this.calls, callbacks, adapter);
		NodeMetadata metadata = new NodeMetadata(config);
		this.components = new NodeComponents(config, scheduler, seeds, valueStoreLocations, engines, counters, warnings,
				callbacks, this.calls, metadata, new AtomicReference<>(RefusedCertificates.of(Set.of())),
				new SuspicionRate(scheduler::nanoTime), events, topics,
				new Sentinels(config, scheduler, this.cluster, topics), values,
				new NodeGauges(config, scheduler, callbacks, adapter),
				OwnershipContext.of(config, scheduler, callbacks, warnings, counters, this.cluster::view,
						() -> ServiceMetadata.STARTING
							.equals(metadata.library.current().get(ServiceMetadata.NOT_READY)),
						this.calls, topics.reserved("jobs", Codec.string(), (member) -> false),
						new JobPauses.Store(values.pauses(), values::changePause)));
	}

	/**
	 * An unnamed node has a new id at each start, because several processes may have been
	 * restored from one checkpoint of it.
	 */
	private NodeId chooseId() {
		return this.config.find(Settings.NODE_NAME)
			.map((name) -> NodeId.ofName(this.config.get(Settings.CLUSTER), name))
			.orElseGet(() -> NodeId.random(this.scheduler.random()));
	}

	private String name() {
		RunningNode current = this.runningNode;
		return (current != null) ? current.log.name() : NodeLog.label(this.config);
	}

	public GossipCluster cluster() {
		return this.cluster;
	}

	public GossipConfig config() {
		return this.config;
	}

	public Diagnostics diagnostics() {
		return this.diagnostics;
	}

	/** Returns the labels that the application has set. */
	public Map<String, String> labels() {
		return this.components.metadata().labels.current();
	}

	/** Changes one part of the metadata, and waits until the local member shows it. */
	void updateMetadata(NodeMetadata.Part part, Consumer<Map<String, String>> change) {
		part.update(change);
		// A node that is just being opened picks the change up when it begins to join.
		RunningNode current = this.runningNode;
		if (current == null) {
			return;
		}
		if (this.scheduler.isNodeThread() || !current.driver.isOpen()) {
			current.metadata.publish();
		}
		else {
			this.scheduler.awaitQuietly(this.calls.submit(NodeCalls.Call.of(current.metadata::publish)),
					NodeCalls.TIMEOUT);
		}
	}

	public NodePhase phase() {
		RunningNode current = this.runningNode;
		if (current == null || current.state.phase() == NodePhase.STOPPED) {
			return NodePhase.STOPPED;
		}
		return current.shutdown.hasFailed() ? NodePhase.BROKEN : current.state.phase();
	}

	/** Starts a node that continues with what the previous one knew, if there was one. */
	public void start() {
		this.guard.run();
		start(true);
	}

	void beforeStart(Runnable newGuard) {
		this.guard = newGuard;
	}

	/**
	 * Starts a node that knows only what is in the state directory, like a new process.
	 */
	public void startAfresh() {
		start(false);
	}

	private void start(boolean isContinued) {
		this.starting.lock();
		try {
			checkOpen();
			RunningNode previous = this.runningNode;
			if (previous != null) {
				if (phase() == NodePhase.JOINING || phase() == NodePhase.JOINED) {
					return;
				}
				previous.shutdown.halt();
				if (this.decided.isDone()) {
					this.decided = new CompletableFuture<>();
				}
			}
			this.id = chooseId();
			StateFile file = StateFile.open(this.config,
					(problem) -> this.components.warnings().raise(Warning.STATE_UNUSABLE, "full", problem));
			new RunningNode(this.components, this.id, this.transport.bind(this.config), file, this.decided)
				.start(isContinued ? previous : null, (opened) -> {
					checkOpen();
					this.runningNode = opened;
				});
		}
		finally {
			this.starting.unlock();
		}
	}

	private void checkOpen() {
		if (this.isClosed.get()) {
			throw new IllegalStateException("The node is closed and cannot be started again: build a new one");
		}
	}

	public boolean awaitJoined(Duration timeout) {
		try {
			String refusal = this.calls.await(this.decided, timeout).refusal();
			if (refusal != null) {
				throw new GossipException.NotTrusted(refusal);
			}
			this.components.values().awaitDerivations();
			return true;
		}
		catch (TimeoutException ex) {
			return false;
		}
	}

	public boolean awaitJoinAttempt() {
		try {
			// A node that must join reports its timeout itself, together with the cause.
			this.calls.await(requireStarted().startup.attempted(), this.config.get(Settings.JOIN_TIMEOUT)
				.plus(this.config.get(Settings.JOIN_REQUIRED) ? NodeCalls.TIMEOUT : Duration.ZERO));
		}
		catch (TimeoutException ex) {
			return false;
		}
		this.components.values().awaitDerivations();
		return awaitJoined(Duration.ZERO);
	}

	/** See {@link ValueStoreLocations#isLocal}. */
	public boolean savesValuesLocally() {
		return this.components.valueStoreLocations().isLocal(this.config);
	}

	public void announcePause(Duration pause) {
		if (pause.isNegative() || pause.isZero()) {
			throw new IllegalArgumentException("The pause must be longer than zero, not " + pause);
		}
		long pauseNanos = TimeUnit.NANOSECONDS.convert(pause);
		this.calls.call(NodeCalls.Call.of(() -> running("announce a pause").driver
			.input((engine, nowNanos) -> engine.announcePause(nowNanos, pauseNanos))));
	}

	public void drain(Duration timeout) {
		this.calls.checkMayBlock();
		this.scheduler.awaitQuietly(beginDrain(timeout), shutdownTimeout());
	}

	public CompletionStage<Void> drainAsync(Duration timeout) {
		return NodeCalls.completedBy(this.scheduler::executeInBackground, beginDrain(timeout));
	}

	private CompletableFuture<Void> beginDrain(Duration timeout) {
		if (timeout.isNegative() || timeout.compareTo(MAX_WORK_TIMEOUT) > 0) {
			throw new IllegalArgumentException("The timeout must be between zero and a year, not " + timeout);
		}
		return begin((shutdown) -> shutdown.drain(timeout));
	}

	public void leave() {
		this.calls.checkMayBlock();
		this.scheduler.awaitQuietly(begin(Shutdown::leave), shutdownTimeout());
	}

	/** The steps of a shutdown end by themselves, unless the node thread is stuck. */
	private Duration shutdownTimeout() {
		RunningNode current = this.runningNode;
		return ((current != null) ? current.shutdown.workTimeout() : Duration.ZERO)
			.plus(this.config.get(Settings.LEAVE_TIMEOUT))
			.plus(NodeCalls.TIMEOUT);
	}

	public CompletionStage<Void> leaveAsync() {
		return NodeCalls.completedBy(this.scheduler::executeInBackground, begin(Shutdown::leave));
	}

	private CompletableFuture<Void> begin(Function<Shutdown, CompletableFuture<Void>> step) {
		RunningNode current = active();
		return (current != null) ? step.apply(current.shutdown) : CompletableFuture.completedFuture(null);
	}

	public void halt() {
		RunningNode current = this.runningNode;
		if (current != null) {
			current.shutdown.halt();
		}
	}

	public void close() {
		if (!this.isClosed.compareAndSet(false, true)) {
			// The thread that closes the node waits for its listeners, not vice versa.
			if (!this.scheduler.isNodeThread() && !this.components.callbacks().isInLane()) {
				this.scheduler.awaitQuietly(this.terminated, shutdownTimeout());
			}
			return;
		}
		if (this.scheduler.isNodeThread()) {
			this.scheduler.executeInBackground(this::shutDown);
		}
		else {
			shutDown();
		}
	}

	private void shutDown() {
		// Wait for a start that is in progress. Later ones find the node closed.
		CompletableFuture<Admission> lastJoin;
		this.starting.lock();
		try {
			lastJoin = this.decided;
		}
		finally {
			this.starting.unlock();
		}
		leave();
		halt();
		lastJoin.completeExceptionally(new GossipException("The node was closed before it had joined"));
		this.components.callbacks().close(LISTENER_TIMEOUT);
		this.scheduler.close();
		this.terminated.complete(null);
	}

	/** Passes an input to the engine on the node thread, if the node is running. */
	public void tell(ObjLongConsumer<GossipEngine> input) {
		RunningNode current = active();
		if (current != null) {
			current.driver.inputLater(input);
		}
	}

	/**
	 * Returns the node of the latest start, even if it has halted, or null before the
	 * first.
	 */
	@Nullable RunningNode lastStarted() {
		return this.runningNode;
	}

	/**
	 * Like {@link #lastStarted()}, but throws an {@link IllegalStateException} for null.
	 */
	RunningNode requireStarted() {
		RunningNode current = this.runningNode;
		if (current == null) {
			throw new IllegalStateException(
					"The node has no address yet, because it has never been started. " + SendErrors.START_FIRST);
		}
		return current;
	}

	/** Returns the current running node, or null if the node is stopped or broken. */
	@Nullable RunningNode active() {
		RunningNode current = this.runningNode;
		return (current != null && !current.shutdown.hasFailed() && current.driver.isOpen()) ? current : null;
	}

	/**
	 * Like {@link #active()}, but throws an {@link IllegalStateException} for null.
	 */
	RunningNode running(String action) {
		RunningNode current = active();
		if (current == null) {
			throw SendErrors.notJoined(action, (phase() == NodePhase.BROKEN) ? NodePhase.BROKEN : NodePhase.STOPPED);
		}
		return current;
	}

	@Override
	public String toString() {
		RunningNode current = this.runningNode;
		return ((current != null) ? current.state.self() : NodeLog.label(this.config)) + " of cluster '"
				+ this.config.get(Settings.CLUSTER) + "': " + phase().name().toLowerCase(Locale.ROOT) + ", "
				+ this.cluster.view().size() + " members";
	}

}
