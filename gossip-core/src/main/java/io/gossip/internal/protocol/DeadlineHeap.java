package io.gossip.internal.protocol;

import java.util.Arrays;

/**
 * A binary heap of deadlines with at most one deadline per key. Keys are small integers.
 * Equal deadlines keep the order in which they were set, so that a simulation with the
 * same seed always runs the same way. Setting, moving and cancelling cost O(log n) and
 * allocate nothing unless the arrays must grow.
 */
public final class DeadlineHeap {

	private int[] heap = new int[16];

	private long[] deadlines = new long[16];

	private long[] sequences = new long[16];

	/** By key: the position in the heap plus one, or zero if the key has no deadline. */
	private int[] positions;

	private int size;

	private long sequence;

	/**
	 * Creates an empty heap.
	 * @param keys the expected number of keys; a larger key makes the heap grow
	 */
	public DeadlineHeap(int keys) {
		this.positions = new int[Math.max(keys, 1)];
	}

	/**
	 * Sets or moves the deadline of a key.
	 * @param key the key, 0 or more
	 * @param deadlineNanos the new deadline, on the clock of the node
	 */
	public void set(int key, long deadlineNanos) {
		cancel(key);
		if (key >= this.positions.length) {
			this.positions = Arrays.copyOf(this.positions, Math.max(key + 1, this.positions.length * 2));
		}
		if (this.size == this.heap.length) {
			int capacity = this.size * 2;
			this.heap = Arrays.copyOf(this.heap, capacity);
			this.deadlines = Arrays.copyOf(this.deadlines, capacity);
			this.sequences = Arrays.copyOf(this.sequences, capacity);
		}
		this.size++;
		siftUp(this.size - 1, key, deadlineNanos, this.sequence++);
	}

	/** Removes the deadline of a key, if it has one. */
	public void cancel(int key) {
		if (!contains(key)) {
			return;
		}
		int hole = this.positions[key] - 1;
		this.positions[key] = 0;
		this.size--;
		if (hole == this.size) {
			return;
		}
		int moved = this.heap[this.size];
		long deadline = this.deadlines[this.size];
		long order = this.sequences[this.size];
		if (hole > 0 && isBefore(deadline, order, (hole - 1) / 2)) {
			siftUp(hole, moved, deadline, order);
		}
		else {
			siftDown(hole, moved, deadline, order);
		}
	}

	/** Returns whether a key has a deadline. */
	public boolean contains(int key) {
		return key < this.positions.length && this.positions[key] != 0;
	}

	/** Returns the number of keys that have a deadline. */
	public int size() {
		return this.size;
	}

	/** Returns whether no key has a deadline. */
	public boolean isEmpty() {
		return this.size == 0;
	}

	/** Returns the earliest deadline. The heap must not be empty. */
	public long firstDeadline() {
		return this.deadlines[0];
	}

	/** Returns the key with the earliest deadline. The heap must not be empty. */
	public int firstKey() {
		return this.heap[0];
	}

	/** Returns the deadline of a key. The key must have one. */
	public long deadlineOf(int key) {
		return this.deadlines[this.positions[key] - 1];
	}

	/**
	 * Returns the key at a position in the heap, 0 to size - 1. The keys are not sorted
	 * by deadline, but the same calls always lead to the same order.
	 */
	public int keyAt(int place) {
		return this.heap[place];
	}

	private boolean isBefore(long deadline, long order, int place) {
		long difference = deadline - this.deadlines[place];
		return difference < 0 || (difference == 0 && order < this.sequences[place]);
	}

	private void siftUp(int from, int key, long deadline, long order) {
		int place = from;
		while (place > 0) {
			int parent = (place - 1) / 2;
			if (!isBefore(deadline, order, parent)) {
				break;
			}
			put(place, this.heap[parent], this.deadlines[parent], this.sequences[parent]);
			place = parent;
		}
		put(place, key, deadline, order);
	}

	private void siftDown(int from, int key, long deadline, long order) {
		int place = from;
		while (2 * place + 1 < this.size) {
			int child = 2 * place + 1;
			if (child + 1 < this.size && isBefore(this.deadlines[child + 1], this.sequences[child + 1], child)) {
				child++;
			}
			if (isBefore(deadline, order, child)) {
				break;
			}
			put(place, this.heap[child], this.deadlines[child], this.sequences[child]);
			place = child;
		}
		put(place, key, deadline, order);
	}

	private void put(int place, int key, long deadline, long order) {
		this.heap[place] = key;
		this.deadlines[place] = deadline;
		this.sequences[place] = order;
		this.positions[key] = place + 1;
	}

}
