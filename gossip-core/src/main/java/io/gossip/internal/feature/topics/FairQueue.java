package io.gossip.internal.feature.topics;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

import io.gossip.Member;
import io.gossip.MessagesMissed;
import io.gossip.NodeId;
import io.gossip.internal.protocol.GossipMessage;
import org.jspecify.annotations.Nullable;

/**
 * The messages and reports of one topic that wait for its listeners. Each member,
 * including this one, has a backlog of its own. The listeners get the events in the order
 * of arrival, until a publisher is so far ahead that it may be waiting for them. The
 * backlogs are then served round-robin, one step of {@link FlowController} at a time, so
 * that every publisher sees progress for as long as the listeners work. The lock of the
 * {@link TopicReceiver} guards it.
 */
final class FairQueue {

	/** A burst waits for this node's own listeners once they are this far behind. */
	static final int MAX_OWN_LAG_BYTES = 768 << 10;

	/** How far a publisher may be ahead of the listeners before its bursts wait. */
	private static final int MAX_BACKLOG_BYTES = 2 << 20;

	/**
	 * The backlogs in the order of their turns. The key null stands for the reports about
	 * no member.
	 */
	private final SequencedMap<@Nullable NodeId, Backlog> backlogs = new LinkedHashMap<>();

	private final MessageBudget budget;

	private final Runnable onRoom;

	private int size;

	private long arrivals;

	/** How many bytes the first backlog has delivered in its turn. */
	private long turnBytes;

	/**
	 * Creates an empty queue.
	 * @param onRoom runs when a backlog that was full is half empty
	 */
	FairQueue(MessageBudget budget, Runnable onRoom) {
		this.budget = budget;
		this.onRoom = onRoom;
	}

	int size() {
		return this.size;
	}

	/** Returns the size of the messages that a member has published, and that wait. */
	long bytesOf(Member publisher) {
		Backlog backlog = this.backlogs.get(publisher.id());
		return (backlog != null) ? backlog.bytes : 0;
	}

	/**
	 * Renews the limit of a publisher's backlog, and returns whether it may grow. If not,
	 * {@code onRoom} will run. A backlog can always take the place of what the listeners
	 * have just taken, however little of the budget is free. If they first had to work
	 * off the difference, the publisher would see no progress, and leave them behind.
	 */
	boolean requestRoom(Member publisher) {
		Backlog backlog = this.backlogs.get(publisher.id());
		if (backlog == null) {
			return true;
		}
		int count = this.backlogs.size();
		backlog.limit = Math.max(Math.min(this.budget.freeBytes() / count, MAX_BACKLOG_BYTES),
				Math.min(backlog.limit, backlog.bytes + MessageBudget.MIN_FREE_BYTES / count));
		backlog.wasFull |= backlog.bytes > backlog.limit;
		return backlog.bytes <= backlog.limit;
	}

	void add(GossipMessage message) {
		add(message.origin().id(), message);
	}

	/** Adds a report behind the messages of the member that it is about. */
	void add(MessagesMissed report) {
		add(senderOf(report), report);
	}

	/**
	 * Adds a report without a new backlog for its member, and merges it with a preceding
	 * report into one about any member.
	 */
	void merge(MessagesMissed report) {
		NodeId member = this.backlogs.containsKey(senderOf(report)) ? senderOf(report) : null;
		Backlog backlog = this.backlogs.get(member);
		if (backlog != null && backlog.events.getLast().event instanceof MessagesMissed) {
			backlog.events.removeLast();
			backlog.events.add(new Arrival(this.arrivals++, new MessagesMissed(report.topic(), report.cause(), null)));
		}
		else {
			add(member, report);
		}
	}

	private static @Nullable NodeId senderOf(MessagesMissed report) {
		Member sender = report.sender();
		return (sender != null) ? sender.id() : null;
	}

	private void add(@Nullable NodeId member, Object event) {
		Backlog backlog = this.backlogs.computeIfAbsent(member, Backlog::new);
		backlog.events.add(new Arrival(this.arrivals++, event));
		count(1, backlog, event);
	}

	/** Removes the event that the listeners get next. */
	@Nullable Object poll() {
		if (this.size == 0) {
			return null;
		}
		Backlog backlog = nextBacklog();
		Object event = backlog.events.removeFirst().event;
		count(-1, backlog, event);
		this.turnBytes += costOf(event);
		if (backlog.events.isEmpty()) {
			this.turnBytes = 0;
			this.backlogs.remove(backlog.member);
		}
		else if (this.turnBytes >= FlowController.STEP_BYTES) {
			this.turnBytes = 0;
			this.backlogs.putLast(backlog.member, backlog);
		}
		if (backlog.wasFull && backlog.bytes <= backlog.limit / 2) {
			backlog.wasFull = false;
			this.onRoom.run();
		}
		return event;
	}

	/**
	 * Returns the backlog with the oldest event or, if a publisher may be waiting, the
	 * one whose turn it is.
	 */
	private Backlog nextBacklog() {
		Backlog first = this.backlogs.sequencedValues().getFirst();
		Backlog oldest = first;
		for (Backlog backlog : this.backlogs.values()) {
			if (backlog.wasFull || backlog.bytes > MAX_OWN_LAG_BYTES) {
				return first;
			}
			if (backlog.events.getFirst().number < oldest.events.getFirst().number) {
				oldest = backlog;
			}
		}
		return oldest;
	}

	private void count(int sign, Backlog backlog, Object event) {
		this.size += sign;
		this.budget.count(sign * costOf(event));
		if (event instanceof GossipMessage message && message.kind() == GossipMessage.Kind.BROADCAST) {
			backlog.bytes += sign * costOf(event);
		}
	}

	/** Returns the memory that an event takes while it waits. */
	static long costOf(Object event) {
		return History.ENTRY_BYTES + ((event instanceof GossipMessage message) ? message.size() : 0L);
	}

	private record Arrival(long number, Object event) {
	}

	private static final class Backlog {

		private final @Nullable NodeId member;

		private final Deque<Arrival> events = new ArrayDeque<>();

		/** The size of the published messages. Direct ones have a limit of their own. */
		private long bytes;

		private long limit;

		private boolean wasFull;

		private Backlog(@Nullable NodeId member) {
			this.member = member;
		}

	}

}
