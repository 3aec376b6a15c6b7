package io.gossip.internal.topics;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

import io.gossip.internal.support.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * Takes the messages of the blocking {@code publish} on one topic without waiting for the
 * node thread, for as long as the topic has credit. Messages that wait for that thread
 * anyway share a batch, and none waits for a batch to fill. Any thread may call the
 * methods, unless noted.
 */
final class Outlet {

	/** Each message also counts {@link History#ENTRY_BYTES}. */
	static final int CREDIT_BYTES = 64 * 1024;

	/** With its headers, a batch fits the smallest frame that a node may allow. */
	private static final int MAX_BATCH_BYTES = 20 * 1024;

	private final Scheduler scheduler;

	private final Consumer<List<byte[]>> publisher;

	/** The batches whose tasks have yet to run, the oldest first. */
	private final Deque<List<byte[]>> waiting = new ArrayDeque<>();

	private int creditBytes;

	/** What the last waiting batch can still take, or a negative number. */
	private int roomBytes = -1;

	/**
	 * Creates an outlet without credit.
	 * @param publisher gets each batch on the node thread
	 */
	Outlet(Scheduler scheduler, Consumer<List<byte[]>> publisher) {
		this.scheduler = scheduler;
		this.publisher = publisher;
	}

	/** Returns false if the caller has to wait for the node thread itself. */
	boolean offer(byte[] payload) {
		// That call throws the right exception in these cases.
		return !Thread.currentThread().isInterrupted() && !this.scheduler.isNodeThread() && !this.scheduler.hasEnded()
				&& add(payload);
	}

	private synchronized boolean add(byte[] payload) {
		int cost = History.ENTRY_BYTES + payload.length;
		int bytes = Envelope.LENGTH_BYTES + payload.length;
		if (cost > this.creditBytes) {
			return false;
		}
		if (bytes > this.roomBytes) {
			if (!this.scheduler.execute(this::publishOldest)) {
				return false;
			}
			this.waiting.add(new ArrayList<>());
			this.roomBytes = MAX_BATCH_BYTES;
		}
		this.waiting.getLast().add(payload);
		this.roomBytes -= bytes;
		this.creditBytes -= cost;
		return true;
	}

	/** Keeps later messages behind a call that has just been given to the node thread. */
	synchronized void endBatch() {
		this.roomBytes = -1;
	}

	synchronized void setCredit(int bytes) {
		this.creditBytes = bytes;
	}

	/** Withdraws the credit, and publishes what waits. Only for the node thread. */
	void drain() {
		setCredit(0);
		for (List<byte[]> batch = take(); batch != null; batch = take()) {
			this.publisher.accept(batch);
		}
	}

	/** Withdraws the credit, and discards what waits. */
	synchronized void discard() {
		this.creditBytes = 0;
		this.roomBytes = -1;
		this.waiting.clear();
	}

	private void publishOldest() {
		List<byte[]> batch = take();
		if (batch != null) {
			this.publisher.accept(batch);
		}
	}

	private synchronized @Nullable List<byte[]> take() {
		if (this.waiting.size() == 1) {
			this.roomBytes = -1;
		}
		return this.waiting.poll();
	}

}
