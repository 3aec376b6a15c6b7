package io.gossip.boot.values;

import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import io.gossip.ClusterValue;
import io.gossip.ClusterValueChanged;
import io.gossip.ClusterValues;
import io.gossip.Subscription;

/**
 * The {@link ClusterValues} bean, whose blocking methods start the node if necessary, and
 * wait for the values during the start.
 */
final class OnDemandValues implements ClusterValues {

	private final ClusterValues values;

	private final ValuesGate gate;

	OnDemandValues(ClusterValues values, ValuesGate gate) {
		this.values = values;
		this.gate = gate;
	}

	@Override
	public Optional<String> get(String key) {
		this.gate.beforeRead();
		return this.values.get(key);
	}

	@Override
	public SortedMap<String, String> all() {
		this.gate.beforeRead();
		return this.values.all();
	}

	@Override
	public SortedMap<String, ClusterValue> entries() {
		this.gate.beforeRead();
		return this.values.entries();
	}

	@Override
	public void put(String key, String value) {
		this.gate.beforeUse();
		this.values.put(key, value);
	}

	@Override
	public CompletionStage<Void> putAsync(String key, String value) {
		return this.values.putAsync(key, value);
	}

	@Override
	public void remove(String key) {
		this.gate.beforeUse();
		this.values.remove(key);
	}

	@Override
	public CompletionStage<Void> removeAsync(String key) {
		return this.values.removeAsync(key);
	}

	@Override
	public Subscription subscribe(Consumer<? super ClusterValueChanged> listener) {
		return this.values.subscribe(listener);
	}

}
