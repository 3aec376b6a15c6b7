package io.gossip.internal.runtime;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import io.gossip.GossipException;
import io.gossip.NodePhase;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.Settings;
import io.gossip.internal.events.NodeListener;
import io.gossip.internal.feature.comparison.ViewExchange;
import io.gossip.internal.feature.ownership.OwnershipCoordinator;
import io.gossip.internal.feature.values.InitialValuesLoader;
import io.gossip.internal.feature.values.ValuePersistence;
import io.gossip.internal.monitor.NodeLog;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.internal.state.StateKeeper;
import io.gossip.internal.support.NodeCalls;
import io.gossip.internal.support.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * Stops a running node, in the order in which the methods stand here:
 * <ol>
 * <li>{@link #drain}: the node gives up its keys, and waits for its jobs and listeners.
 * <li>{@link #leave}: it waits until the others have its last messages and job records.
 * The engine then hands over its last values and announces the leave.
 * <li>{@link #halt}: the engine stops, the state is saved and the port is released.
 * </ol>
 * A leave includes a drain, whereas a halt without a leave looks like a crash to the
 * others. {@link NodeRuntime#close()} leaves, halts and then ends the threads. Any thread
 * may begin each of the three steps, which continue on the node thread.
 */
final class Shutdown implements NodeListener {

	/** How long a leave without an earlier drain waits for jobs and listeners. */
	private static final Duration WORK_TIMEOUT = Duration.ofSeconds(30);

	/** How long a leave waits for members to confirm that they have all messages. */
	private static final long CONFIRMATION_NANOS = TimeUnit.SECONDS.toNanos(2);

	/** A broadcast is passed on for this many gossip intervals before a leave. */
	private static final int LINGER_INTERVALS = 3;

	/** The engine ends a leave itself at its timeout. This is only a safety net. */
	private static final Duration LEAVE_SLACK = Duration.ofSeconds(1);

	private final Scheduler scheduler;

	private final NodeComponents node;

	private final EngineDriver driver;

	private final PublishedState state;

	private final NodeLog log;

	private final Startup startup;

	private final OwnershipCoordinator ownership;

	private final Resources resources;

	private final Consumer<NodePhase> changePhase;

	private final CompletableFuture<Void> drained = new CompletableFuture<>();

	private final CompletableFuture<Void> left = new CompletableFuture<>();

	/** How long the shutdown waits for jobs and listeners, once it has begun. */
	private final AtomicReference<@Nullable Duration> workTimeout = new AtomicReference<>();

	private volatile Stage stage = Stage.RUNNING;

	/** After the halt, this completes when the port is free. */
	private volatile Future<?> released = CompletableFuture.completedFuture(null);

	/** When the last broadcast of this node has had the time to spread. */
	private long spreadNanos;

	Shutdown(NodeComponents node, EngineDriver driver, PublishedState state, NodeLog log, Startup startup,
			OwnershipCoordinator ownership, Resources resources, Consumer<NodePhase> changePhase) {
		this.scheduler = node.scheduler();
		this.node = node;
		this.driver = driver;
		this.state = state;
		this.log = log;
		this.startup = startup;
		this.ownership = ownership;
		this.resources = resources;
		this.changePhase = changePhase;
		this.spreadNanos = node.scheduler().nanoTime();
	}

	/** Takes the node out of service, while it stays a member. */
	CompletableFuture<Void> drain(Duration timeout) {
		this.workTimeout.compareAndSet(null, timeout);
		boolean isAccepted = this.scheduler.execute(() -> {
			if (this.state.phase() == NodePhase.JOINED && advanceTo(Stage.DRAINING)) {
				this.log.draining();
			}
			var _ = this.ownership.drain(workTimeout(), true).thenRun(() -> this.drained.complete(null));
		});
		return isAccepted ? this.drained : CompletableFuture.completedFuture(null);
	}

	CompletableFuture<Void> leave() {
		this.workTimeout.compareAndSet(null, WORK_TIMEOUT);
		boolean isAccepted = this.scheduler.execute(() -> {
			var _ = this.ownership.drain(workTimeout(), false)
				.thenCompose((done) -> sendLastMessages())
				.thenRun(this::awaitLastBroadcast);
		});
		return isAccepted ? this.left : CompletableFuture.completedFuture(null);
	}

	/** Completes in a task of its own, because confirmations arrive within a step. */
	private CompletableFuture<Void> sendLastMessages() {
		CompletableFuture<Void> confirmed = new CompletableFuture<>();
		long timeoutNanos = Math.min(CONFIRMATION_NANOS, this.node.config().get(Settings.LEAVE_TIMEOUT).toNanos());
		this.scheduler.schedule(timeoutNanos, () -> confirmed.complete(null));
		if (this.driver.isOpen()) {
			var _ = this.node.topics().finish().thenRun(() -> this.scheduler.execute(() -> confirmed.complete(null)));
		}
		return CompletableFuture.allOf(confirmed, this.ownership.whenTold(Duration.ofNanos(timeoutNanos)));
	}

	private void awaitLastBroadcast() {
		long lingerNanos = this.spreadNanos - this.scheduler.nanoTime();
		if (lingerNanos > 0 && this.state.view().size() > 1) {
			this.scheduler.schedule(lingerNanos, this::announceLeave);
		}
		else {
			announceLeave();
		}
	}

	private void announceLeave() {
		this.driver.input(GossipEngine::leave);
		if (this.state.phase() == NodePhase.LEAVING) {
			this.scheduler.schedule(this.node.config().get(Settings.LEAVE_TIMEOUT).plus(LEAVE_SLACK).toNanos(),
					this::finishLeave);
		}
		else if (this.state.phase() == NodePhase.JOINING) {
			// The engine has not started, because the seeds are still being looked up.
			this.changePhase.accept(NodePhase.LEFT);
		}
		else {
			finishLeave();
		}
	}

	@Override
	public void afterPhase(NodePhase phase) {
		if (phase == NodePhase.LEFT) {
			this.log.left();
			this.node.warnings().reset();
			this.startup.fail(new GossipException("The node left before it had joined"));
			finishLeave();
		}
	}

	private void finishLeave() {
		this.startup.search.end();
		advanceTo(Stage.LEFT);
		this.left.complete(null);
	}

	/** Stops the node and, except on the node thread, waits until the port is free. */
	void halt() {
		this.driver.refuseInput();
		if (this.scheduler.isNodeThread()) {
			end(NodePhase.STOPPED);
			return;
		}
		CompletableFuture<Void> ended = this.node.calls().submit(NodeCalls.Call.of(() -> end(NodePhase.STOPPED)));
		if (!this.scheduler.awaitQuietly(ended, NodeCalls.TIMEOUT)) {
			this.log.stuck();
		}
		// This does something only if the node thread is stuck or has been shut down.
		end(NodePhase.STOPPED);
		this.scheduler.awaitQuietly(this.released, NodeCalls.TIMEOUT);
		if (this.resources.keeper != null) {
			this.resources.keeper.awaitClosed();
		}
		this.resources.values.awaitClosed();
	}

	/** Halts on the node thread because of an internal error. */
	void abort(Throwable failure) {
		recordFailure(failure);
		this.startup.fail(new GossipException(
				"The node stopped because of an internal error (please report it): " + failure, failure));
		end(NodePhase.BROKEN);
	}

	/**
	 * Returns whether an error has stopped the node, even if the node thread could not
	 * {@link #abort} it. Any thread may call this method.
	 */
	boolean hasFailed() {
		if (this.scheduler.hasEnded() && this.driver.isOpen()) {
			recordFailure(new GossipException("The thread of the node has ended, which happens after an"
					+ " OutOfMemoryError or when a shared event loop is shut down"));
		}
		return this.state.failure() != null;
	}

	/** Begins with the steps that allocate nothing, because the heap may be full. */
	private void recordFailure(Throwable failure) {
		boolean isFirst = this.state.fail(failure);
		this.driver.refuseInput();
		try {
			if (isFirst) {
				this.log.failed(failure);
			}
		}
		catch (Throwable ex) {
			// The status still shows the failure, and the port must still be released.
		}
	}

	private synchronized void end(NodePhase phase) {
		if (advanceTo(Stage.HALTED)) {
			this.driver.close();
			this.startup.search.end();
			this.resources.exchange.close();
			this.node.warnings().reset();
			if (this.resources.keeper != null) {
				this.resources.keeper.close();
			}
			this.resources.initialValues.close();
			this.resources.values.close();
			this.released = this.resources.endpoint.close();
		}
		this.changePhase.accept(phase);
		this.drained.complete(null);
		this.left.complete(null);
	}

	/** Enters a stage, or returns false if the shutdown has come that far already. */
	private synchronized boolean advanceTo(Stage next) {
		if (next.compareTo(this.stage) <= 0) {
			return false;
		}
		this.stage = next;
		return true;
	}

	/** Delays a leave until what the node thread has just begun to gossip has spread. */
	void lingerBeforeLeaving() {
		this.spreadNanos = this.scheduler.nanoTime()
				+ LINGER_INTERVALS * this.node.config().get(AdvancedSettings.GOSSIP_INTERVAL).toNanos();
	}

	/** Returns whether the node has left or halted. */
	boolean isGone() {
		return this.stage.compareTo(Stage.LEFT) >= 0;
	}

	Duration workTimeout() {
		return Objects.requireNonNullElse(this.workTimeout.get(), WORK_TIMEOUT);
	}

	/**
	 * What a halt closes. There is a keeper only for a named node with a state directory.
	 */
	record Resources(Transport.Endpoint endpoint, ViewExchange exchange, @Nullable StateKeeper keeper,
			ValuePersistence values, InitialValuesLoader initialValues) {

	}

	/** The stages in order, of which any may be skipped. */
	private enum Stage {

		RUNNING, DRAINING, LEFT, HALTED

	}

}
