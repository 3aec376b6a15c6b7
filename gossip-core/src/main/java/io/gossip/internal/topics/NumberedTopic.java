package io.gossip.internal.topics;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.gossip.ClusterEvent;
import io.gossip.GossipException;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MessagesMissed;
import io.gossip.MessagesMissed.Cause;
import io.gossip.NodeEvent;
import io.gossip.NodeId;
import io.gossip.internal.protocol.GossipMessage;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the messages of a topic. If a number does not arrive, the receiver knows that
 * it has missed a message. A lost last message would leave no gap. So after its last
 * message, the sender keeps telling the others how many messages it has sent, ever more
 * rarely.
 *
 * <p>
 * This class has no thread and no clock. The caller passes the time, and calls
 * {@link #onTimer} when {@link #nanosUntilDue} says so.
 */
final class NumberedTopic {

	/**
	 * The maximum number of members whose numbers this node remembers. If there are more,
	 * it forgets all of them and reports missed messages.
	 */
	static final int ORIGINS_MAX = 10_000;

	/** The number of bytes that this class adds to a payload. */
	static final int HEADER_BYTES = 9;

	private static final byte CONTENT = 0;

	private static final byte REMINDER = 1;

	/**
	 * How long this node waits for a missing message before it reports the message as
	 * missed. Messages may overtake each other.
	 */
	private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(2);

	/**
	 * The minimum time between two reminders, which tell how many messages were sent.
	 */
	private static final long REMINDER_NANOS = TimeUnit.SECONDS.toNanos(1);

	/**
	 * The time since the last message, divided by the time between two reminders. So
	 * reminders become rare, but do not end: with a long {@code tolerated-pause}, a
	 * partition may last for many minutes without a failed member.
	 */
	private static final int REMINDERS_PER_AGE = 5;

	/**
	 * After a pause of this length, the node may have missed messages together with their
	 * first reminders.
	 */
	private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(20);

	/**
	 * How long after its own join this node still gets Joined events of members that were
	 * there before. It has missed their first messages, and does not expect them. Of
	 * members that join later, it expects all messages.
	 */
	private static final long ARRIVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

	/**
	 * How long a member that has left usually handles requests. These may change data,
	 * but the member can no longer broadcast the change. So this node reports missed
	 * messages at the end of this time.
	 */
	private static final long DRAIN_NANOS = TimeUnit.SECONDS.toNanos(4);

	/**
	 * The maximum time that a member handles requests after it has left. By default, the
	 * web server of Spring Boot waits 30 seconds for them when it shuts down.
	 */
	private static final long LONG_DRAIN_NANOS = TimeUnit.SECONDS.toNanos(35);

	private final String name;

	private final int epoch;

	private final Consumer<byte[]> sender;

	private final Map<NodeId, Origin> origins = new TreeMap<>();

	private final Consumer<MessagesMissed> missed;

	/** Members that have left, until they have probably handled their requests. */
	private final LeftMembers left = new LeftMembers(DRAIN_NANOS);

	/** The same members, until even a slow shutdown is over. */
	private final LeftMembers longLeft = new LeftMembers(LONG_DRAIN_NANOS);

	private int next;

	private long sentNanos;

	private long contentNanos;

	private boolean hasGap;

	/** No message has been missing since before this time. Valid if there is a gap. */
	private long gapNanos;

	private boolean isJoined;

	private long joinedNanos;

	/** The messages that one member has sent. */
	private static final class Origin {

		/** The numbers that have arrived although a lower one is missing. */
		private final TreeSet<Integer> early = new TreeSet<>();

		private @Nullable Member member;

		private boolean isFailed;

		/**
		 * Whether this node does not know yet which number comes next. It then begins to
		 * count at the next number that arrives.
		 */
		private boolean isNew;

		private int epoch;

		/** The lowest number that has not arrived. */
		private int next;

		/** The member is known to have sent all numbers below this one. */
		private int sent;

		/** Since when the number {@link #next} is missing. Valid only if it was sent. */
		private long missingNanos;

		Origin(boolean isNew) {
			this.isNew = isNew;
		}

		void hear(long now, int newEpoch, int number, boolean isContent) {
			if (this.isNew || newEpoch != this.epoch) {
				this.next = this.isNew ? number : 0;
				this.sent = this.next;
				this.early.clear();
				this.missingNanos = now;
				this.isNew = false;
				this.epoch = newEpoch;
			}
			if (isContent && number >= this.next) {
				this.early.add(number);
			}
			if (this.sent == this.next) {
				this.missingNanos = now;
			}
			this.sent = Math.max(this.sent, isContent ? number + 1 : number);
			while (this.early.remove(this.next)) {
				this.next++;
				this.missingNanos = now;
			}
		}

		boolean isMissing(long now) {
			return this.next < this.sent && now - this.missingNanos >= GRACE_NANOS;
		}

		void giveUp() {
			this.next = this.sent;
			this.early.clear();
		}

	}

	/**
	 * Creates a topic on which nothing was sent yet.
	 * @param name the name of the topic
	 * @param epoch a random number, by which others notice a restart of this process
	 * @param sender broadcasts a message, and throws if the node rejects it
	 * @param missed receives the reports of missed messages
	 */
	NumberedTopic(String name, int epoch, Consumer<byte[]> sender, Consumer<MessagesMissed> missed) {
		this.name = name;
		this.epoch = epoch;
		this.sender = sender;
		this.missed = missed;
	}

	/**
	 * Sends a message to all other members. A rejected message uses up its number, too,
	 * so that the subscribers report it as missed.
	 */
	void broadcast(long nowNanos, byte[] payload) {
		this.contentNanos = nowNanos;
		try {
			send(nowNanos, CONTENT, payload);
		}
		finally {
			this.next++;
		}
	}

	private void send(long nowNanos, byte kind, byte[] payload) {
		this.sentNanos = nowNanos;
		this.sender.accept(ByteBuffer.allocate(HEADER_BYTES + payload.length)
			.put(kind)
			.putInt(this.epoch)
			.putInt(this.next)
			.put(payload)
			.array());
	}

	/**
	 * Handles a message that this node has received.
	 * @return the payload, or null if the message is only a reminder
	 */
	byte @Nullable [] receive(long nowNanos, GossipMessage message) {
		if (message.size() < HEADER_BYTES) {
			return null;
		}
		ByteBuffer in = ByteBuffer.wrap(message.payload());
		boolean isContent = in.get() == CONTENT;
		Origin origin = origin(message.origin().id(), true);
		origin.member = message.origin();
		origin.hear(nowNanos, in.getInt(), in.getInt(), isContent);
		noteGap(origin);
		if (!isContent) {
			return null;
		}
		byte[] payload = new byte[in.remaining()];
		in.get(payload);
		return payload;
	}

	/**
	 * Returns what this node knows about the messages of a member. If there is no room
	 * for another member, it forgets all members, and reports that it may have missed
	 * messages of any.
	 */
	private Origin origin(NodeId id, boolean isNew) {
		if (this.origins.size() >= ORIGINS_MAX && !this.origins.containsKey(id)) {
			this.origins.clear();
			this.missed.accept(new MessagesMissed(this.name, Cause.LOST, null));
		}
		return this.origins.computeIfAbsent(id, (absent) -> new Origin(isNew));
	}

	/**
	 * Records that this node has joined the cluster, and so has missed all earlier
	 * messages.
	 */
	void joined(long nowNanos) {
		this.isJoined = true;
		this.joinedNanos = nowNanos;
		this.origins.clear();
		this.missed.accept(new MessagesMissed(this.name, Cause.JOINED, null));
	}

	/** Handles a change of the membership. */
	void onEvent(long nowNanos, ClusterEvent event) {
		if (event instanceof MemberEvent change) {
			onChange(nowNanos, change);
		}
		else if (event instanceof NodeEvent.Reconnected || event instanceof NodeEvent.ZoneReachable) {
			this.missed.accept(new MessagesMissed(this.name, Cause.PARTITION, null));
		}
	}

	private void onChange(long nowNanos, MemberEvent event) {
		NodeId id = event.member().id();
		if (event instanceof MemberEvent.Joined) {
			Origin known = this.origins.get(id);
			if (known != null && known.isFailed) {
				known.isFailed = false;
				known.isNew = true;
				this.missed.accept(new MessagesMissed(this.name, Cause.PARTITION, event.member()));
			}
			else if (this.isJoined && nowNanos - this.joinedNanos >= ARRIVAL_NANOS) {
				origin(id, false);
			}
		}
		else if (event instanceof MemberEvent.Failed) {
			// The member may have failed before it could send its last messages.
			origin(id, true).isFailed = true;
			this.missed.accept(new MessagesMissed(this.name, Cause.GONE, event.member()));
		}
		else if (event instanceof MemberEvent.Updated updated && updated.isRestart()) {
			this.missed.accept(new MessagesMissed(this.name, Cause.GONE, event.member()));
		}
		else if (event instanceof MemberEvent.Left) {
			this.origins.remove(id);
			this.left.add(nowNanos, event.member());
			this.longLeft.add(nowNanos, event.member());
		}
	}

	private void gone(@Nullable Member member) {
		this.missed.accept(new MessagesMissed(this.name, Cause.GONE, member));
	}

	/** Handles a pause of this process. */
	void onStall(long stallNanos) {
		if (stallNanos >= PAUSE_NANOS) {
			this.missed.accept(new MessagesMissed(this.name, Cause.PARTITION, null));
		}
	}

	/** Returns when {@link #onTimer} has work, or {@code Long.MAX_VALUE} for never. */
	long nanosUntilDue(long nowNanos) {
		long nanos = Math.min(this.left.nanosUntilDue(nowNanos), this.longLeft.nanosUntilDue(nowNanos));
		if (this.hasGap) {
			nanos = Math.min(nanos, this.gapNanos + GRACE_NANOS - nowNanos);
		}
		return Math.max(0, Math.min(nanos, nanosUntilReminder(nowNanos)));
	}

	private long nanosUntilReminder(long nowNanos) {
		long apartNanos = Math.max(REMINDER_NANOS, (this.sentNanos - this.contentNanos) / (REMINDERS_PER_AGE - 1));
		return (this.next > 0) ? this.sentNanos + apartNanos - nowNanos : Long.MAX_VALUE;
	}

	/** Sends a reminder if it is due, and reports the messages that have not arrived. */
	void onTimer(long nowNanos) {
		if (nanosUntilReminder(nowNanos) <= 0) {
			try {
				send(nowNanos, REMINDER, new byte[0]);
			}
			catch (GossipException | IllegalStateException ex) {
				// The next reminder carries the same number.
			}
		}
		this.left.removeStopped(nowNanos, this::gone);
		this.longLeft.removeStopped(nowNanos, this::gone);
		this.hasGap = false;
		for (Origin origin : this.origins.values()) {
			if (origin.isMissing(nowNanos)) {
				origin.giveUp();
				this.missed.accept(new MessagesMissed(this.name, Cause.LOST, origin.member));
			}
			noteGap(origin);
		}
	}

	private void noteGap(Origin origin) {
		if (origin.next < origin.sent && (!this.hasGap || origin.missingNanos - this.gapNanos < 0)) {
			this.hasGap = true;
			this.gapNanos = origin.missingNanos;
		}
	}

}
