package io.gossip.internal.topics;

import java.util.ArrayDeque;

import io.gossip.ClusterEvent;
import io.gossip.MessagesMissed;
import io.gossip.NodeEvent;
import io.gossip.NodePhase;
import io.gossip.Subscription;
import io.gossip.internal.events.Callbacks;
import io.gossip.internal.events.ListenerQueue;
import io.gossip.internal.protocol.GossipMessage;
import io.gossip.internal.support.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * One topic of a node: the timer of its {@link NumberedTopic}, and the queue in which
 * {@link GossipMessage}s and {@link MessagesMissed} wait for its listeners. Only the node
 * thread uses the numbering, so slow listeners cannot make it see gaps.
 */
final class TopicChannel extends ListenerQueue<Object> {

	private static final long QUEUED_BYTES_MAX = 1 << 24;

	private final String name;

	private final Scheduler scheduler;

	private final int queueMax;

	private final NumberedTopic numbered;

	private final MessagesMissed overflow;

	private long queuedBytes;

	private boolean isRunning;

	private @Nullable Subscription timer;

	private long timerNanos;

	TopicChannel(String name, Scheduler scheduler, Callbacks callbacks, Messenger messenger, int queueMax,
			boolean isJoined) {
		super(callbacks, "topic '" + name + "'");
		this.name = name;
		this.scheduler = scheduler;
		this.queueMax = queueMax;
		this.overflow = new MessagesMissed(name, MessagesMissed.Cause.LOST, null);
		this.numbered = new NumberedTopic(name, scheduler.random().nextInt(),
				(payload) -> messenger.broadcast(name, payload), this::publish);
		this.isRunning = isJoined;
		if (isJoined) {
			this.numbered.joined(scheduler.nanoTime());
		}
	}

	String name() {
		return this.name;
	}

	void broadcast(byte[] payload) {
		try {
			this.numbered.broadcast(this.scheduler.nanoTime(), payload);
		}
		finally {
			arm();
		}
	}

	boolean onMessage(GossipMessage message) {
		if (message.kind() == GossipMessage.Kind.DIRECT) {
			return publish(message);
		}
		byte[] payload = this.numbered.receive(this.scheduler.nanoTime(), message);
		arm();
		return payload == null || publish(new GossipMessage(message.origin(), this.name, payload, message.kind()));
	}

	void onEvent(ClusterEvent event) {
		if (event instanceof NodeEvent.PhaseChanged change) {
			this.isRunning = change.phase() == NodePhase.JOINED;
			if (this.isRunning) {
				this.numbered.joined(this.scheduler.nanoTime());
			}
		}
		this.numbered.onEvent(this.scheduler.nanoTime(), event);
		arm();
	}

	void onStall(long stallNanos) {
		this.numbered.onStall(stallNanos);
	}

	/** Makes sure that the timer fires no later than the next deadline. */
	private void arm() {
		long nowNanos = this.scheduler.nanoTime();
		long delayNanos = this.numbered.nanosUntilDue(nowNanos);
		if (!this.isRunning || delayNanos == Long.MAX_VALUE) {
			return;
		}
		if (this.timer != null) {
			if (this.timerNanos - nowNanos <= delayNanos) {
				return;
			}
			this.timer.close();
		}
		this.timerNanos = nowNanos + delayNanos;
		this.timer = this.scheduler.schedule(delayNanos, this::onTimer);
	}

	private void onTimer() {
		this.timer = null;
		if (this.isRunning) {
			this.numbered.onTimer(this.scheduler.nanoTime());
			arm();
		}
	}

	/** Replaces whatever does not fit by one report that messages were lost. */
	@Override
	protected boolean add(ArrayDeque<Object> waiting, Object event) {
		if (waiting.size() < this.queueMax && this.queuedBytes + bytesOf(event) <= QUEUED_BYTES_MAX) {
			this.queuedBytes += bytesOf(event);
			return waiting.add(event);
		}
		if (!this.overflow.equals(waiting.peekLast())) {
			waiting.add(this.overflow);
		}
		return false;
	}

	@Override
	protected void taken(Object event) {
		this.queuedBytes -= bytesOf(event);
	}

	private static int bytesOf(Object event) {
		return (event instanceof GossipMessage message) ? message.size() : 0;
	}

}
