package io.gossip.internal.protocol;

import java.util.List;

import io.gossip.Address;

/**
 * The answer to {@link Effects#lookUpSeeds()}.
 *
 * @param addresses the addresses of the seeds, without those of this node
 * @param bySeed the addresses of each name, including those of this node
 * @param mayBeFirst whether this node is the first member if none of the addresses
 * answers. Otherwise it waits for a seed, even if it has no address of one yet.
 * @param hasProblems whether a seed could not be looked up
 */
public record FoundSeeds(List<Address> addresses, List<List<Address>> bySeed, boolean mayBeFirst, boolean hasProblems) {

	/** Returns the answer for a node that has no seeds, and is thus the first member. */
	public static FoundSeeds none() {
		return new FoundSeeds(List.of(), List.of(), /* mayBeFirst= */ true,
				/* hasProblems= */ false);
	}

	/** Returns the answer for a node whose seeds have no addresses yet. */
	public static FoundSeeds unresolved() {
		return new FoundSeeds(List.of(), List.of(), /* mayBeFirst= */ false,
				/* hasProblems= */ true);
	}

	/** Returns the seeds of a node that has a fixed list of addresses. */
	public static FoundSeeds of(List<Address> seeds, Address own) {
		List<Address> others = seeds.stream().filter((seed) -> !seed.equals(own)).toList();
		return new FoundSeeds(others, List.of(), others.isEmpty(), /* hasProblems= */ false);
	}

}
