package io.gossip.internal.feature.topics;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import io.gossip.internal.support.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * Takes the messages of one topic without waiting for the node thread: those of the
 * blocking {@code publish} for as long as the topic has credit, and all asynchronous
 * ones. Messages that wait for that thread anyway share a batch, and none waits for a
 * batch to fill. Any thread may call the methods, unless noted.
 */
final class PublishBuffer {

	/** With its headers, a batch fits the smallest frame that a node may allow. */
	private static final int MAX_BATCH_BYTES = 20 * 1024;

	final BurstDetector bursts;

	/** How many calls wait for the node thread, or there for their turn. */
	final AtomicInteger callers = new AtomicInteger();

	private final Scheduler scheduler;

	private final Runnable membershipCheck;

	private final BiConsumer<PublishBuffer, Batch> publisher;

	/** The batches whose tasks have yet to run, the oldest first. */
	private final Deque<Batch> waiting = new ArrayDeque<>();

	/** Like the credit, it counts {@link History#ENTRY_BYTES} for each message. */
	private int waitingBytes;

	private int creditBytes;

	/** What the last waiting batch can still take, or a negative number. */
	private int roomBytes = -1;

	/**
	 * Creates a buffer without credit.
	 * @param membershipCheck throws an {@link IllegalStateException} if the node is no
	 * member
	 * @param publisher gets each batch that has passed that check, on the node thread
	 */
	PublishBuffer(Scheduler scheduler, Runnable membershipCheck, BiConsumer<PublishBuffer, Batch> publisher) {
		this.bursts = BurstDetector.ofAllThreads(scheduler::nanoTime);
		this.scheduler = scheduler;
		this.membershipCheck = membershipCheck;
		this.publisher = publisher;
	}

	/** Returns false if the caller has to wait for the node thread itself. */
	synchronized boolean offer(byte[] payload, boolean isToAll) {
		// That call throws the right exception in these cases.
		if (Thread.currentThread().isInterrupted() || this.scheduler.isNodeThread() || !add(payload, null, null)) {
			return false;
		}
		if (isToAll) {
			this.waiting.getLast().toAll.add(payload);
		}
		return true;
	}

	/**
	 * Adds a message.
	 * @param result completes on the node thread when the message is published. Without
	 * one, the message needs credit.
	 * @param onDelay given for the result of a burst, and run if that has to wait for a
	 * subscriber. The {@link FlowController} completes such a result if other messages
	 * wait here. A caller that waits for each stage is slow enough.
	 * @return false if the credit is lacking, or the node thread has ended
	 */
	synchronized boolean add(byte[] payload, @Nullable CompletableFuture<Void> result, @Nullable Runnable onDelay) {
		int cost = History.ENTRY_BYTES + payload.length;
		int bytes = Envelope.LENGTH_BYTES + payload.length;
		if ((result == null && cost > this.creditBytes) || this.scheduler.hasEnded()) {
			return false;
		}
		if (bytes > this.roomBytes) {
			if (!this.scheduler.execute(this::publishOldest)) {
				return false;
			}
			this.waiting.add(new Batch());
			this.roomBytes = MAX_BATCH_BYTES;
		}
		Batch batch = this.waiting.getLast();
		if (result != null && onDelay != null && this.waitingBytes > 0) {
			batch.burstResults.add(result);
			batch.onDelay.add(onDelay);
		}
		else if (result != null) {
			batch.results.add(result);
		}
		batch.payloads.add(payload);
		batch.cost += cost;
		this.waitingBytes += cost;
		this.roomBytes -= bytes;
		this.creditBytes = Math.max(0, this.creditBytes - cost);
		return true;
	}

	/** Keeps later messages behind a call that has just been given to the node thread. */
	synchronized void endBatch() {
		this.roomBytes = -1;
	}

	/** Sets the credit to what is free of the window, less what waits here. */
	synchronized void setCredit(int freeBytes) {
		this.creditBytes = Math.max(0, freeBytes - this.waitingBytes);
	}

	synchronized void limitCredit(int maxBytes) {
		this.creditBytes = Math.min(this.creditBytes, maxBytes);
	}

	/** Withdraws the credit, and publishes what waits. Only for the node thread. */
	void drain() {
		setCredit(0);
		// Asynchronous callers may add further batches all the time.
		for (int left = waitingBatches(); left > 0; left--) {
			publishOldest();
		}
	}

	private synchronized int waitingBatches() {
		return this.waiting.size();
	}

	private void publishOldest() {
		Batch batch = take();
		if (batch == null) {
			return;
		}
		try {
			this.membershipCheck.run();
		}
		catch (IllegalStateException ex) {
			batch.fail(ex);
			return;
		}
		try {
			this.publisher.accept(this, batch);
			batch.results.forEach((result) -> result.complete(null));
		}
		catch (RuntimeException | Error ex) {
			batch.fail(ex);
			throw ex;
		}
	}

	private synchronized @Nullable Batch take() {
		if (this.waiting.size() == 1) {
			this.roomBytes = -1;
		}
		Batch batch = this.waiting.poll();
		this.waitingBytes -= (batch != null) ? batch.cost : 0;
		return batch;
	}

	/** Messages that travel in one frame. */
	static final class Batch {

		final List<byte[]> payloads = new ArrayList<>();

		/** The payloads that this node's listeners get too. */
		final List<byte[]> toAll = new ArrayList<>();

		final List<CompletableFuture<Void>> burstResults = new ArrayList<>();

		final List<Runnable> onDelay = new ArrayList<>();

		private final List<CompletableFuture<Void>> results = new ArrayList<>();

		private int cost;

		private void fail(Throwable cause) {
			Stream.concat(this.results.stream(), this.burstResults.stream())
				.forEach((result) -> result.completeExceptionally(cause));
		}

		static Batch of(byte[] payload, boolean isToAll) {
			Batch batch = new Batch();
			batch.payloads.add(payload);
			if (isToAll) {
				batch.toAll.add(payload);
			}
			return batch;
		}

	}

}
