package io.gossip.boot.values;

import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

import io.gossip.ClusterValue;
import io.gossip.ClusterValues;
import io.gossip.node.GossipNode;
import io.gossip.spi.NodeServices;
import org.jspecify.annotations.Nullable;

/** Keeps the latest valid settings that the cluster values below one prefix result in. */
final class Binding<T> implements Supplier<T> {

	private final ClusterValues values;

	private final NodeServices services;

	private final RecordBinder<T> binder;

	private final Lock updating = new ReentrantLock();

	private volatile State<T> state;

	Binding(GossipNode node, RecordBinder<T> binder) {
		this.values = node.cluster().values();
		this.services = node.services();
		this.binder = binder;
		this.state = new State<>(Map.of(), Map.of(), Map.of(), binder.bind(Map.of()));
	}

	@Override
	@SuppressWarnings("ReferenceEquality") // the snapshot stays until a value changes
	public T get() {
		State<T> current = this.state;
		return (current.snapshot == this.values.entries()) ? current.settings : update();
	}

	private T update() {
		this.updating.lock();
		try {
			State<T> old = this.state;
			Map<String, ClusterValue> snapshot = this.values.entries();
			Map<String, String> wanted = new TreeMap<>();
			snapshot.forEach((key, value) -> {
				if (this.binder.covers(key)) {
					wanted.put(key, value.value());
				}
			});
			this.state = wanted.equals(old.wanted) ? new State<>(snapshot, wanted, old.accepted, old.settings)
					: rebind(old, snapshot, wanted);
			return this.state.settings;
		}
		finally {
			this.updating.unlock();
		}
	}

	/**
	 * Accepts as many changes as possible. Keys may be valid only together, so they are
	 * first tried all at once, without those that cannot even be converted, and then
	 * without each one in turn.
	 */
	private State<T> rebind(State<T> old, Map<String, ClusterValue> snapshot, Map<String, String> wanted) {
		Set<String> changed = new TreeSet<>(wanted.keySet());
		changed.addAll(old.accepted.keySet());
		changed.removeIf((key) -> Objects.equals(wanted.get(key), old.accepted.get(key)));
		Attempts attempts = new Attempts(old, wanted);
		Set<String> together = new TreeSet<>(changed);
		String culprit = attempts.accept(together);
		while (culprit != null && together.remove(culprit)) {
			culprit = attempts.accept(together);
		}
		for (Iterator<String> suspects = together.iterator(); culprit != null && suspects.hasNext();) {
			Set<String> others = new TreeSet<>(together);
			others.remove(suspects.next());
			culprit = attempts.accept(others);
		}
		for (int before = -1; before != changed.size();) {
			before = changed.size();
			changed.removeIf((key) -> attempts.isAccepted(key) || attempts.accept(Set.of(key)) == null);
		}
		List<String> problems = changed.stream().map((key) -> describe(key, snapshot.get(key), attempts)).toList();
		this.services.warn("values " + this.binder,
				problems.isEmpty() ? null : "The settings " + this.binder + " ignore " + String.join(" and ", problems)
						+ ". The last valid values still apply. Correct or remove the cluster value.");
		return new State<>(snapshot, wanted, attempts.accepted, attempts.settings);
	}

	private String describe(String key, @Nullable ClusterValue value, Attempts attempts) {
		String change = (value != null) ? key + "='" + value.value() + "' from " + value.writer()
				: "the removal of " + key;
		// The text comes from another process and goes into the log.
		return (change + " (" + attempts.reasons.get(key) + ")").replaceAll("\\p{Cntrl}", " ");
	}

	/**
	 * The state after a change of the cluster values.
	 *
	 * @param snapshot all cluster values
	 * @param wanted those below the prefix
	 * @param accepted those from which the settings were made
	 * @param settings the settings
	 */
	private record State<T>(Map<String, ClusterValue> snapshot, Map<String, String> wanted,
			Map<String, String> accepted, T settings) {
	}

	private final class Attempts {

		private final Map<String, String> wanted;

		private final Map<String, String> reasons = new HashMap<>();

		private Map<String, String> accepted;

		private T settings;

		private Attempts(State<T> old, Map<String, String> wanted) {
			this.wanted = wanted;
			this.accepted = old.accepted;
			this.settings = old.settings;
		}

		private boolean isAccepted(String key) {
			return Objects.equals(this.wanted.get(key), this.accepted.get(key));
		}

		/** Returns null if the keys are accepted, or else the one to blame, or "". */
		private @Nullable String accept(Set<String> keys) {
			Map<String, String> candidate = new TreeMap<>(this.accepted);
			keys.forEach((key) -> candidate.compute(key, (same, old) -> this.wanted.get(key)));
			try {
				if (!keys.isEmpty()) {
					this.settings = Binding.this.binder.bind(candidate);
					this.accepted = candidate;
				}
				return null;
			}
			catch (RuntimeException ex) {
				keys.forEach((key) -> this.reasons.put(key, RecordBinder.reasonOf(ex)));
				return RecordBinder.keyOf(ex);
			}
		}

	}

}
