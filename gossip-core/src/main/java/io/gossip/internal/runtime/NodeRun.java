package io.gossip.internal.runtime;

import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import io.gossip.Address;
import io.gossip.NodePhase;
import io.gossip.GossipException;
import io.gossip.GossipMessage;
import io.gossip.Member;
import io.gossip.NodeId;
import io.gossip.config.GossipConfig;
import io.gossip.config.LeaveSettings;
import io.gossip.config.NodeSettings;
import io.gossip.config.TransportSettings;
import io.gossip.diagnostics.Observations;
import io.gossip.diagnostics.ProtocolObserver;
import io.gossip.diagnostics.SecurityStatus;
import io.gossip.diagnostics.ViewComparison;
import io.gossip.internal.protocol.CompositeObserver;
import io.gossip.internal.protocol.engine.EngineSetup;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.internal.protocol.wire.WireLimits;
import io.gossip.internal.runtime.StateFile.Versions;
import io.gossip.internal.security.CertificateSource;
import io.gossip.internal.seeds.OwnAddresses;
import io.gossip.internal.seeds.SeedResolver;
import io.gossip.internal.support.DaemonThreads;
import io.gossip.internal.support.SocketAddresses;
import io.gossip.internal.transport.BoundPort;
import io.gossip.internal.transport.LoopLocal;
import io.gossip.internal.transport.MessageResult;
import io.netty.channel.EventLoop;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import org.jspecify.annotations.Nullable;

/**
 * One run of a node, from its start to its stop. Each run has a new instance number, new
 * sockets and a new engine. It also has a new event loop, unless the application provides
 * shared ones.
 */
final class NodeRun implements EventLoopDriver.Watcher, SeedSearch.Node {

	private static final long WAIT_SECONDS = 20;

	private static final Duration LEAVE_SLACK = Duration.ofSeconds(1);

	private final RunPlan plan;

	private final String name;

	private final BoundPort port;

	private final Address advertised;

	private final EventLoop loop;

	private final Milestones milestones;

	private final NodeWarnings warnings = new NodeWarnings(System::nanoTime);

	private final NodeLog log;

	private final ProtocolCounters counters = new ProtocolCounters();

	private final EventLoopDriver driver;

	private final ProtocolObserver observer;

	private final SeedTrust trust;

	private final @Nullable CertificateSource certificate;

	private final ViewExchange exchange;

	private final SeedSearch search;

	private final @Nullable StateKeeper keeper;

	private final AtomicBoolean stopped = new AtomicBoolean();

	private final CountDownLatch released = new CountDownLatch(1);

	private volatile @Nullable NodeSecurity security;

	private volatile @Nullable PublishedState published;

	private @Nullable ScheduledFuture<?> leaveTimeout;

	private @Nullable SortedMap<String, String> newMetadata;

	private NodeRun(RunPlan plan, @Nullable StateFile file, @Nullable CertificateSource certificate, BoundPort port,
			OwnAddresses own, EventLoop loop, Milestones milestones) {
		this.plan = plan;
		this.certificate = certificate;
		NodeSettings node = plan.config().node();
		this.port = port;
		this.advertised = own.advertised();
		this.name = (node.name() != null) ? node.name() : NodeLabel.of(node) + "@" + this.advertised;
		this.loop = loop;
		this.milestones = milestones;
		this.log = new NodeLog(this.name, node.cluster(), this.advertised, this.warnings);
		SeedResolver resolver = (plan.seeds() != null) ? SeedResolver.ofHost(plan.seeds(), own, this.name) : null;
		this.search = new SeedSearch(resolver, loop, this, this.log, plan.config().healing().interval().toNanos());
		this.trust = new SeedTrust(this.log, milestones);
		this.observer = CompositeObserver.of(this.counters, this.log, this.search, this.trust, plan.observer());
		this.driver = new EventLoopDriver(loop, this.observer, plan.application(), this);
		this.exchange = new ViewExchange(() -> state().view(), this::sendToNode,
				plan.config().transport().maxFrameSize() - WireLimits.DIRECT_OVERHEAD_BYTES - 32, ViewExchange.TIMEOUT,
				this.observer);
		this.keeper = (file != null) ? new StateKeeper(file, loop, this.log, this.observer, this.name) : null;
	}

	/**
	 * Binds the sockets and starts a node on them. Blocks until that is done.
	 * @param onOpen receives the node before it joins, because it may join at once
	 * @throws GossipException if the node cannot be started; in this case, the sockets
	 * are closed again
	 */
	static void start(RunPlan plan, Milestones milestones, Consumer<NodeRun> onOpen) {
		TransportSettings transport = plan.config().transport();
		StateFile file = StateFile.open(plan.config().node());
		CertificateSource certificate = NodeSecurity.certificate(plan.config());
		InetAddress host = HostAddresses.toBind(transport);
		BoundPort port = BoundPort.bind(host, transport);
		NodeRun run = null;
		try {
			Address advertised = HostAddresses.toAdvertise(transport, host, port.port());
			OwnAddresses own = new OwnAddresses(host, port.port(), advertised);
			run = new NodeRun(plan, file, certificate, port, own, loop(plan), milestones);
			run.open();
			run.log.started(SocketAddresses.of(host, port.port()), plan.config());
			onOpen.accept(run);
			run.loop.execute(run.search::start);
		}
		catch (RuntimeException | Error ex) {
			if (run != null) {
				run.stopped.set(true);
				run.release();
				run.awaitReleased();
			}
			port.close();
			throw ex;
		}
	}

	private static EventLoop loop(RunPlan plan) {
		if (plan.group() == null) {
			return new SingleThreadIoEventLoop(null, new DaemonThreads("gossip-" + NodeLabel.of(plan.config().node())),
					NioIoHandler.newFactory());
		}
		if (plan.group().isShuttingDown()) {
			throw new GossipException("The shared event loop group is shut down: a node needs one that runs");
		}
		return plan.group().next();
	}

	private void open() {
		Versions kept = (this.keeper != null) ? this.keeper.resumeFrom() : Versions.NONE;
		if (this.loop.inEventLoop()) {
			openOnLoop(kept);
			return;
		}
		try {
			this.loop.submit(() -> openOnLoop(kept)).get(WAIT_SECONDS, TimeUnit.SECONDS);
		}
		catch (ExecutionException ex) {
			if (ex.getCause() instanceof GossipException cause) {
				throw cause;
			}
			throw new GossipException("The node '" + this.name + "' cannot be started: " + ex.getCause(),
					ex.getCause());
		}
		catch (TimeoutException | RejectedExecutionException ex) {
			throw new GossipException("The event loop of node '" + this.name + "' does not run tasks: something"
					+ " blocks it or has shut it down", ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new GossipException("The start of node '" + this.name + "' was interrupted", ex);
		}
	}

	private void openOnLoop(Versions kept) {
		GossipConfig config = this.plan.config();
		LoopLocal local = LoopLocal.current();
		SecureRandom secure = new SecureRandom();
		NodeSecurity keys = new NodeSecurity(config, this.certificate, secure, this.driver, () -> state().view(),
				this.plan.id(), this.log, this.trust);
		DriverEffects effects = keys.open(this.port, this.loop);
		List<NodeId> sentinels = this.plan.sentinels()
			.stream()
			.map((sentinel) -> NodeId.ofName(config.node().cluster(), sentinel))
			.toList();
		GossipEngine engine = new GossipEngine(new EngineSetup(config, this.plan.id(), secure.nextInt(), this.name,
				this.advertised, new SplittableRandom(secure.nextLong()), local.interner(), effects, this.observer,
				local.packetScratch(config.transport().maxFrameSize()), sentinels));
		engine.resumeFrom(kept.incarnation(), kept.contentVersion());
		PublishedState state = new PublishedState(engine, this.counters, config.failureDetection().maxLocalHealth(),
				this.warnings);
		this.security = keys;
		this.published = state;
		this.driver.open(engine, effects, state);
	}

	@Override
	public void join(List<Address> seeds) {
		this.driver.input((engine, nowNanos) -> engine.join(nowNanos, seeds));
		if (this.newMetadata != null) {
			updateMetadataOnLoop(this.newMetadata);
			this.newMetadata = null;
		}
	}

	@Override
	public boolean isAlone() {
		return state().view().size() <= 1;
	}

	@Override
	public void onPhase(NodePhase phase) {
		switch (phase) {
			case JOINED -> {
				this.log.joined(state().view());
				this.milestones.reachJoined();
			}
			case CONFLICT -> this.milestones.refuse(new GossipException.NameConflict(this.log.refused()));
			case LEFT -> this.milestones.reachLeft();
			default -> {
				// No caller waits for any other phase.
			}
		}
	}

	@Override
	public void onVersions(int incarnation, int contentVersion) {
		if (this.keeper != null) {
			this.keeper.keep(incarnation, contentVersion);
		}
	}

	@Override
	public void onMessage(GossipMessage message) {
		this.exchange.onMessage(message);
	}

	@Override
	public void onFailure(Throwable failure) {
		this.search.end();
		closeKeeper();
		this.log.failed(failure);
		this.milestones.fail(failure);
		releaseLoop();
	}

	int boundPort() {
		return this.port.port();
	}

	void leave() {
		LeaveSettings leave = this.plan.config().leave();
		submit(() -> {
			this.driver.input(GossipEngine::leave);
			if (state().phase() == NodePhase.LEAVING) {
				this.leaveTimeout = this.loop.schedule(this.milestones::reachLeft,
						leave.timeout().plus(LEAVE_SLACK).toNanos(), TimeUnit.NANOSECONDS);
			}
			else {
				// The node may still look for its seeds. It must not join when it
				// finds them.
				this.search.end();
				this.milestones.reachLeft();
			}
		});
	}

	void updateMetadata(SortedMap<String, String> metadata) {
		submit(() -> {
			if (this.search.isBegun()) {
				updateMetadataOnLoop(metadata);
			}
			else {
				this.newMetadata = metadata;
			}
		});
	}

	private void updateMetadataOnLoop(SortedMap<String, String> metadata) {
		this.driver.input((engine, nowNanos) -> engine.updateMetadata(nowNanos, this.plan.start().addTo(metadata)));
	}

	CompletionStage<Void> announcePause(Duration pause) {
		CompletableFuture<Void> told = new CompletableFuture<>();
		submit(() -> {
			this.driver.input((engine, nowNanos) -> engine.announcePause(nowNanos, pause.toNanos()));
			// Complete on another thread. What the caller does next, such as a heap dump,
			// must not run on the event loop.
			told.completeAsync(() -> null);
		});
		return told.minimalCompletionStage();
	}

	/** Passes an input of the application to the driver, on the event loop. */
	void tell(Consumer<EventLoopDriver> input) {
		submit(() -> input.accept(this.driver));
	}

	CompletionStage<Void> broadcast(String topic, byte[] body) {
		MessageResult result = new MessageResult("The broadcast of topic '" + topic + "'");
		submit(() -> this.driver.broadcast(body, result));
		return result.stage();
	}

	CompletionStage<Void> send(NodeId target, String topic, byte[] body) {
		MessageResult result = new MessageResult("The message of topic '" + topic + "' to " + target);
		submit(() -> this.driver.send(target, body, result));
		return result.stage();
	}

	private CompletionStage<Void> sendToNode(NodeId target, byte[] body) {
		return send(target, "view", body);
	}

	/** Asks a member for its view, and compares it with that of this node. */
	CompletionStage<ViewComparison> compareWith(Member member) {
		return this.exchange.ask(member);
	}

	private void submit(Runnable task) {
		try {
			this.loop.execute(task);
		}
		catch (RejectedExecutionException ex) {
			throw new GossipException("The node '" + this.name + "' does not run: its event loop is shut down", ex);
		}
	}

	/** Returns false if the node was stopped, or if an internal error has stopped it. */
	boolean isActive() {
		return !this.stopped.get() && state().phase() != NodePhase.BROKEN;
	}

	/**
	 * Stops the node and releases its sockets and threads. This method waits until that
	 * is done, unless the event loop calls it.
	 */
	void stop() {
		if (this.stopped.compareAndSet(false, true)) {
			this.plan.application().close();
			release();
			awaitReleased();
			state().stop();
			this.milestones.stop();
		}
		else {
			awaitReleased();
		}
	}

	private void release() {
		this.search.interrupt();
		try {
			if (this.loop.inEventLoop()) {
				releaseOnLoop();
			}
			else {
				this.loop.execute(this::releaseOnLoop);
			}
		}
		catch (RejectedExecutionException ex) {
			this.port.close();
			if (this.keeper != null) {
				this.keeper.abandon();
			}
			releaseLoop();
		}
	}

	private void closeKeeper() {
		if (this.keeper != null) {
			this.keeper.close();
		}
	}

	private void releaseOnLoop() {
		this.search.end();
		this.driver.close();
		closeKeeper();
		if (this.leaveTimeout != null) {
			this.leaveTimeout.cancel(false);
		}
		releaseLoop();
	}

	/**
	 * Ends the node's use of the event loop. A closed port becomes free only when the
	 * selector of the event loop has run once more. If the node has its own event loop,
	 * shutting it down also closes the selector. A shared event loop continues, so its
	 * selector gets a millisecond to run.
	 */
	private void releaseLoop() {
		if (this.plan.group() == null) {
			Future<?> unused = this.loop.shutdownGracefully(0, WAIT_SECONDS, TimeUnit.SECONDS);
		}
		else if (this.loop.isShuttingDown()) {
			this.released.countDown();
		}
		else {
			Future<?> unused = this.loop.schedule(this.released::countDown, 1, TimeUnit.MILLISECONDS);
		}
	}

	private void awaitReleased() {
		if (this.loop.inEventLoop()) {
			return;
		}
		try {
			boolean inTime = (this.plan.group() == null) ? this.loop.awaitTermination(WAIT_SECONDS, TimeUnit.SECONDS)
					: this.released.await(WAIT_SECONDS, TimeUnit.SECONDS);
			if (!inTime) {
				this.log.stuck();
				this.port.close();
			}
			if (this.keeper != null) {
				this.keeper.awaitClosed();
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/** Returns the published state of the node, which any thread may read. */
	PublishedState state() {
		PublishedState state = this.published;
		if (state == null) {
			throw new IllegalStateException("a run is published after it was opened");
		}
		return state;
	}

	/** Returns how this node protects its packets. Any thread may call this method. */
	SecurityStatus security() {
		NodeSecurity keys = this.security;
		return (keys != null) ? keys.status(state().view(), this.plan.id())
				: NodeSecurity.statusBeforeStart(this.plan.config());
	}

	Milestones milestones() {
		return this.milestones;
	}

	/** Returns the sentinels: the members whose view this node compares with its own. */
	List<SentinelStatus> sentinels() {
		return SentinelStatus.of(this.plan.sentinels(), state().sentinels(), System.nanoTime());
	}

	CompletionStage<Observations> observations() {
		CompletableFuture<Observations> result = new CompletableFuture<>();
		submit(() -> this.driver.input((engine, nowNanos) -> result.complete(engine.observations(nowNanos))));
		return result.minimalCompletionStage();
	}

}
