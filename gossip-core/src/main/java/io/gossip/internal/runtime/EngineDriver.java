package io.gossip.internal.runtime;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;

import io.gossip.Address;
import io.gossip.ClusterEvent;
import io.gossip.ClusterValueChanged;
import io.gossip.Member;
import io.gossip.NodeId;
import io.gossip.NodePhase;
import io.gossip.Subscription;
import io.gossip.config.GossipConfig;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.protocol.Effects;
import io.gossip.internal.protocol.Finding;
import io.gossip.internal.protocol.GossipMessage;
import io.gossip.internal.protocol.UnreachableReason;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.internal.support.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * Runs one engine on the node thread. In a step, the engine handles one input, such as a
 * packet or a timer. The driver then flushes its packets, hands its events to the
 * {@link Listener} and schedules its next wake-up.
 *
 * <p>
 * Steps never nest: an input that arrives during a step waits until that is over. An
 * exception from the engine is an internal error and stops the node.
 */
final class EngineDriver implements Inbound, Effects {

	private static final long EARLY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

	private static final int MAX_EARLY_FRAMES = 32;

	private final GossipConfig config;

	private final Scheduler scheduler;

	private final Transport.Endpoint endpoint;

	private final Counters counters;

	private final PublishedState state;

	private final Listener listener;

	private final List<Runnable> early = new ArrayList<>();

	private final List<Finding> findings = new ArrayList<>();

	private final List<ClusterEvent> events = new ArrayList<>();

	private final List<ClusterValueChanged> changes = new ArrayList<>();

	private final List<GossipMessage> messages = new ArrayList<>();

	/** Null before the driver is opened and once it refuses input. */
	private volatile @Nullable GossipEngine engine;

	private volatile boolean isRefusing;

	private boolean isStepping;

	/** The result of the direct message in the next frame, if it carries one. */
	private @Nullable CompletableFuture<Void> nextWritten;

	private @Nullable Subscription wakeUp;

	private long armedNanos;

	EngineDriver(GossipConfig config, Scheduler scheduler, Transport.Endpoint endpoint, Counters counters,
			PublishedState state, Listener listener) {
		this.config = config;
		this.scheduler = scheduler;
		this.endpoint = endpoint;
		this.counters = counters;
		this.state = state;
		this.listener = listener;
	}

	void open(GossipEngine opened) {
		if (this.isRefusing) {
			throw new IllegalStateException("The start of the node was abandoned");
		}
		this.engine = opened;
		arm(opened.nextDeadline());
	}

	/** Returns whether the engine takes input. Any thread may call this method. */
	boolean isOpen() {
		return this.engine != null;
	}

	/** Prevents further steps. Any thread may call this method. */
	void refuseInput() {
		this.isRefusing = true;
		this.engine = null;
	}

	void close() {
		refuseInput();
		if (this.wakeUp != null) {
			this.wakeUp.close();
		}
	}

	/** Reads the state of the engine, or returns null if it takes no more input. */
	<T> @Nullable T read(Function<GossipEngine, @Nullable T> reader) {
		GossipEngine running = this.engine;
		return (running != null) ? reader.apply(running) : null;
	}

	/** Lets the engine handle an input that is not a packet. */
	void input(ObjLongConsumer<GossipEngine> input) {
		GossipEngine running = this.engine;
		if (this.isStepping) {
			inputLater(input);
		}
		else if (running != null) {
			begin();
			try {
				input.accept(running, this.scheduler.nanoTime());
				settle(running);
			}
			catch (Throwable ex) {
				this.listener.onFailure(ex);
			}
			this.isStepping = false;
		}
	}

	/**
	 * Like {@link #input}, but in a task of its own, so that the view does not change in
	 * the middle of the caller. Any thread may call this method.
	 */
	void inputLater(ObjLongConsumer<GossipEngine> input) {
		this.scheduler.execute(() -> input(input));
	}

	/**
	 * Runs a request of the application, and throws if the engine rejects it. It must not
	 * be called during a step.
	 * @param action what the caller wants, for the error message
	 */
	void request(String action, Request request) {
		@Nullable DropReason[] reason = { DropReason.NOT_READY };
		input((running, nowNanos) -> reason[0] = request.apply(running, nowNanos));
		DropReason rejection = reason[0];
		if (rejection != null) {
			throw SendErrors.rejected(action, rejection, this.state.phase(), this.config);
		}
	}

	/** Sends a direct message as a {@link #request}. */
	void send(String action, NodeId receiver, byte[] body, CompletableFuture<Void> written) {
		this.nextWritten = written;
		try {
			request(action, (running, nowNanos) -> running.send(nowNanos, receiver, body));
		}
		finally {
			this.nextWritten = null;
		}
	}

	boolean isConnected(Member member) {
		return this.endpoint.isConnected(member.address());
	}

	/** Sends a direct message to several members in one step, and ignores failures. */
	void sendLater(List<Member> receivers, boolean asDatagram, byte[] body) {
		inputLater((running, nowNanos) -> {
			for (Member receiver : receivers) {
				// The result subjects the frame to the transport's limit for messages.
				this.nextWritten = asDatagram ? null : new CompletableFuture<>();
				running.send(nowNanos, receiver.id(), asDatagram, body);
			}
			this.nextWritten = null;
		});
	}

	@Override
	public void onDatagram(Address from, byte[] buffer, int offset, int length) {
		onPacket(false, from, buffer, offset, length);
	}

	@Override
	public void onFrame(Address from, byte[] buffer, int offset, int length) {
		GossipEngine running = this.engine;
		if (running != null && running.phase() == NodePhase.STOPPED && this.early.size() < MAX_EARLY_FRAMES) {
			byte[] frame = Arrays.copyOfRange(buffer, offset, offset + length);
			this.early.add(() -> onPacket(true, from, frame, 0, length));
		}
		else {
			onPacket(true, from, buffer, offset, length);
		}
	}

	/**
	 * Handles the frames that arrived during the first lookup of the seeds, so that a
	 * node which started at the same time does not wait for its attempt to time out.
	 */
	void replayEarlyFrames() {
		this.early.forEach(this.scheduler::execute);
		this.early.clear();
	}

	/** Like {@link #input}, but without allocating, because it runs for every packet. */
	private void onPacket(boolean isFrame, Address from, byte[] buffer, int offset, int length) {
		GossipEngine running = this.engine;
		if (running == null) {
			return;
		}
		begin();
		try {
			if (isFrame) {
				running.onFrame(this.scheduler.nanoTime(), from, buffer, offset, length);
			}
			else {
				running.onDatagram(this.scheduler.nanoTime(), from, buffer, offset, length);
			}
			settle(running);
		}
		catch (Throwable ex) {
			this.listener.onFailure(ex);
		}
		this.isStepping = false;
	}

	@Override
	public void onUnreachable(Address to, UnreachableReason why) {
		input((running, nowNanos) -> running.onUnreachable(nowNanos, to, why));
		if (why == UnreachableReason.REFUSED) {
			this.listener.onConnectionRefused(to);
		}
	}

	@Override
	public void onWritable(boolean writable) {
		input((running, nowNanos) -> running.onWritable(nowNanos, writable));
	}

	@Override
	public void onDropped(DropReason reason) {
		if (isOpen()) {
			this.counters.countDrop(reason);
			if (reason == DropReason.NO_FILE_DESCRIPTOR) {
				this.listener.onFinding(new Finding.NoFileDescriptor());
			}
		}
	}

	private void begin() {
		if (!this.scheduler.isNodeThread() || this.isStepping) {
			throw new IllegalStateException("only the node thread may touch the engine, one step at a time");
		}
		this.isStepping = true;
	}

	private void settle(GossipEngine running) {
		if (isOpen()) {
			this.endpoint.flush();
			// Findings come first, because they explain a change of phase.
			for (int i = 0; i < this.findings.size(); i++) {
				this.listener.onFinding(this.findings.get(i));
			}
			this.listener.afterStep(running, this.events, this.changes, this.messages);
			arm(running.nextDeadline());
		}
		this.findings.clear();
		this.events.clear();
		this.changes.clear();
		this.messages.clear();
	}

	/**
	 * Schedules the next wake-up, unless one is already due within 20 ms before the
	 * deadline. Waking the thread much too early costs more than scheduling again.
	 */
	private void arm(long deadlineNanos) {
		if (!isOpen() || deadlineNanos == GossipEngine.NO_DEADLINE) {
			return;
		}
		if (this.wakeUp != null) {
			long later = deadlineNanos - this.armedNanos;
			if (later >= 0 && later < EARLY_NANOS) {
				return;
			}
			this.wakeUp.close();
		}
		this.armedNanos = deadlineNanos;
		this.wakeUp = this.scheduler.schedule(Math.max(0, deadlineNanos - this.scheduler.nanoTime()), () -> {
			this.wakeUp = null;
			input(GossipEngine::onTimer);
		});
	}

	@Override
	public void sendDatagram(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
		this.endpoint.sendDatagram(to, trafficClass, buffer, offset, length);
	}

	@Override
	public void sendFrame(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
		CompletableFuture<Void> written = this.nextWritten;
		this.nextWritten = null;
		this.endpoint.sendFrame(to, trafficClass, buffer, offset, length, written);
	}

	@Override
	public void lookUpSeeds() {
		this.listener.lookUpSeeds();
	}

	@Override
	public void disconnect(Address to) {
		this.endpoint.disconnect(to);
	}

	@Override
	public Instant now() {
		return this.scheduler.now();
	}

	@Override
	public void emit(ClusterEvent event) {
		this.events.add(event);
	}

	@Override
	public void report(Finding finding) {
		this.findings.add(finding);
	}

	@Override
	public void deliver(GossipMessage message) {
		this.messages.add(message);
	}

	@Override
	public void changed(ClusterValueChanged change) {
		this.changes.add(change);
	}

	/** Receives the outcome of each step. */
	interface Listener {

		/** Handles what a step has produced. The lists are valid only during the call. */
		void afterStep(GossipEngine engine, List<ClusterEvent> events, List<ClusterValueChanged> changes,
				List<GossipMessage> messages);

		void onFinding(Finding finding);

		/** See {@link Effects#lookUpSeeds()}. */
		void lookUpSeeds();

		void onConnectionRefused(Address by);

		/** Handles an internal error, and must close the driver. */
		void onFailure(Throwable failure);

	}

	/** An input that the engine may reject. */
	@FunctionalInterface
	interface Request {

		/** Returns the reason for a rejection, or null. */
		@Nullable DropReason apply(GossipEngine engine, long nowNanos);

	}

}
