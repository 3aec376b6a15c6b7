package io.gossip.internal.seeds;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import io.gossip.Address;

/**
 * Collects the addresses and the problems that one search for seeds finds, up to fixed
 * limits.
 */
final class SeedAnswer {

	/** The maximum number of addresses that one search returns. */
	static final int ADDRESSES_MAX = 256;

	/**
	 * The maximum number of names that one search looks up. Each lookup may take seconds.
	 */
	static final int LOOKUPS_MAX = 256;

	/** The maximum number of problems that one search describes. */
	static final int PROBLEMS_MAX = 8;

	private static final int TEXT_CHARS_MAX = 120;

	private final Set<Address> addresses = new LinkedHashSet<>();

	private final Set<Address> required = new LinkedHashSet<>();

	private final List<String> problems = new ArrayList<>();

	private int problemsUntold;

	private int lookups;

	private boolean isComplete = true;

	private boolean awaitsDns;

	private final List<Address> own = new ArrayList<>();

	private final List<List<Address>> bySeed = new ArrayList<>();

	/** Counts the lookup of a name, and returns whether the search may still make it. */
	boolean takeLookup() {
		if (++this.lookups == LOOKUPS_MAX + 1) {
			problem("only the first " + LOOKUPS_MAX + " names are looked up");
		}
		return this.lookups <= LOOKUPS_MAX && this.addresses.size() < ADDRESSES_MAX;
	}

	/** Begins to collect the addresses of another seed. */
	void nextSeed() {
		this.bySeed.add(new ArrayList<>());
	}

	/** Records that the lookup of a name is still running. */
	void pending(boolean isOfEarlierSearch) {
		this.awaitsDns = true;
		this.isComplete &= isOfEarlierSearch;
	}

	void address(Address address, boolean isOptional) {
		if (this.addresses.size() < ADDRESSES_MAX) {
			this.addresses.add(address);
			if (!isOptional) {
				this.required.add(address);
			}
			this.bySeed.get(this.bySeed.size() - 1).add(address);
		}
	}

	/**
	 * Records that a seed is the address of this node. The result does not contain this
	 * seed, but this is not a problem to report.
	 */
	void self(Address address) {
		this.own.add(address);
		this.bySeed.get(this.bySeed.size() - 1).add(address);
	}

	void problem(String seed, String what) {
		String shown = seed.strip().replaceAll("\\p{Cntrl}", "?");
		problem("'" + ((shown.length() > TEXT_CHARS_MAX) ? shown.substring(0, TEXT_CHARS_MAX) + "..." : shown) + "' "
				+ what);
	}

	void problem(String sentence) {
		if (this.problems.size() < PROBLEMS_MAX) {
			this.problems.add(sentence);
		}
		else {
			this.problemsUntold++;
		}
	}

	SeedResolver.Seeds toSeeds(List<String> texts) {
		if (this.problemsUntold > 0) {
			this.problems.add("and " + this.problemsUntold + " more");
		}
		return new SeedResolver.Seeds(texts, List.copyOf(this.addresses), List.copyOf(this.required), this.own,
				this.bySeed, List.copyOf(this.problems), this.isComplete, this.awaitsDns);
	}

}
