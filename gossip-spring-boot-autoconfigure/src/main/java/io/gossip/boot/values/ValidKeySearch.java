package io.gossip.boot.values;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

import io.gossip.ClusterValue;
import org.jspecify.annotations.Nullable;

/**
 * One search for the changed cluster values that a record accepts. It only computes the
 * next state of a {@link Binding}, and applies nothing.
 */
final class ValidKeySearch<T extends Record> {

	/** Among more doubtful keys than this, the invalid ones are sought by bisection. */
	private static final int MAX_TRIED_SINGLY = 10;

	private final RecordBinder<T> binder;

	private final Map<String, ClusterValue> wanted;

	private final BooleanSupplier isObsolete;

	private final Map<String, String> reasons;

	private Map<String, String> accepted;

	private RecordBinder.Bound<T> bound;

	/**
	 * Prepares a search that leads from the old state towards the wanted values.
	 * @param isObsolete tells whether the result would be thrown away, in which case no
	 * further keys are tried
	 */
	ValidKeySearch(RecordBinder<T> binder, Binding.State<T> old, Map<String, ClusterValue> wanted,
			BooleanSupplier isObsolete) {
		this.binder = binder;
		this.wanted = wanted;
		this.isObsolete = isObsolete;
		this.reasons = new HashMap<>(old.reasons());
		this.accepted = old.accepted();
		this.bound = old.bound();
	}

	/**
	 * Accepts as many changes as possible. Keys may be valid only together, so they are
	 * first tried all at once, without those to which the failure points, then in halves
	 * if they are many, and then without each one in turn.
	 * @param isTried selects the keys to try, among those that are not accepted yet
	 */
	Binding.State<T> run(Predicate<String> isTried) {
		Set<String> changed = new TreeSet<>(this.wanted.keySet());
		changed.addAll(this.accepted.keySet());
		changed.removeIf(isTried.negate().or(this::isAccepted));
		Set<String> together = new TreeSet<>(changed);
		List<Set<String>> doubtful = new ArrayList<>(List.of(together));
		for (List<Fault> faults = accept(together); !faults.isEmpty(); faults = accept(together)) {
			for (Fault fault : faults) {
				together.removeAll(fault.keys());
				if (fault.keys().size() > 1) {
					doubtful.add(fault.keys());
				}
				else if (doubtful.size() == 1) {
					// It has failed in the presence of all keys that might make it valid.
					changed.removeAll(fault.keys());
				}
			}
		}
		doubtful.forEach(this::acceptMost);
		for (int before = -1; before != changed.size();) {
			before = changed.size();
			changed.stream().filter((key) -> !isAccepted(key)).forEach((key) -> accept(Set.of(key)));
			changed.removeIf(this::isAccepted);
		}
		this.reasons.keySet().removeIf(this::isAccepted);
		return new Binding.State<>(this.wanted, this.accepted, this.reasons, this.bound);
	}

	private boolean isAccepted(String key) {
		return Objects.equals(wantedText(key), this.accepted.get(key));
	}

	private @Nullable String wantedText(String key) {
		ClusterValue value = this.wanted.get(key);
		return (value != null) ? value.value() : null;
	}

	private void acceptInHalves(List<String> keys) {
		if (keys.size() > 1 && !keys.stream().allMatch(this::isAccepted)) {
			for (List<String> half : List.of(keys.subList(0, keys.size() / 2),
					keys.subList(keys.size() / 2, keys.size()))) {
				accept(new TreeSet<>(half));
				acceptInHalves(half);
			}
		}
	}

	private void acceptMost(Set<String> keys) {
		Set<String> rest = new TreeSet<>(keys);
		if (keys.size() > MAX_TRIED_SINGLY) {
			acceptInHalves(List.copyOf(rest));
			rest.removeIf(this::isAccepted);
			// The halves may have separated keys that are valid only together.
			accept(rest);
		}
		acceptAllButOne(rest);
	}

	private void acceptAllButOne(Set<String> keys) {
		for (String suspect : keys) {
			if (keys.stream().anyMatch(this::isAccepted)) {
				return;
			}
			Set<String> others = new TreeSet<>(keys);
			others.remove(suspect);
			accept(others);
		}
	}

	/** Accepts all keys or none, and returns the faults that it could locate. */
	private List<Fault> accept(Set<String> keys) {
		if (keys.isEmpty() || this.isObsolete.getAsBoolean()) {
			return List.of();
		}
		Map<String, String> candidate = new TreeMap<>(this.accepted);
		keys.forEach((key) -> candidate.compute(key, (same, text) -> wantedText(key)));
		try {
			this.bound = this.binder.bind(candidate);
			this.accepted = candidate;
			return List.of();
		}
		catch (RuntimeException ex) {
			String reason = Fault.reasonOf(ex);
			keys.forEach((key) -> this.reasons.put(key, reason));
			List<Fault> faults = Fault.allOf(ex, keys);
			faults.forEach((fault) -> fault.keys().forEach((key) -> this.reasons.put(key, fault.reason())));
			return faults;
		}
	}

}
