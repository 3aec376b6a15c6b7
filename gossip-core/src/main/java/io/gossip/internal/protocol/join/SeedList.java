package io.gossip.internal.protocol.join;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

import io.gossip.Address;
import io.gossip.internal.protocol.membership.MembershipTable;

/**
 * The seeds of a node, which are the addresses at which it looks for the cluster. The
 * list also knows which seed to ask next.
 */
final class SeedList {

	/**
	 * The maximum number of seeds that one call of {@link #strangers} compares with the
	 * members. Each comparison reads the whole member table.
	 */
	private static final int STRANGERS_LOOKED_FOR = 8;

	private List<Address> seeds = List.of();

	private int next;

	/**
	 * Replaces the seeds, and returns whether any of them is new.
	 * @param own the address of this node, which is never one of its seeds
	 */
	boolean set(List<Address> fresh, Address own) {
		List<Address> known = this.seeds;
		this.seeds = fresh.stream().filter((seed) -> !seed.equals(own)).distinct().toList();
		return !known.containsAll(this.seeds);
	}

	boolean isEmpty() {
		return this.seeds.isEmpty();
	}

	int size() {
		return this.seeds.size();
	}

	/**
	 * Chooses a random seed as the next one, so that joiners do not all ask the same
	 * seed.
	 */
	void shuffle(RandomGenerator random) {
		this.next = random.nextInt(size());
	}

	/** Returns the next seed. After the last seed, it continues with the first one. */
	Address next() {
		return this.seeds.get(this.next++ % size());
	}

	/** Returns those of a few random seeds that are not the address of a live member. */
	List<Address> strangers(MembershipTable table, RandomGenerator random) {
		int start = isEmpty() ? 0 : random.nextInt(size());
		// In an idle cluster there are none, and then nothing is allocated.
		List<Address> found = List.of();
		for (int i = 0; i < Math.min(size(), STRANGERS_LOOKED_FOR); i++) {
			Address seed = this.seeds.get((start + i) % size());
			if (!isMember(table, seed)) {
				found = found.isEmpty() ? new ArrayList<>() : found;
				found.add(seed);
			}
		}
		return found;
	}

	private static boolean isMember(MembershipTable table, Address address) {
		boolean isFound = false;
		for (int slot = 0; slot < table.slots() && !isFound; slot++) {
			isFound = table.isIn(slot) && table.member(slot).address().equals(address);
		}
		return isFound;
	}

}
