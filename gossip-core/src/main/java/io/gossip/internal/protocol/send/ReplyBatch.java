package io.gossip.internal.protocol.send;

import java.util.Arrays;

/**
 * The replies to one received packet. They are collected while the packet is read, and
 * then sent together in as few packets as possible.
 */
public final class ReplyBatch {

	/**
	 * The maximum number of replies to one packet. Further replies are dropped. The next
	 * sync repairs the differences that remain.
	 */
	private static final int MAX_ITEMS = 1024;

	private Kind[] kinds = new Kind[16];

	private long[] values = new long[16];

	private int size;

	/**
	 * Adds a reply.
	 * @param value the identity of a member, or the hash of a record
	 * @return whether there was room for it
	 */
	public boolean add(Kind kind, long value) {
		if (this.size == MAX_ITEMS) {
			return false;
		}
		if (this.size == this.kinds.length) {
			this.kinds = Arrays.copyOf(this.kinds, 2 * this.size);
			this.values = Arrays.copyOf(this.values, 2 * this.size);
		}
		this.kinds[this.size] = kind;
		this.values[this.size++] = value;
		return true;
	}

	public int size() {
		return this.size;
	}

	public Kind kind(int index) {
		return this.kinds[index];
	}

	/**
	 * Returns the identity of the member, or the hash of the record. A batch does not
	 * store slots, because a member may be removed before the packet is read to its end.
	 */
	public long value(int index) {
		return this.values[index];
	}

	public void clear() {
		this.size = 0;
	}

	/** The kind of a reply. */
	public enum Kind {

		/** The record of a member. */
		RECORD,

		/** The state of a member. */
		LIVENESS,

		/** A request for the record of a member. */
		REQUEST,

		/**
		 * The version numbers that this node has for the state and content of a member.
		 */
		VERSIONS,

		/** A request for the record with a given hash. */
		HASH_REQUEST;

		/**
		 * Returns whether the reply tells what this node's table holds about a member.
		 * The other kinds are requests.
		 */
		public boolean isHeld() {
			return this == RECORD || this == LIVENESS || this == VERSIONS;
		}

	}

}
