package io.gossip.internal.feature.topics;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

import io.gossip.Member;
import io.gossip.MessagesMissed;
import io.gossip.NodeId;
import io.gossip.Subscription;
import io.gossip.internal.events.Callbacks;
import io.gossip.internal.events.ListenerQueue;
import io.gossip.internal.protocol.GossipMessage;
import io.gossip.internal.support.CoalescingTask;
import io.gossip.internal.support.Scheduler;
import io.gossip.spi.NodeServices;
import org.jspecify.annotations.Nullable;

/**
 * The receiving side of one topic: a {@link ReorderBuffer} for each publisher, and the
 * {@link FairQueue} in which {@link GossipMessage}s and {@link MessagesMissed} wait for
 * the listeners. A full queue drops nothing of other members. Their published messages
 * wait in the reorder buffer or in their history, and the senders of direct messages wait
 * for their receipts.
 */
final class TopicReceiver extends ListenerQueue<Object> {

	private static final int MAX_DIRECT_BYTES = 1 << 24;

	/**
	 * Own messages cannot be fetched again, so even a spent budget has room for that lag
	 * and the window that follows it.
	 */
	private static final int MIN_OWN_ROOM_BYTES = 2 * FairQueue.MAX_OWN_LAG_BYTES;

	private final String name;

	private final Scheduler scheduler;

	private final Messenger messenger;

	private final MessageBudget budget;

	private final int maxQueued;

	private final Predicate<Member> audience;

	private final Map<Source, ReorderBuffer> reorderBuffers = new LinkedHashMap<>();

	/** Sends the receipts of the direct messages that were queued beyond the limit. */
	private final Deque<Receipt> receipts = new ArrayDeque<>();

	/** The last direct message of each sender. */
	private final Map<NodeId, Direct> lastDirect = new TreeMap<>();

	/** How many listeners for messages there have ever been. */
	private final AtomicInteger messageListeners = new AtomicInteger();

	private final FairQueue waiting;

	/** The last message that a codec has refused. Only the listeners' lane uses it. */
	private @Nullable GossipMessage lastUndecodable;

	private int directCount;

	private long directBytes;

	private long reorderBytes;

	private boolean isLosingOwn;

	/** Messages that were published before this time do not concern this node. */
	private long sinceNanos;

	TopicReceiver(String name, Scheduler scheduler, Callbacks callbacks, Messenger messenger, MessageBudget budget,
			int maxQueued, Predicate<Member> audience) {
		super(callbacks, "topic '" + name + "'");
		this.name = name;
		this.scheduler = scheduler;
		this.messenger = messenger;
		this.budget = budget;
		// A fast publisher would outrun its history while the reorder buffers wait for a
		// timer.
		this.waiting = new FairQueue(budget, new CoalescingTask(scheduler::execute,
				() -> this.reorderBuffers.values().forEach(ReorderBuffer::onRoom))::request);
		this.maxQueued = maxQueued;
		this.audience = audience;
		this.sinceNanos = scheduler.nanoTime();
	}

	String name() {
		return this.name;
	}

	/** Adds a listener for messages, which may keep or change the array that it gets. */
	Subscription subscribeToMessages(BiConsumer<GossipMessage, byte[]> listener) {
		this.messageListeners.incrementAndGet();
		return subscribe((event) -> {
			if (event instanceof GossipMessage message) {
				listener.accept(message,
						(this.messageListeners.get() > 1) ? message.payload().clone() : message.payload());
			}
		});
	}

	/** Reports a message as lost, once for all listeners. Called by one of them. */
	@SuppressWarnings("ReferenceEquality") // two messages can have the same content
	void onUndecodable(GossipMessage message, Throwable cause) {
		if (message != this.lastUndecodable) {
			this.lastUndecodable = message;
			report(MessagesMissed.Cause.LOST, message.origin());
			this.messenger.reportUndecodable(this.name, message.origin(), cause);
		}
	}

	boolean isOfCache() {
		return this.name.startsWith(NodeTopics.RESERVED + NodeServices.CACHE_TOPIC_PREFIX);
	}

	/** Returns whether a member may publish or subscribe to this topic. */
	boolean concerns(Member member) {
		return this.audience.test(member);
	}

	void joined(long joinedNanos) {
		this.sinceNanos = joinedNanos;
		report(MessagesMissed.Cause.JOINED, null);
	}

	void stopped() {
		this.reorderBuffers.values().forEach(ReorderBuffer::close);
		this.reorderBuffers.clear();
	}

	/**
	 * Returns the reorder buffer for the current instance of a member.
	 * @param sentNanos a recent time by the member's clock
	 */
	ReorderBuffer reorderBufferOf(Member publisher, long sentNanos) {
		ReorderBuffer reorderBuffer = this.reorderBuffers.computeIfAbsent(Source.of(publisher),
				(absent) -> new ReorderBuffer(this, this.scheduler, this.messenger, publisher));
		reorderBuffer.open(sentNanos - (this.scheduler.nanoTime() - this.sinceNanos));
		return reorderBuffer;
	}

	/**
	 * Returns whether the messages below a number have arrived, or do not concern this
	 * node because even the last was published before it listened.
	 */
	boolean hasAll(Source publisher, long nextNumber, long lastNanos) {
		ReorderBuffer reorderBuffer = this.reorderBuffers.get(publisher);
		return lastNanos - this.sinceNanos < 0 || (reorderBuffer != null && reorderBuffer.isComplete(nextNumber));
	}

	/** Passes an answer of a publisher to its reorder buffer, if that is open. */
	void onAnswer(Member publisher, int startId, Consumer<ReorderBuffer> answer) {
		ReorderBuffer reorderBuffer = this.reorderBuffers.get(new Source(publisher.id(), startId));
		if (reorderBuffer != null && !reorderBuffer.isClosed()) {
			answer.accept(reorderBuffer);
		}
	}

	/**
	 * Forgets an instance that has ended. After a partition that news may be outdated, so
	 * its position is kept for as long as its history could repeat a message.
	 */
	void forget(Member publisher) {
		this.lastDirect.computeIfPresent(publisher.id(),
				(id, last) -> (last.startId != publisher.startId()) ? last : null);
		Source source = Source.of(publisher);
		ReorderBuffer reorderBuffer = this.reorderBuffers.get(source);
		if (reorderBuffer != null) {
			reorderBuffer.onPublisherEnded();
			this.scheduler.schedule(History.MAX_AGE_NANOS, () -> {
				if (reorderBuffer.isClosed()) {
					this.reorderBuffers.remove(source, reorderBuffer);
				}
			});
		}
	}

	synchronized boolean requestRoom(Member publisher) {
		return this.waiting.requestRoom(publisher);
	}

	/**
	 * A message that the reorder buffers drop has to be fetched, while its publisher has
	 * it.
	 */
	boolean hasRoomToReorder() {
		return this.reorderBytes < this.budget.freeBytes();
	}

	void countInReorderBuffers(int bytes) {
		this.reorderBytes += bytes;
		this.budget.count(bytes);
	}

	/** Queues the first of some messages, and returns how many had room. */
	synchronized int deliverWhileRoom(Member publisher, List<byte[]> payloads) {
		int count = 0;
		while (count < payloads.size() && requestRoom(publisher)) {
			deliver(publisher, payloads.get(count++));
		}
		return count;
	}

	void deliver(Member publisher, byte[] payload) {
		publish(new GossipMessage(publisher, this.name, payload, GossipMessage.Kind.BROADCAST));
	}

	/**
	 * Queues a message that this node has just published. After a loss, nothing is
	 * admitted until the listeners have worked off a good part, so that the one report,
	 * which waits behind the rest, is handled after the last lost message.
	 */
	void deliverOwn(byte[] payload) {
		Member self = this.messenger.self();
		boolean wasLosing = this.isLosingOwn;
		this.isLosingOwn = backlogBytes(self) >= Math.max(this.budget.freeBytes(), MIN_OWN_ROOM_BYTES)
				/ (wasLosing ? 2 : 1);
		if (!this.isLosingOwn) {
			// The history keeps the array, and a listener may change it.
			deliver(self, payload.clone());
			return;
		}
		if (!wasLosing) {
			report(MessagesMissed.Cause.LOST, self);
		}
		this.messenger.reportLost(this.name, self, 1, /* isUnreachable= */ false);
	}

	synchronized long backlogBytes(Member publisher) {
		return this.waiting.bytesOf(publisher);
	}

	/**
	 * Returns whether this node's listeners are far behind even without its newest
	 * messages.
	 */
	boolean isBehindItself(long newestBytes) {
		return backlogBytes(this.messenger.self()) - newestBytes > FairQueue.MAX_OWN_LAG_BYTES;
	}

	/**
	 * Checks the order of a direct message. A connection that was given up may still
	 * bring one after its successor has brought later ones.
	 * @return null if it may be delivered, otherwise the answer to its sender
	 */
	Control.@Nullable Skip checkOrder(Member sender, Envelope message) {
		long nowNanos = this.scheduler.nanoTime();
		Direct last = this.lastDirect.get(sender.id());
		if (last != null && last.startId == message.startId() && last.number - message.number() > 0
				&& nowNanos - last.arrivedNanos < History.MAX_AGE_NANOS) {
			return new Control.Skip(last.startId, last.number);
		}
		this.lastDirect.put(sender.id(), new Direct(message.startId(), message.number(), nowNanos));
		return null;
	}

	/**
	 * Queues a direct message.
	 * @param receipt is run once the message is within the limit of the queue
	 * @return false if the message is rejected, because too many already wait for that
	 */
	synchronized boolean deliverDirect(Member sender, byte[] payload, Runnable receipt) {
		// Without a budget, there is room only for what each sender may have on its way.
		long freeBytes = this.budget.freeBytes();
		boolean isBeyondBudget = freeBytes == MessageBudget.MIN_FREE_BYTES
				&& this.receipts.stream().mapToLong(Receipt::bytes).sum() >= 2 * freeBytes * this.lastDirect.size();
		if (isBeyondBudget || this.receipts.size() >= this.maxQueued || this.directBytes >= 2L * MAX_DIRECT_BYTES) {
			return false;
		}
		if (this.receipts.isEmpty() && this.directCount < this.maxQueued
				&& this.directBytes < Math.min(freeBytes, MAX_DIRECT_BYTES)) {
			receipt.run();
		}
		else {
			this.receipts.add(new Receipt(receipt, History.ENTRY_BYTES + payload.length));
		}
		return publish(new GossipMessage(sender, this.name, payload, GossipMessage.Kind.DIRECT));
	}

	/** Tells the listeners of a possible loss. Any thread may call this method. */
	void report(MessagesMissed.Cause cause, @Nullable Member sender) {
		publish(new MessagesMissed(this.name, cause, sender));
	}

	/** Reports that a member is gone, after all that has arrived from it. */
	void reportGone(Member publisher) {
		onAnswer(publisher, publisher.startId(), ReorderBuffer::flush);
		report(MessagesMissed.Cause.GONE, publisher);
	}

	@Override
	protected boolean add(Object event) {
		if (event instanceof GossipMessage message) {
			countIfDirect(1, message);
			this.waiting.add(message);
		}
		else if (size() < this.maxQueued) {
			this.waiting.add((MessagesMissed) event);
		}
		else {
			this.waiting.merge((MessagesMissed) event);
		}
		return true;
	}

	@Override
	protected @Nullable Object poll() {
		Object event = this.waiting.poll();
		boolean isDirect = event instanceof GossipMessage message && countIfDirect(-1, message);
		// Any event counts, because the direct messages may be far back in a backlog,
		// but only they can make room for more bytes.
		if (event != null && !this.receipts.isEmpty() && (isDirect || this.directBytes < MAX_DIRECT_BYTES)) {
			this.scheduler.execute(this.receipts.remove().reply);
		}
		return event;
	}

	/** Returns whether the message is a direct one. */
	private boolean countIfDirect(int sign, GossipMessage message) {
		if (message.kind() != GossipMessage.Kind.DIRECT) {
			return false;
		}
		this.directCount += sign;
		this.directBytes += sign * FairQueue.costOf(message);
		return true;
	}

	@Override
	protected int size() {
		return this.waiting.size();
	}

	/**
	 * The node thread first reads what has arrived, because waking the listeners for each
	 * frame of a burst would cost more than they do.
	 */
	@Override
	protected void wake(Runnable wakeUp) {
		if (this.name.startsWith(NodeTopics.RESERVED) || !this.scheduler.isNodeThread()
				|| !this.scheduler.execute(wakeUp)) {
			wakeUp.run();
		}
	}

	private record Receipt(Runnable reply, int bytes) {
	}

	private record Direct(int startId, long number, long arrivedNanos) {
	}

}
