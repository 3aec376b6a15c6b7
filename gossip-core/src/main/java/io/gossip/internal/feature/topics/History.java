package io.gossip.internal.feature.topics;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

/** The messages that this node has recently published on one topic. */
final class History {

	/**
	 * A connection lets only 2 MB wait. This covers what many threads can publish during
	 * a subscriber's stall of one second, before they count as a burst.
	 */
	static final int MAX_BYTES = 12 << 20;

	static final long MAX_AGE_NANOS = TimeUnit.MINUTES.toNanos(5);

	/** What keeping a message costs besides its payload. */
	static final int ENTRY_BYTES = 100;

	private final Deque<Entry> entries = new ArrayDeque<>();

	private final IntConsumer onResize;

	private long next;

	private long bytes;

	/** When the latest message that is no longer kept was published. */
	private long droppedNanos;

	History(IntConsumer onResize) {
		this.onResize = onResize;
	}

	/** Returns the number of the next message. */
	long next() {
		return this.next;
	}

	void add(long nowNanos, byte[] payload) {
		Entry entry = new Entry(this.next++, nowNanos, payload);
		this.entries.add(entry);
		this.bytes += entry.size();
		this.onResize.accept(entry.size());
		trim(nowNanos);
	}

	void trim(long nowNanos) {
		while (!this.entries.isEmpty()) {
			Entry oldest = this.entries.getFirst();
			if (this.bytes <= MAX_BYTES && nowNanos - oldest.publishedNanos <= MAX_AGE_NANOS) {
				return;
			}
			dropOldest();
		}
	}

	void dropOldest() {
		Entry oldest = this.entries.removeFirst();
		this.bytes -= oldest.size();
		this.onResize.accept(-oldest.size());
		this.droppedNanos = oldest.publishedNanos;
	}

	long bytes() {
		return this.bytes;
	}

	/** Returns the first of the wanted messages, and at least one if there is any. */
	List<Entry> find(long nowNanos, Control.Fetch wanted, int maxBytes) {
		trim(nowNanos);
		List<Entry> found = new ArrayList<>();
		int foundBytes = 0;
		for (Entry entry : this.entries) {
			if (foundBytes >= maxBytes) {
				break;
			}
			if (entry.number >= wanted.from() && entry.publishedNanos - wanted.sinceNanos() >= 0) {
				found.add(entry);
				foundBytes += entry.size();
			}
		}
		return found;
	}

	/** Returns whether a wanted message is no longer kept. */
	boolean hasDropped(Control.Fetch wanted) {
		long first = this.next - this.entries.size();
		return first > 0 && wanted.from() < first && this.droppedNanos - wanted.sinceNanos() >= 0;
	}

	@SuppressWarnings("ArrayRecordComponent") // never compared
	record Entry(long number, long publishedNanos, byte[] payload) {

		int size() {
			return ENTRY_BYTES + this.payload.length;
		}

	}

}
