package io.gossip.internal.feature.topics;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.gossip.internal.support.CoalescingTask;
import io.gossip.internal.support.Scheduler;

/** Limits the memory that the histories of all topics of a publisher take together. */
final class Histories {

	static final int MAX_BYTES = 32 << 20;

	private final List<History> all = new ArrayList<>();

	private final Scheduler scheduler;

	private final CoalescingTask expiry;

	private long bytes;

	Histories(Scheduler scheduler) {
		this.scheduler = scheduler;
		this.expiry = CoalescingTask.delayed(scheduler, TimeUnit.MINUTES.toNanos(1), this::expire);
	}

	History create() {
		History history = new History((change) -> this.bytes += change);
		this.all.add(history);
		return history;
	}

	/**
	 * Adds a message. The longest histories make room, so that a quiet topic keeps its
	 * own.
	 */
	void add(History history, long nowNanos, byte[] payload) {
		history.add(nowNanos, payload);
		while (this.bytes > MAX_BYTES) {
			Collections.max(this.all, Comparator.comparingLong(History::bytes)).dropOldest();
		}
		this.expiry.request();
	}

	/** Frees the old messages of topics on which nothing more is published. */
	private void expire() {
		this.all.forEach((history) -> history.trim(this.scheduler.nanoTime()));
		if (this.bytes > 0) {
			this.expiry.request();
		}
	}

}
