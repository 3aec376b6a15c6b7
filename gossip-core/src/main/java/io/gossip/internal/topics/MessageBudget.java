package io.gossip.internal.topics;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory that the queues and inboxes of all topics of a node take together.
 * None of them may hold more than is still free, so stuck topics leave room for the
 * others. Any thread may call the methods.
 */
final class MessageBudget {

	static final int MAX_BYTES = 40 << 20;

	/** What each queue and each topic's inboxes may hold even if nothing is free. */
	static final int MIN_SHARE_BYTES = 64 * 1024;

	private final AtomicLong usedBytes = new AtomicLong();

	void count(long bytes) {
		this.usedBytes.addAndGet(bytes);
	}

	/**
	 * Returns how much a queue may hold now, if it may never hold more than a maximum.
	 */
	int limit(int maxBytes) {
		return Math.clamp(MAX_BYTES - this.usedBytes.get(), MIN_SHARE_BYTES, maxBytes);
	}

}
