package io.gossip.internal.runtime;

import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;

import io.gossip.Address;
import io.gossip.NodePhase;
import io.gossip.GossipMessage;
import io.gossip.NodeId;
import io.gossip.internal.transport.Inbound;
import io.gossip.internal.transport.MessageResult;
import io.gossip.diagnostics.DropReason;
import io.gossip.diagnostics.ProtocolObserver;
import io.gossip.internal.protocol.UnreachableReason;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.netty.channel.EventLoop;
import org.jspecify.annotations.Nullable;

/**
 * Runs one protocol engine on the event loop. In a step, the engine handles one input,
 * such as a packet. After each step, the driver flushes the packets and publishes the
 * view. Then it passes events and messages to the listeners, reports a new phase, and
 * schedules the next wake-up.
 *
 * <p>
 * A step never starts within another one. If a socket reports an unreachable peer during
 * a step, the driver handles the report after that step. An exception from the engine is
 * an internal error and stops the node.
 */
final class EventLoopDriver implements Inbound {

	private static final long EARLY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

	private final EventLoop loop;

	private final ProtocolObserver observer;

	private final ApplicationSide application;

	private final Watcher watcher;

	private @Nullable Core core;

	private boolean stepping;

	private boolean closed;

	/**
	 * The exception that the observer threw during the current step, null if there was
	 * none. It stops the node at the end of the step.
	 */
	private @Nullable Throwable failureInStep;

	private @Nullable ScheduledFuture<?> wakeUp;

	private int incarnation;

	private int contentVersion;

	private long armedNanos = GossipEngine.NO_DEADLINE;

	/**
	 * Creates a driver that is not open.
	 * @param loop the event loop
	 * @param observer is told of dropped packets and messages
	 * @param application receives events, messages and values
	 * @param watcher is told of changes in the life of the node
	 */
	EventLoopDriver(EventLoop loop, ProtocolObserver observer, ApplicationSide application, Watcher watcher) {
		this.loop = loop;
		this.observer = observer;
		this.application = application;
		this.watcher = watcher;
	}

	/**
	 * Receives new phases and versions of the node, messages from other nodes, and
	 * internal errors. The event loop calls all methods.
	 */
	interface Watcher {

		/** Called when the node has entered another phase, such as {@code JOINED}. */
		void onPhase(NodePhase phase);

		/**
		 * Called when one of the two version numbers of the node has grown: the
		 * incarnation, or the version of its address, zone and metadata.
		 */
		void onVersions(int incarnation, int contentVersion);

		/**
		 * Called when a message from another node has arrived that is not for the
		 * application, such as a question about the view of this node.
		 */
		void onMessage(GossipMessage message);

		/**
		 * Called when an internal error has stopped the node and its sockets are closed.
		 */
		void onFailure(Throwable failure);

	}

	/** The engine and the objects that every step needs. */
	private record Core(GossipEngine engine, DriverEffects effects, PublishedState published) {
	}

	void open(GossipEngine engine, DriverEffects effects, PublishedState published) {
		this.core = new Core(engine, effects, published);
	}

	void broadcast(byte[] body, MessageResult result) {
		message(result, (running, nowNanos) -> result.end(running.engine.broadcast(nowNanos, body)));
	}

	void putValue(String key, @Nullable String value, MessageResult result) {
		message(result, (running, nowNanos) -> result.end(running.engine.putValue(nowNanos, key, value)));
	}

	void send(NodeId target, byte[] body, MessageResult result) {
		message(result, (running, nowNanos) -> {
			running.effects.expectFrame(result);
			DropReason reason = running.engine.send(nowNanos, target, body);
			if (reason != null) {
				running.effects.expectFrame(null);
				result.refuse(reason);
			}
		});
	}

	/**
	 * Passes a message or a change of a cluster value to the engine. If the node has
	 * stopped, the result fails.
	 */
	private void message(MessageResult result, ObjLongConsumer<Core> input) {
		Core running = this.core;
		if (this.stepping) {
			this.loop.execute(() -> message(result, input));
			return;
		}
		if (running != null) {
			input((engine, nowNanos) -> input.accept(running, nowNanos));
		}
		if (this.closed || running == null) {
			result.lose("the node has stopped");
		}
	}

	@Override
	public void onDatagram(Address from, byte[] buffer, int offset, int length) {
		onPacket(false, from, buffer, offset, length);
	}

	@Override
	public void onFrame(Address from, byte[] buffer, int offset, int length) {
		onPacket(true, from, buffer, offset, length);
	}

	/**
	 * Handles a packet at once, because the next packet overwrites the buffer. This runs
	 * for every packet, so it creates no objects.
	 */
	private void onPacket(boolean isFrame, Address from, byte[] buffer, int offset, int length) {
		Core running = enter();
		if (running == null) {
			return;
		}
		try {
			if (isFrame) {
				running.engine.onFrame(System.nanoTime(), from, buffer, offset, length);
			}
			else {
				running.engine.onDatagram(System.nanoTime(), from, buffer, offset, length);
			}
			settle(running);
		}
		catch (Throwable ex) {
			fail(ex);
		}
		finally {
			this.stepping = false;
		}
	}

	@Override
	public void onUnreachable(Address to, UnreachableReason why) {
		input((engine, nowNanos) -> engine.onUnreachable(nowNanos, to, why));
	}

	@Override
	public void onWritable(boolean writable) {
		input((engine, nowNanos) -> engine.onWritable(nowNanos, writable));
	}

	@Override
	public void onDropped(DropReason reason) {
		if (this.closed) {
			return;
		}
		try {
			this.observer.onDropped(reason);
		}
		catch (Throwable ex) {
			if (this.stepping) {
				this.failureInStep = ex;
			}
			else {
				fail(ex);
			}
		}
	}

	private void onWakeUp() {
		this.wakeUp = null;
		this.armedNanos = GossipEngine.NO_DEADLINE;
		input(GossipEngine::onTimer);
	}

	/**
	 * Lets the engine handle an input that is not a packet, such as a timer. If a step is
	 * running, the input waits until the step is over.
	 */
	void input(ObjLongConsumer<GossipEngine> input) {
		if (this.stepping) {
			this.loop.execute(() -> input(input));
			return;
		}
		Core running = enter();
		if (running == null) {
			return;
		}
		try {
			input.accept(running.engine, System.nanoTime());
			settle(running);
		}
		catch (Throwable ex) {
			fail(ex);
		}
		finally {
			this.stepping = false;
		}
	}

	/**
	 * Begins a step, in which the engine handles one input. Returns null if the node has
	 * not been opened yet or is closed.
	 */
	private @Nullable Core enter() {
		if (!this.loop.inEventLoop()) {
			throw new IllegalStateException(
					"only the event loop may touch the engine, not " + Thread.currentThread().getName());
		}
		if (this.closed || this.core == null) {
			return null;
		}
		if (this.stepping) {
			throw new IllegalStateException("a step is running already");
		}
		this.stepping = true;
		return this.core;
	}

	private void settle(Core running) {
		if (this.failureInStep != null) {
			fail(this.failureInStep);
		}
		if (this.closed) {
			return;
		}
		running.effects.flush();
		boolean newPhase = running.published.publish(running.engine);
		running.effects.deliverTo(this.application.events());
		running.effects.deliverTo(this.application.values());
		for (int lost = running.effects.deliverTo(this.application.messages(),
				this.watcher::onMessage); lost > 0; lost--) {
			this.observer.onDropped(DropReason.MESSAGE_QUEUE_FULL);
		}
		tellVersions(running.engine);
		if (newPhase) {
			NodePhase phase = running.published.phase();
			if (phase == NodePhase.JOINED) {
				this.application.values().joined(running.engine.self().id());
			}
			this.watcher.onPhase(phase);
		}
		arm(running.engine.nextDeadline());
	}

	private void tellVersions(GossipEngine engine) {
		int newContentVersion = engine.self().contentVersion();
		if (engine.incarnation() != this.incarnation || newContentVersion != this.contentVersion) {
			this.incarnation = engine.incarnation();
			this.contentVersion = newContentVersion;
			this.watcher.onVersions(this.incarnation, this.contentVersion);
		}
	}

	/**
	 * Schedules the next wake-up of the engine. If a wake-up is already scheduled within
	 * the last 20 ms before the deadline, it stays. Otherwise, a new one replaces it. A
	 * later wake-up would delay the engine. A much earlier one would wake the thread for
	 * nothing, which costs far more than scheduling again.
	 */
	private void arm(long deadlineNanos) {
		if (this.closed || deadlineNanos == GossipEngine.NO_DEADLINE) {
			return;
		}
		if (this.wakeUp != null) {
			long later = deadlineNanos - this.armedNanos;
			if (later >= 0 && later < EARLY_NANOS) {
				return;
			}
			this.wakeUp.cancel(false);
		}
		long delay = Math.max(0, deadlineNanos - System.nanoTime());
		this.armedNanos = deadlineNanos;
		this.wakeUp = this.loop.schedule(this::onWakeUp, delay, TimeUnit.NANOSECONDS);
	}

	private void fail(Throwable failure) {
		Core running = this.core;
		if (this.closed || running == null) {
			return;
		}
		end(running);
		running.published.fail(failure);
		this.watcher.onFailure(failure);
	}

	/**
	 * Closes the sockets and cancels the wake-up. The engine receives no further input.
	 */
	void close() {
		Core running = this.core;
		if (!this.closed && running != null) {
			end(running);
			running.published.stop();
		}
		this.closed = true;
	}

	private void end(Core running) {
		this.closed = true;
		if (this.wakeUp != null) {
			this.wakeUp.cancel(false);
			this.wakeUp = null;
		}
		running.effects.close();
	}

}
