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
 * Puts the messages that one process publishes on one topic in order, and fetches those
 * that are missing. Only the node thread calls the methods.
 *
 * <p>
 * The publisher numbers its messages consecutively. A <em>fetch</em> asks it to send them
 * again from a given number. It answers with a <em>replay</em>, which is the announcement
 * of a range of numbers, followed by those messages. To <em>deliver</em> a message is to
 * queue it for the listeners. The next number to deliver ({@link #next}) and the first
 * that is not known to be published ({@link #known}) determine the state of an open
 * buffer:
 * <ul>
 * <li><b>Up to date:</b> {@code next} has reached {@code known}. A new message, or the
 * news that one was published, raises {@code known}.
 * <li><b>Blocked:</b> {@code next} is below {@code known}, but the listeners' queue is
 * full. Messages wait in {@link #early} or in the publisher's history, and no gap is
 * fetched or given up until there is room, unless a replay skips it.
 * <li><b>Missing a message:</b> the queue has room, but message {@code next} has not
 * arrived. The buffer fetches at once if the message cannot still be on its way, and no
 * fetch or replay is running. Otherwise a timer fetches after 500 to 750 ms without
 * progress, and keeps retrying. After ten attempts, the buffer reports {@code LOST}, and
 * skips to the first message that it has, or else to {@code known}. It also skips to the
 * start of a replay, which is a loss only if the publisher says so.
 * </ul>
 *
 * <p>
 * The buffer is <b>closed</b> when {@link LossDetector} forgets the publisher, or this
 * node stops. It then drops the waiting messages and stops fetching, but keeps its
 * position for five minutes. The publisher may only have been cut off, so a further
 * message from it reopens the buffer.
 *
 * <p>
 * These invariants hold:
 * <ul>
 * <li>Messages are delivered in the order of their numbers, and at most once, because
 * {@code next} only grows. The exception is {@link #onRewind}, which undoes the effect of
 * forged numbers.
 * <li>Every number in {@code early} is at least {@code next} and below {@code known}.
 * <li>While an open buffer is not up to date, its timer is set.
 * </ul>
 */
final class ReorderBuffer {

	/**
	 * The least wait before the timer fetches, because gossiped messages may overtake
	 * each other by this much.
	 */
	private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	/** Messages that are known to exist are given up after this many vain fetches. */
	private static final int MAX_FETCHES = 10;

	/**
	 * The limit of {@link #spacing}, which leaves a slow publisher time to answer one
	 * retry before the last one is sent.
	 */
	private static final int MAX_SPACING = 6;

	/**
	 * The most messages that one gap counts as lost. The size of a gap comes from a peer,
	 * and must not make a counter overflow.
	 */
	private static final long MAX_LOST = 1_000_000;

	private final TopicReceiver topicReceiver;

	private final Scheduler scheduler;

	private final Messenger messenger;

	/** When this node began to listen, by the publisher's clock, or a little earlier. */
	private long sinceNanos;

	/** The messages that wait for an earlier one or for room, by their numbers. */
	private final NavigableMap<Long, byte[]> early = new TreeMap<>();

	private Member publisher;

	private int earlyBytes;

	/** The number of the next message for the listeners. */
	private long next;

	/** All numbers below this one have been published. */
	private long known;

	/**
	 * The lowest number in the latest series of messages that were ignored as duplicates.
	 * A rewind goes back to it, because forged messages may have taken their numbers.
	 */
	private long ignored = Long.MAX_VALUE;

	/**
	 * The number after the last message of the running replay. Before {@link #next}
	 * reaches it, only the timer fetches a gap.
	 */
	private long replayEnd;

	/** The first number of the latest fetch. */
	private long fetchedFrom;

	/** Only one in this many retries is sent. It grows if the publisher is slow. */
	private int spacing = 1;

	/** The number of fetches since the last progress. */
	private int fetches;

	/** Whether the latest fetch still waits for the announcement of its replay. */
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
	 * Handles the announcement of a replay, and skips the messages before its start. The
	 * announcement alone does not count as progress, because it is small and may get
	 * through where the messages get stuck.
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
	 * Returns how many messages below a number count as lost when the publisher is gone.
	 * While {@link #next} is still zero, only those that wait here count, because the
	 * others may all have been published before this node listened.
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

	/**
	 * Delivers what it can, and sets the timer if messages remain outstanding.
	 * @param mayFetchNow whether a missing message may be fetched without waiting for the
	 * timer
	 */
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

	/**
	 * Fetches again, unless {@link #spacing} leaves this attempt out. Such an attempt
	 * still counts, so that the spacing does not delay the report of a loss.
	 */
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

	/**
	 * Delivers the consecutive messages that have arrived, even beyond the usual limit of
	 * the queue, because their publisher is gone and cannot send them again.
	 */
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

	/**
	 * Opens or reopens the buffer, and updates {@link #sinceNanos}. This runs each time
	 * that the buffer is looked up for a message of the publisher.
	 */
	void open(long since) {
		this.sinceNanos = since;
		this.isClosed = false;
	}

	boolean isClosed() {
		return this.isClosed;
	}

}
