package io.gossip.boot.cache;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;

import io.gossip.Topic;
import io.gossip.spi.NodeServices;
import org.jspecify.annotations.Nullable;

/**
 * Collects the invalidations of one cache and sends them: the first at once, and further
 * ones in batches. Beyond the rate limit, one clear per second replaces them. Any thread
 * may call the methods, which do not block.
 */
final class InvalidationSender {

	static final int KEYS_PER_SECOND = 5000;

	static final int BURST = 10_000;

	/** A key counts once more against the limit for each time this size. */
	private static final int KEY_BYTES = 256;

	private static final int MESSAGE_BYTES = 16 * 1024;

	private static final Duration MIN_INTERVAL = Duration.ofMillis(10);

	private static final Duration RETRY_DELAY = Duration.ofMillis(250);

	private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final NodeServices services;

	private final BooleanSupplier onUnsent;

	private final List<Topic<Invalidation>> topics;

	private final NodeServices.TaskQueue timer;

	private final Set<ByteBuffer> keys = new LinkedHashSet<>();

	private @Nullable ClearCause clear;

	private double allowance = BURST;

	private long allowanceNanos;

	private long overloadedNanos;

	private boolean isThrottled;

	private final AtomicInteger retries = new AtomicInteger();

	private final LongAdder keysSent = new LongAdder();

	/**
	 * Creates a sender.
	 * @param onUnsent is told when a message cannot be sent, and says whether to try
	 * again
	 */
	InvalidationSender(NodeServices services, BooleanSupplier onUnsent, List<Topic<Invalidation>> topics) {
		this.onUnsent = onUnsent;
		this.services = services;
		this.topics = topics;
		this.timer = services.newTaskQueue();
		this.allowanceNanos = services.nanoTime();
		this.overloadedNanos = this.allowanceNanos - SECOND_NANOS;
	}

	synchronized void evict(ByteBuffer key) {
		if (this.clear == null && this.keys.add(key)) {
			long nowNanos = this.services.nanoTime();
			double earned = (double) KEYS_PER_SECOND * (nowNanos - this.allowanceNanos) / SECOND_NANOS;
			int cost = 1 + key.remaining() / KEY_BYTES;
			this.allowance = Math.min(BURST, this.allowance + earned) - cost;
			this.allowanceNanos = nowNanos;
			if (this.allowance < 0) {
				this.allowance = 0;
				add(Invalidation.of(ClearCause.OVERLOAD));
			}
			sendUnlessThrottled();
		}
	}

	synchronized void clear(ClearCause cause) {
		add(Invalidation.of(cause));
		sendUnlessThrottled();
	}

	private void add(Invalidation invalidation) {
		this.keys.addAll(invalidation.keys());
		if (invalidation.clear() != null) {
			this.clear = invalidation.clear();
		}
		else if (this.keys.size() > BURST) {
			this.clear = ClearCause.OVERLOAD;
		}
		if (this.clear != null) {
			this.keys.clear();
		}
	}

	private void sendUnlessThrottled() {
		if (!this.isThrottled) {
			sendAndReschedule();
		}
	}

	private synchronized void sendAndReschedule() {
		this.isThrottled = this.clear != null || !this.keys.isEmpty();
		if (this.isThrottled) {
			this.timer.schedule(MIN_INTERVAL, this::sendAndReschedule);
			if (this.clear != ClearCause.OVERLOAD || this.services.nanoTime() - this.overloadedNanos >= SECOND_NANOS) {
				flush();
			}
		}
	}

	/** Sends what is waiting at once. */
	synchronized void flush() {
		List<Invalidation> messages = new ArrayList<>();
		if (this.clear != null) {
			messages.add(Invalidation.of(this.clear));
			if (this.clear == ClearCause.OVERLOAD) {
				this.overloadedNanos = this.services.nanoTime();
			}
		}
		int bytes = MESSAGE_BYTES;
		for (ByteBuffer key : this.keys) {
			if (bytes >= MESSAGE_BYTES) {
				messages.add(new Invalidation(null, new ArrayList<>()));
				bytes = 0;
			}
			messages.getLast().keys().add(key);
			bytes += 2 + key.remaining();
		}
		this.clear = null;
		this.keys.clear();
		messages.forEach(this::publish);
	}

	private void publish(Invalidation message) {
		for (Topic<Invalidation> topic : this.topics) {
			var _ = topic.publishAsync(message).whenComplete((nothing, failure) -> {
				if (failure == null) {
					this.keysSent.add(topic.equals(this.topics.getFirst()) ? message.keys().size() : 0);
				}
				else if (this.onUnsent.getAsBoolean()) {
					// The node is not a member at the moment.
					this.retries.incrementAndGet();
					this.timer.schedule(RETRY_DELAY, () -> retry(message));
				}
			});
		}
	}

	/** Counts a key once, however many topics and instances it has gone to. */
	long keysSent() {
		return this.keysSent.sum();
	}

	/** Returns whether a message waits for another attempt. */
	boolean hasUnsent() {
		return this.retries.get() > 0;
	}

	private synchronized void retry(Invalidation message) {
		this.retries.decrementAndGet();
		add(message);
		sendUnlessThrottled();
	}

}
