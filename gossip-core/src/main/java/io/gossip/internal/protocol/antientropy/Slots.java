package io.gossip.internal.protocol.antientropy;

import java.util.Arrays;
import java.util.function.IntConsumer;
import java.util.random.RandomGenerator;

/**
 * A reusable list of slots, the positions of members in the member table. It allocates
 * memory only when it must grow.
 */
final class Slots {

	private int[] slots = new int[16];

	private int size;

	void clear() {
		this.size = 0;
	}

	void add(int slot) {
		if (this.size == this.slots.length) {
			this.slots = Arrays.copyOf(this.slots, 2 * this.size);
		}
		this.slots[this.size++] = slot;
	}

	int size() {
		return this.size;
	}

	int get(int index) {
		return this.slots[index];
	}

	/**
	 * Passes the given number of slots to a consumer. If the list has more slots than
	 * that, this method starts at a random one. Over several syncs, each slot gets its
	 * turn.
	 */
	void some(int count, RandomGenerator random, IntConsumer consumer) {
		int start = (count < this.size) ? random.nextInt(this.size) : 0;
		for (int i = 0; i < count; i++) {
			consumer.accept(this.slots[(start + i) % this.size]);
		}
	}

}
