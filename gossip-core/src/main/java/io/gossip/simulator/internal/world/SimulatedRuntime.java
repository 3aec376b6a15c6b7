package io.gossip.simulator.internal.world;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

import io.gossip.Address;
import io.gossip.NodePhase;
import io.gossip.Subscription;
import io.gossip.config.GossipConfig;
import io.gossip.config.SeedProvider;
import io.gossip.config.Settings;
import io.gossip.config.ValueStorage;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.feature.values.ValueStoreLocations;
import io.gossip.internal.protocol.engine.EngineSetup;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.internal.runtime.Inbound;
import io.gossip.internal.runtime.NodeRuntime;
import io.gossip.internal.runtime.SendErrors;
import io.gossip.internal.runtime.Transport;
import io.gossip.internal.seeds.OwnAddresses;
import io.gossip.internal.support.Scheduler;
import io.gossip.internal.support.SocketAddresses;
import io.gossip.node.GossipNode;
import io.gossip.simulator.internal.network.Connection;
import org.jspecify.annotations.Nullable;

/**
 * Plugs the real runtime of a node into the simulation: a {@link Scheduler} in virtual
 * time, and a {@link Transport} on the simulated network. Every task is an event of the
 * simulation, so a paused process runs none, and a run remains a function of its seed.
 */
final class SimulatedRuntime implements Scheduler, Transport {

	static final Instant EPOCH = Instant.parse("2026-01-01T00:00:00Z");

	private final World world;

	private final Node node;

	private final NodeEffects effects;

	private final RandomGenerator random;

	private final NodeRuntime runtime;

	private final GossipNode gossipNode;

	private @Nullable Host host;

	private boolean isNodeThread;

	private boolean isClosed;

	private long tasksRun;

	SimulatedRuntime(World world, Node node, NodeEffects effects, GossipConfig config, @Nullable SeedProvider seeds,
			ValueStoreLocations locations, Function<EngineSetup, GossipEngine> engines) {
		this.world = world;
		this.node = node;
		this.effects = effects;
		this.random = world.randomStream(-1L - node.index());
		this.runtime = new NodeRuntime(
				locations.equals(ValueStoreLocations.NONE)
						? config.toBuilder().set(Settings.VALUES_STORE, ValueStorage.MEMORY).build() : config,
				seeds, locations, this, this, engines, node.counters());
		this.gossipNode = GossipNode.of(this.runtime);
	}

	GossipNode gossipNode() {
		return this.gossipNode;
	}

	long tasksRun() {
		return this.tasksRun;
	}

	NodeRuntime runtime() {
		return this.runtime;
	}

	/** Hands a packet or the report of an unreachable peer to the runtime. */
	void receive(Consumer<Inbound> input) {
		Host open = this.host;
		if (open != null) {
			onNodeThread(() -> input.accept(open.inbound()));
		}
	}

	/** Tells the runtime that its host has another address. */
	void moved() {
		Host open = this.host;
		if (open != null) {
			execute(() -> open.onMoved().accept(this.node.address()));
		}
	}

	private void onNodeThread(Runnable task) {
		this.isNodeThread = true;
		try {
			task.run();
		}
		finally {
			this.isNodeThread = false;
		}
		if (this.runtime.phase() == NodePhase.BROKEN) {
			Throwable cause = this.runtime.diagnostics().status().failure();
			throw this.world.abort(this.node.name() + " stopped because of an internal error: " + cause, cause);
		}
	}

	@Override
	public long nanoTime() {
		return this.node.clock().localNanos(this.world.nowNanos());
	}

	@Override
	public Instant now() {
		return EPOCH.plusNanos(this.world.nowNanos()).plus(this.node.clockOffset());
	}

	@Override
	public RandomGenerator random() {
		return this.random;
	}

	@Override
	public boolean isNodeThread() {
		return this.isNodeThread;
	}

	@Override
	public boolean execute(Runnable task) {
		if (!this.isClosed) {
			runSoon(() -> step(task));
		}
		return !this.isClosed;
	}

	private void step(Runnable task) {
		onNodeThread(task);
		this.world.afterStep(this.node);
	}

	@Override
	public Subscription schedule(long delayNanos, Runnable task) {
		Timer timer = new Timer(nanoTime() + delayNanos, task);
		timer.plan();
		return timer;
	}

	@Override
	public void executeInBackground(Runnable task) {
		runSoon(() -> this.world.threads().run(task));
	}

	private void runSoon(Runnable task) {
		this.tasksRun++;
		this.world.at(this.world.nowNanos(), () -> this.world.runOn(this.node, task));
	}

	@Override
	public <T> T await(Future<T> future, Duration timeout)
			throws InterruptedException, ExecutionException, TimeoutException {
		if (!this.world.threads().park(future, timeout)) {
			this.world.runUntil(future::isDone, TimeUnit.NANOSECONDS.convert(timeout));
		}
		return future.get(0, TimeUnit.NANOSECONDS);
	}

	/** Does nothing, because all processes share the thread of the simulation. */
	@Override
	public void interrupt(Thread thread) {
	}

	@Override
	public void close() {
		this.isClosed = true;
	}

	@Override
	public Endpoint bind(GossipConfig config) {
		this.node.boot();
		return new SimulatedEndpoint(this.node.epoch());
	}

	/** The sockets of one process. They are gone once the process has stopped. */
	private final class SimulatedEndpoint implements Endpoint {

		private final int epoch;

		private SimulatedEndpoint(int epoch) {
			this.epoch = epoch;
		}

		@Override
		public void describe(Map<String, String> metadata) {
			LoopbackHost.removeIfUnused(metadata);
		}

		@Override
		public OwnAddresses addresses() {
			Address address = SimulatedRuntime.this.node.address();
			return new OwnAddresses(SocketAddresses.of(address).getAddress(), address.port(), address);
		}

		@Override
		public void open(Host opened) {
			SimulatedRuntime.this.host = opened;
		}

		@Override
		public void sendDatagram(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
			SimulatedRuntime.this.effects.transmitDatagram(to, trafficClass, buffer, offset, length);
		}

		@Override
		public void sendFrame(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length,
				@Nullable CompletableFuture<Void> written) {
			Connection connection = SimulatedRuntime.this.effects.transmitFrame(to, trafficClass, buffer, offset,
					length);
			if (written == null) {
				return;
			}
			Consumer<Boolean> outcome = (isOpen) -> {
				if (isOpen) {
					written.complete(null);
				}
				else {
					SendErrors.lose(written, "the receiver cannot be reached, or the connection to it broke");
				}
			};
			if (connection != null && connection.phase == Connection.Phase.CONNECTING) {
				connection.onConnected(outcome);
			}
			else {
				outcome.accept(connection != null);
			}
		}

		@Override
		public boolean isConnected(Address to) {
			return SimulatedRuntime.this.world.connections().isOpen(SimulatedRuntime.this.node, to);
		}

		@Override
		public Future<?> close() {
			SimulatedRuntime.this.host = null;
			if (SimulatedRuntime.this.node.epoch() == this.epoch) {
				SimulatedRuntime.this.node.endProcess();
			}
			return CompletableFuture.completedFuture(null);
		}

	}

	/** A task for the node thread that is due at a time of the node's own clock. */
	private final class Timer implements Subscription {

		private final long dueNanos;

		private final Runnable task;

		private boolean isCancelled;

		private Timer(long dueNanos, Runnable task) {
			this.dueNanos = dueNanos;
			this.task = task;
		}

		private void plan() {
			World world = SimulatedRuntime.this.world;
			Node node = SimulatedRuntime.this.node;
			world.at(node.clock().worldNanos(this.dueNanos, world.nowNanos()), () -> {
				if (!this.isCancelled) {
					world.runOn(node, this::fire);
				}
			});
		}

		private void fire() {
			if (this.isCancelled || SimulatedRuntime.this.isClosed) {
				return;
			}
			if (this.dueNanos - nanoTime() > 0) {
				// The clock of the node runs slow.
				plan();
			}
			else {
				SimulatedRuntime.this.tasksRun++;
				step(this.task);
			}
		}

		@Override
		public void close() {
			this.isCancelled = true;
		}

	}

}
