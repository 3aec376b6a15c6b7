package io.gossip.internal.protocol.membership;

import java.util.random.RandomGenerator;

/**
 * All slots of the member table in a scattered order. Any few in a row are spread evenly
 * over the table, which makes them a good sample of the members. Members in neighboring
 * slots are not: they have often joined together, from the same rack, and may also fail
 * together.
 *
 * @param slots the number of slots
 * @param first the first slot
 * @param step the distance from each slot to the next one. It has no common divisor with
 * the number of slots, so that the order contains every slot once.
 */
public record ScatteredSlots(int slots, int first, int step) {

	/**
	 * The golden ratio. Steps of this part of a circle never come close to each other.
	 */
	private static final double STEP = (Math.sqrt(5) - 1) / 2;

	/** Returns the slots of a table in scattered order, from a random slot on. */
	public static ScatteredSlots of(int slots, RandomGenerator random) {
		int step = Math.max(1, (int) (STEP * slots));
		while (hasCommonDivisor(step, slots)) {
			step++;
		}
		return new ScatteredSlots(slots, random.nextInt(slots), step);
	}

	private static boolean hasCommonDivisor(int one, int other) {
		int larger = one;
		int smaller = other;
		while (smaller != 0) {
			int rest = larger % smaller;
			larger = smaller;
			smaller = rest;
		}
		return larger > 1;
	}

	/**
	 * Returns a slot.
	 * @param place the place in this order, from 0 on
	 */
	public int at(int place) {
		return (int) ((this.first + (long) place * this.step) % this.slots);
	}

}
