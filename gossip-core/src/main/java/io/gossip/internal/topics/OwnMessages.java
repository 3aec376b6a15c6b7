package io.gossip.internal.topics;

import io.gossip.internal.protocol.GossipMessage;

/**
 * Limits the messages of this node itself in the queue of a {@link TopicChannel}, whose
 * lock guards it. They cannot wait in a history like those of other members, so they have
 * room of their own, and are lost beyond it.
 */
final class OwnMessages {

	/**
	 * Even with a spent budget, there is room for the window that a loop may publish
	 * after it has filled half.
	 */
	private static final int MIN_ROOM_BYTES = 3 * Pace.MAX_WINDOW_BYTES;

	private final MessageBudget budget;

	private int count;

	private long bytes;

	/**
	 * Nothing is admitted until half of the room is free, so that the one report of the
	 * loss, which waits behind that half, is handled after the last lost message.
	 */
	private boolean isLosing;

	OwnMessages(MessageBudget budget) {
		this.budget = budget;
	}

	int count() {
		return this.count;
	}

	boolean isLosing() {
		return this.isLosing;
	}

	/** Returns by how much they exceed half of their room. */
	long excessBytes() {
		return this.bytes - roomBytes() / 2;
	}

	private int roomBytes() {
		return Math.max(this.budget.limit(History.MAX_BYTES), MIN_ROOM_BYTES);
	}

	boolean admit(Entry entry) {
		this.isLosing |= this.bytes >= roomBytes();
		if (!this.isLosing) {
			count(1, entry);
		}
		return !this.isLosing;
	}

	void onTaken(Entry entry) {
		count(-1, entry);
		this.isLosing &= excessBytes() > 0;
	}

	private void count(int sign, Entry entry) {
		int cost = sign * (History.ENTRY_BYTES + entry.message.size());
		this.count += sign;
		this.bytes += cost;
		this.budget.count(cost);
	}

	/** A message in the queue, which shares its array with the history. */
	record Entry(GossipMessage message) {
	}

}
