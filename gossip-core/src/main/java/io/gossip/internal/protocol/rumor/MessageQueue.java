package io.gossip.internal.protocol.rumor;

import java.util.ArrayList;
import java.util.List;

/**
 * The broadcasts that this node still has to pass on. Those that were sent least often go
 * first, and among them those that arrived first. A broadcast is removed when it has been
 * sent often enough or is too old. The broadcasts that one member has created may fill at
 * most a quarter of the queue. A member that creates too many therefore does not block
 * the broadcasts of others.
 */
public final class MessageQueue {

	/**
	 * If a broadcast does not fit a packet, a shorter one may still fit. After this many
	 * that do not fit, the packet counts as full.
	 */
	private static final int MAX_SKIPPED = 4;

	private final int capacity;

	private final int maxPerOrigin;

	private final int maxSends;

	/** The queued broadcasts in the order of their arrival. */
	private final List<Entry> entries = new ArrayList<>();

	private int freshLeft;

	/**
	 * Creates an empty queue.
	 * @param capacity the maximum number of broadcasts
	 * @param maxSends how many times this node may send a broadcast; if it is 0, nothing
	 * is queued
	 */
	public MessageQueue(int capacity, int maxSends) {
		this.capacity = capacity;
		this.maxPerOrigin = Math.max(1, capacity / 4);
		this.maxSends = maxSends;
	}

	/**
	 * Adds a broadcast that is not in the queue yet. If the queue is full, the new
	 * broadcast replaces the one that was sent most often. If none was sent yet, the new
	 * one is not added.
	 * @param origin the member that created the broadcast
	 * @param startId the instance of that member
	 * @param sequence the sequence number within that instance
	 * @param bornNanos when the broadcast was created
	 * @param body the topic and the payload; the queue keeps the array
	 * @return whether the broadcast was added; if not, this node does not pass it on
	 */
	public boolean offer(long origin, int startId, int sequence, long bornNanos, byte[] body) {
		int ofOrigin = 0;
		Entry mostSent = null;
		for (Entry entry : this.entries) {
			ofOrigin += (entry.origin == origin) ? 1 : 0;
			if (entry.sends > ((mostSent != null) ? mostSent.sends : 0)) {
				mostSent = entry;
			}
		}
		if (ofOrigin >= this.maxPerOrigin || this.maxSends == 0) {
			return false;
		}
		if (size() == this.capacity && !this.entries.remove(mostSent)) {
			return false;
		}
		this.entries.add(new Entry(origin, startId, sequence, bornNanos, body));
		countFresh();
		return true;
	}

	/**
	 * Writes broadcasts to a packet until it is full, and counts them as sent.
	 * @param sink writes to the packet
	 * @param sendsLimit how many times a node sends one broadcast in a cluster of this
	 * size
	 * @return the number of broadcasts written
	 */
	public int drainTo(MessageSink sink, int sendsLimit) {
		return drain(sink, this.maxSends, 1, sendsLimit);
	}

	/**
	 * Writes only broadcasts that this node has never sent, until the packet is full.
	 * @param sink writes to the packet
	 * @param receivers the number of members that get the packet
	 * @param sendsLimit how many times a node sends one broadcast in a cluster of this
	 * size
	 * @return the number of broadcasts written
	 */
	public int drainFreshTo(MessageSink sink, int receivers, int sendsLimit) {
		return drain(sink, 0, receivers, sendsLimit);
	}

	private int drain(MessageSink sink, int sendsUpTo, int times, int sendsLimit) {
		int count = 0;
		int skipped = 0;
		for (int sends = 0; sends <= sendsUpTo && skipped < MAX_SKIPPED; sends++) {
			for (int i = 0; i < size() && skipped < MAX_SKIPPED; i++) {
				Entry entry = this.entries.get(i);
				if (entry.sends != sends || entry.picked) {
					continue;
				}
				RumorSink.Verdict verdict = sink.accept(entry.origin, entry.startId, entry.sequence, entry.bornNanos,
						entry.body);
				if (verdict == RumorSink.Verdict.WRITTEN) {
					entry.picked = true;
					count++;
				}
				else if (verdict == RumorSink.Verdict.FULL) {
					skipped++;
				}
			}
		}
		if (count > 0) {
			markSent(times, Math.min(sendsLimit, this.maxSends));
		}
		return count;
	}

	private void markSent(int times, int limit) {
		for (Entry entry : this.entries) {
			entry.sends += entry.picked ? times : 0;
			entry.picked = false;
		}
		this.entries.removeIf((entry) -> entry.sends >= limit);
		countFresh();
	}

	/**
	 * Removes the broadcasts that were created before the given time.
	 * @return the number of removed broadcasts that this node never sent
	 */
	public int expire(long bornBeforeNanos) {
		int freshBefore = this.freshLeft;
		this.entries.removeIf((entry) -> entry.bornNanos - bornBeforeNanos < 0);
		countFresh();
		return freshBefore - this.freshLeft;
	}

	/** Removes the message with this very array, because a newer one supersedes it. */
	@SuppressWarnings("ReferenceEquality")
	public void remove(byte[] body) {
		if (this.entries.removeIf((entry) -> entry.body == body)) {
			countFresh();
		}
	}

	/** Removes all broadcasts. */
	public void clear() {
		this.entries.clear();
		this.freshLeft = 0;
	}

	private void countFresh() {
		this.freshLeft = (int) this.entries.stream().filter((entry) -> entry.sends == 0).count();
	}

	/** Returns the number of broadcasts in the queue. */
	public int size() {
		return this.entries.size();
	}

	/** Returns the number of broadcasts that this node has never sent. */
	public int fresh() {
		return this.freshLeft;
	}

	/** A broadcast in the queue. */
	private static final class Entry {

		private final long origin;

		private final int startId;

		private final int sequence;

		private final long bornNanos;

		private final byte[] body;

		private int sends;

		private boolean picked;

		Entry(long origin, int startId, int sequence, long bornNanos, byte[] body) {
			this.origin = origin;
			this.startId = startId;
			this.sequence = sequence;
			this.bornNanos = bornNanos;
			this.body = body;
		}

	}

}
