package io.gossip.internal.feature.topics;

import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import io.gossip.Member;
import io.gossip.MessagesMissed;
import io.gossip.internal.support.Scheduler;

/**
 * Puts the messages that one instance publishes on one topic in order, and fetches those
 * that are missing. Only the node thread calls the methods.
 */
final class ReorderBuffer {

	/** Gossiped messages may overtake each other by this much. */
	private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	/** Messages that are known to exist are given up after this many vain fetches. */
	private static final int MAX_FETCHES = 10;

	/** Leaves a slow publisher time to answer a retry before the last. */
	private static final int MAX_SPACING = 6;

	/** The size of a gap comes from a peer, and must not make a counter overflow. */
	private static final long MAX_LOST = 1_000_000;

	private final TopicReceiver topicReceiver;

	private final Scheduler scheduler;

	private final Messenger messenger;

	/** When this node began to listen, by the publisher's clock, or a little earlier. */
	private long sinceNanos;

	private final NavigableMap<Long, byte[]> early = new TreeMap<>();

	private Member publisher;

	private int earlyBytes;

	/** The number of the next message for the listeners. */
	private long next;

	/** All numbers below this one have been published. */
	private long known;

	/** The lowest of the latest messages that were ignored as repetitions. */
	private long ignored = Long.MAX_VALUE;

	/** The end of the running replay, at which the next one is due. */
	private long replayEnd;

	/** The first number of the latest fetch. */
	private long fetchedFrom;

	/** Of this many retries, one is sent. It grows if the publisher proves slow. */
	private int spacing = 1;

	/** The number of fetches since the last progress. */
	private int fetches;

	private boolean isFetching;

	private boolean isTimerSet;

	private boolean isClosed;

	ReorderBuffer(TopicReceiver topicReceiver, Scheduler scheduler, Messenger messenger, Member publisher) {
		this.topicReceiver = topicReceiver;
		this.scheduler = scheduler;
		this.messenger = messenger;
		this.publisher = publisher;
	}

	int startId() {
		return this.publisher.startId();
	}

	/** Returns the number below which all messages are queued for the listeners. */
	long position() {
		return this.next;
	}

	boolean isComplete(long nextNumber) {
		return this.next >= nextNumber;
	}

	/**
	 * Handles consecutive messages.
	 * @param isInOrder whether they came over TCP, so that no earlier one is on its way
	 */
	void onMessages(Member sender, long first, List<byte[]> payloads, boolean isInOrder) {
		this.publisher = sender;
		boolean isAfterGap = first > this.next;
		long number = first;
		if (first == this.next && this.early.isEmpty()) {
			int delivered = this.topicReceiver.deliverWhileRoom(sender, payloads);
			this.fetches = (delivered > 0) ? 0 : this.fetches;
			this.ignored = Long.MAX_VALUE;
			this.next += delivered;
			number += delivered;
		}
		boolean hasRoom = number - first < payloads.size() && this.topicReceiver.hasRoomToReorder();
		for (byte[] payload : payloads.subList((int) (number - first), payloads.size())) {
			this.ignored = (number < this.next) ? Math.min(this.ignored, number) : Long.MAX_VALUE;
			if (number > this.next && !hasRoom) {
				// It will not be sent again unasked, so stop waiting for the rest of the
				// replay.
				this.replayEnd = Math.min(this.replayEnd, number);
			}
			else if (number >= this.next && this.early.putIfAbsent(number, payload) == null) {
				countEarly(History.ENTRY_BYTES + payload.length);
			}
			number++;
		}
		this.known = Math.max(this.known, number);
		// What only gossip has announced may still be on its way over a slow connection.
		proceed(isInOrder && (isAfterGap || number == this.replayEnd));
	}

	/** Handles the news that all numbers below the given one have been published. */
	void onPublished(long nextNumber, boolean isInOrder) {
		if (nextNumber < this.next) {
			// This node has seen a higher number than the publisher claims. Either the
			// claim is outdated or that number was forged, so ask the publisher.
			fetch();
		}
		this.known = Math.max(this.known, nextNumber);
		proceed(isInOrder);
	}

	/**
	 * The announcement of a replay is no progress, because it is small and may pass where
	 * the messages get stuck.
	 */
	void onReplay(Control.Replay replay) {
		if (replay.from() >= this.fetchedFrom) {
			this.isFetching = false;
		}
		else {
			// This answers a needless retry, which has made a slow publisher slower.
			this.spacing = Math.min(2 * this.spacing, MAX_SPACING);
		}
		this.replayEnd = Math.max(this.replayEnd, replay.to());
		this.known = Math.max(this.known, replay.to());
		if (replay.isLost()) {
			reportLost(replay.from() - this.next, /* isUnreachable= */ false);
		}
		skipTo(replay.from(), replay.isLost());
		proceed(/* mayFetchNow= */ false);
	}

	/**
	 * Forgets what forged messages have claimed, and fetches the real ones that they have
	 * hidden.
	 */
	void onRewind(long published) {
		if (this.next > published) {
			this.topicReceiver.report(MessagesMissed.Cause.LOST, this.publisher);
			this.next = Math.max(Math.min(published, this.ignored), 0);
		}
		clearEarly();
		this.known = published;
		this.replayEnd = 0;
		this.fetches = 0;
		this.isFetching = false;
		proceed(/* mayFetchNow= */ true);
	}

	/** Goes on after the queue of the listeners was full. */
	void onRoom() {
		if (!this.isClosed) {
			proceed(/* mayFetchNow= */ true);
		}
	}

	private void skipTo(long number, boolean isLost) {
		if (number > this.next) {
			if (isLost) {
				this.topicReceiver.report(MessagesMissed.Cause.LOST, this.publisher);
			}
			this.next = number;
			this.fetches = 0;
			while (!this.early.isEmpty() && this.early.firstKey() < number) {
				remove(this.early.firstKey());
			}
		}
	}

	/**
	 * Counts what a publisher that is gone has certainly taken with it. Until this
	 * reorder buffer has a position, the messages that it lacks may all be from before
	 * this node listened.
	 */
	private long missingBelow(long number) {
		return (this.next > 0) ? number - this.next : this.early.headMap(number).size();
	}

	private void reportLost(long count, boolean isUnreachable) {
		if (count > 0 && this.topicReceiver.isListenedTo()) {
			this.messenger.reportLost(this.topicReceiver.name(), this.publisher, Math.min(count, MAX_LOST),
					isUnreachable);
		}
	}

	private byte[] remove(long number) {
		byte[] payload = Objects.requireNonNull(this.early.remove(number));
		countEarly(-History.ENTRY_BYTES - payload.length);
		return payload;
	}

	private void countEarly(int bytes) {
		this.earlyBytes += bytes;
		this.topicReceiver.countInReorderBuffers(bytes);
	}

	private void clearEarly() {
		this.early.clear();
		countEarly(-this.earlyBytes);
	}

	private boolean requestRoom() {
		return this.topicReceiver.requestRoom(this.publisher);
	}

	private void deliverWhile(BooleanSupplier hasRoom) {
		while (this.early.containsKey(this.next) && hasRoom.getAsBoolean()) {
			this.topicReceiver.deliver(this.publisher, remove(this.next++));
			this.fetches = 0;
		}
	}

	private void proceed(boolean mayFetchNow) {
		deliverWhile(this::requestRoom);
		if (this.next >= this.known) {
			this.spacing = 1;
			return;
		}
		if (mayFetchNow && !this.isFetching && this.next >= this.replayEnd && !this.early.containsKey(this.next)
				&& requestRoom()) {
			fetch();
		}
		if (!this.isTimerSet) {
			this.isTimerSet = true;
			long before = this.next;
			// The jitter keeps the subscribers of a large cluster from fetching at once.
			this.scheduler.schedule(RETRY_NANOS + this.scheduler.random().nextLong(RETRY_NANOS / 2),
					() -> onTimer(before));
		}
	}

	private void onTimer(long nextBefore) {
		this.isTimerSet = false;
		if (this.isClosed) {
			return;
		}
		if (this.next == nextBefore && this.next < this.known && !this.early.containsKey(this.next) && requestRoom()) {
			if (this.fetches < MAX_FETCHES) {
				retry();
			}
			else {
				long number = this.early.isEmpty() ? this.known : this.early.firstKey();
				boolean isMember = this.messenger.view()
					.find(this.publisher.id())
					.filter((status) -> status.state().isLive())
					.isPresent();
				reportLost(isMember ? number - this.next : missingBelow(number),
						/* isUnreachable= */ true);
				skipTo(number, true);
			}
		}
		proceed(/* mayFetchNow= */ false);
	}

	/** A retry that is left out counts too, so that a loss is reported no later. */
	private void retry() {
		int attempt = this.fetches + 1;
		if (attempt % this.spacing == 0 || attempt == MAX_FETCHES) {
			fetch();
		}
		else {
			this.fetches = attempt;
		}
	}

	private void fetch() {
		this.fetches++;
		this.isFetching = true;
		this.fetchedFrom = this.next;
		var _ = this.messenger.send(this.publisher, null, new Control.Fetch(this.topicReceiver.name(), startId(),
				this.next, this.sinceNanos, Math.max(this.next, this.known))
			.encode());
	}

	/** Queues what has arrived, because its publisher cannot wait for the listeners. */
	void flush() {
		deliverWhile(() -> this.topicReceiver.backlogBytes(this.publisher) < MessageBudget.MAX_BYTES);
	}

	/** Gives up the messages that the publisher has taken with it. */
	void onPublisherEnded() {
		if (!this.isClosed) {
			reportLost(missingBelow(this.known), /* isUnreachable= */ false);
		}
		close();
	}

	/** Stops fetching. */
	void close() {
		this.isClosed = true;
		this.spacing = 1;
		clearEarly();
	}

	void open(long since) {
		this.sinceNanos = since;
		this.isClosed = false;
	}

	boolean isClosed() {
		return this.isClosed;
	}

}
