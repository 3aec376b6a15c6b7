package io.gossip.internal.protocol.join;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

import io.gossip.Address;
import io.gossip.internal.protocol.SeedOutcome;
import io.gossip.internal.protocol.membership.MembershipTable;

/**
 * The addresses at which a node looks for the cluster: which of them the current attempt
 * still has to ask, and what became of the requests to the others.
 */
final class SeedList {

	private List<Address> seeds = List.of();

	private final List<Address> unasked = new ArrayList<>(0);

	/** The outcomes of the current attempt, as far as they are known. */
	private final Map<Address, SeedOutcome> current = new TreeMap<>(MembershipTable.BY_ADDRESS);

	/** The latest outcomes of attempts that are over. */
	private final SortedMap<Address, SeedOutcome> settled = new TreeMap<>(MembershipTable.BY_ADDRESS);

	/** Replaces the seeds, and returns whether any of them is new. */
	boolean set(List<Address> fresh) {
		if (fresh.equals(this.seeds)) {
			return false;
		}
		List<Address> added = fresh.stream().filter((seed) -> !this.seeds.contains(seed)).toList();
		this.seeds = fresh;
		this.unasked.retainAll(fresh);
		this.unasked.addAll(added);
		this.settled.keySet().retainAll(fresh);
		return !added.isEmpty();
	}

	boolean isEmpty() {
		return this.seeds.isEmpty();
	}

	/** Begins an attempt. */
	void begin() {
		this.current.clear();
		askAgain();
	}

	/** Lets the current attempt ask all seeds once more. */
	void askAgain() {
		this.unasked.clear();
		this.unasked.addAll(this.seeds);
	}

	/** Asks no further seed until the next attempt begins. */
	void skipRest() {
		this.unasked.clear();
	}

	boolean hasUnasked() {
		return !this.unasked.isEmpty();
	}

	/** Returns a random seed, so that joiners do not all ask the same one. */
	Address takeUnasked(RandomGenerator random) {
		Address seed = this.unasked.remove(random.nextInt(this.unasked.size()));
		this.current.putIfAbsent(seed, SeedOutcome.SILENT);
		return seed;
	}

	/** Records news of a request. A later failure does not hide that the seed runs. */
	void onOutcome(Address peer, SeedOutcome outcome) {
		this.current.computeIfPresent(peer,
				(seed, known) -> (known.isAnswer() && !outcome.isAnswer()) ? known : outcome);
	}

	/** Ends an attempt, and returns the latest outcome of each seed that has one. */
	Map<Address, SeedOutcome> end() {
		this.settled.putAll(this.current);
		this.settled.keySet().retainAll(this.seeds);
		return Collections.unmodifiableMap(new TreeMap<>(this.settled));
	}

	/** Returns how many seeds of the current attempt run, but have sent no snapshot. */
	int stalled() {
		return Collections.frequency(this.current.values(), SeedOutcome.STALLED);
	}

	/** Returns whether a request to each seed has failed. */
	boolean areAllTried() {
		return this.settled.size() == this.seeds.size();
	}

}
