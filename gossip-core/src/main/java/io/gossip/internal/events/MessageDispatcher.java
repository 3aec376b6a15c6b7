package io.gossip.internal.events;

import java.util.ArrayDeque;
import java.util.concurrent.ThreadFactory;

import io.gossip.GossipMessage;
import io.gossip.MessageListener;

/**
 * The queue of received broadcasts and direct messages that wait for listeners. If the
 * queue is full, further messages are lost. The queue has its own thread, so that many
 * messages do not delay membership events.
 */
public final class MessageDispatcher extends ListenerQueue<MessageListener, GossipMessage> {

	/**
	 * The maximum size of all waiting messages together, in bytes. A message that would
	 * exceed it is dropped.
	 */
	private static final long QUEUED_BYTES_MAX = 1 << 24;

	private final int queueMax;

	private long queuedBytes;

	public MessageDispatcher(int queueMax, ThreadFactory threadFactory) {
		super(threadFactory);
		this.queueMax = queueMax;
	}

	@Override
	boolean add(ArrayDeque<GossipMessage> waiting, GossipMessage message) {
		if (waiting.size() >= this.queueMax || this.queuedBytes + message.size() > QUEUED_BYTES_MAX) {
			return false;
		}
		this.queuedBytes += message.size();
		return waiting.add(message);
	}

	@Override
	void removed(GossipMessage message) {
		this.queuedBytes -= message.size();
	}

	@Override
	void cleared() {
		this.queuedBytes = 0;
	}

	@Override
	void deliver(MessageListener listener, GossipMessage message) {
		listener.onMessage(message);
	}

}
