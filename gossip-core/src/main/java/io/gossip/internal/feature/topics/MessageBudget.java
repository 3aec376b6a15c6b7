package io.gossip.internal.feature.topics;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory that the queues and reorder buffers of all topics of a node take
 * together. None of them may hold more than is still free, so stuck topics leave room for
 * the others. Any thread may call the methods.
 */
final class MessageBudget {

	static final int MAX_BYTES = 40 << 20;

	/** What counts as free even if the budget is spent, so that every topic goes on. */
	static final int MIN_FREE_BYTES = 64 * 1024;

	private final AtomicLong usedBytes = new AtomicLong();

	void count(long bytes) {
		this.usedBytes.addAndGet(bytes);
	}

	long freeBytes() {
		return Math.max(MAX_BYTES - this.usedBytes.get(), MIN_FREE_BYTES);
	}

}
