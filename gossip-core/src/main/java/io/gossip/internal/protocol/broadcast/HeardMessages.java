package io.gossip.internal.protocol.broadcast;

import java.util.BitSet;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

/**
 * Remembers which broadcasts this node has received, so that it delivers each only once.
 * The origin of a broadcast is the member that created it. For each instance of an
 * origin, this class keeps a window of the last sequence numbers. Numbers below the
 * window count as received. A window is deleted only when all broadcasts that could still
 * arrive for it are too old to be accepted. If an origin restarts, it is a new instance
 * and gets a new window.
 */
public final class HeardMessages {

	/** The number of sequence numbers that a window covers. */
	public static final int WINDOW = 256;

	private final int capacity;

	private final long retentionNanos;

	private final Map<Origin, Window> windows = new TreeMap<>(
			Comparator.comparingLong(Origin::id).thenComparingInt(Origin::instance));

	/**
	 * If there was no room for another window at the last attempt, this is the time at
	 * which the first window expires. Before then, there is no need to look for expired
	 * windows.
	 */
	private long fullUntilNanos;

	private boolean full;

	/**
	 * Creates an object that has heard no broadcasts yet.
	 * @param capacity the maximum number of windows
	 * @param retentionNanos how long an unused window is kept
	 */
	public HeardMessages(int capacity, long retentionNanos) {
		this.capacity = capacity;
		this.retentionNanos = retentionNanos;
	}

	/** The result of checking a broadcast. */
	public enum Verdict {

		/** This node receives the broadcast for the first time. */
		NEW,
		/** The broadcast was received before, or its number is below the window. */
		DUPLICATE,
		/** There is no room for another window, so the broadcast cannot be checked. */
		FULL

	}

	/**
	 * Checks a broadcast and remembers it as received.
	 * @param nowNanos the current time
	 * @param origin the member that created the broadcast
	 * @param instance the instance of that member
	 * @param sequence the sequence number within that instance, 0 or more
	 * @return whether the broadcast is new
	 */
	public Verdict hear(long nowNanos, long origin, int instance, int sequence) {
		Origin key = new Origin(origin, instance);
		Window window = this.windows.get(key);
		if (window == null) {
			if (!makeRoom(nowNanos)) {
				return Verdict.FULL;
			}
			window = new Window(sequence);
			this.windows.put(key, window);
		}
		window.usedNanos = nowNanos;
		return window.hear(sequence) ? Verdict.NEW : Verdict.DUPLICATE;
	}

	/** Returns the number of windows. */
	public int size() {
		return this.windows.size();
	}

	private boolean makeRoom(long nowNanos) {
		if (size() < this.capacity) {
			return true;
		}
		if (this.full && nowNanos - this.fullUntilNanos < 0) {
			return false;
		}
		this.windows.values().removeIf((window) -> nowNanos - window.usedNanos >= this.retentionNanos);
		this.full = size() >= this.capacity;
		long idleNanos = 0;
		for (Window window : this.windows.values()) {
			idleNanos = Math.max(idleNanos, nowNanos - window.usedNanos);
		}
		this.fullUntilNanos = nowNanos - idleNanos + this.retentionNanos;
		return !this.full;
	}

	private record Origin(long id, int instance) {
	}

	/** The last broadcasts of one instance of an origin. */
	private static final class Window {

		/**
		 * Whether each broadcast was received. The index is its sequence number modulo
		 * {@link #WINDOW}.
		 */
		private final BitSet heard = new BitSet(WINDOW);

		private int highest;

		private long usedNanos;

		Window(int highest) {
			this.highest = highest;
		}

		/** Records a sequence number and returns whether it is new. */
		private boolean hear(int sequence) {
			if (sequence - this.highest <= -WINDOW) {
				return false;
			}
			if (sequence - this.highest >= WINDOW) {
				this.heard.clear();
				this.highest = sequence;
			}
			while (this.highest < sequence) {
				this.heard.clear(++this.highest % WINDOW);
			}
			boolean isNew = !this.heard.get(sequence % WINDOW);
			this.heard.set(sequence % WINDOW);
			return isNew;
		}

	}

}
